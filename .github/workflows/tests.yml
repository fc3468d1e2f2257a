# SPDX-License-Identifier: Apache-2.0
# Runs the groups of .ci/run side by side. That script has all decisions.
name: Tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  # The servers on simulated machines run as another user, who must be able to read the release.
  XDG_CACHE_HOME: /var/tmp/cache
  # These machines have a Docker, but no cgroup v1 for the box of dev/rig.sh.
  RIG_DOCKER_SOCKET: /var/run/docker.sock

jobs:
  group:
    name: ${{ matrix.group }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        group: [short, storage, interpreters, security, installation, operations, faults, containers, current, hadoop]
    steps:
      - uses: actions/checkout@v7
        with:
          # The tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven 3.10
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          tar -xf apache-maven-3.10.3-bin.tar.gz
          echo "$PWD/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      - run: dev/download-zeppelin.sh 0.12.1
      - run: sudo --preserve-env=JAVA_HOME,XDG_CACHE_HOME,RIG_DOCKER_SOCKET env "PATH=$PATH" .ci/run ${{ matrix.group }}
      # Also after a success, because a class can have passed only at its repetition.
      - if: always()
        run: sudo chown -R "$USER" target/ci
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.group }}
          path: target/ci
          retention-days: 14
