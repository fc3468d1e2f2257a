#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Tests the patch for Zeppelin 0.10.0: patches the source, builds it with -Pcluster, and assembles a
# Zeppelin that needs no -javaagent. It builds only the three modules that have hooks, because the
# Maven repository has no source of the others.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/build-zeppelin-0.10.0.sh

  Prints the folder of the built Zeppelin, for 'dev/cluster.sh up --zeppelin'. Run 'mvn package'
  first. Installs nothing in the local Maven repository.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
# shellcheck source=dev/poms.sh
source "$root/dev/poms.sh"

target=$root/dev/built-in/target
release=0.10.0
modules=(zeppelin-interpreter zeppelin-zengine zeppelin-server)

# install_artifact ARTIFACT POM [JAR]: copies an artifact of this project to a new repository.
install_artifact() {
  local to=$target/repository/org/apache/zeppelin/clustering/$1/$version
  [[ -f $2 && -f ${3:-$2} ]] || fail "$2 or ${3:-} is missing: run 'mvn -DskipTests package' first"
  mkdir -p -- "$to"
  cp -- "$2" "$to/$1-$version.pom"
  [[ -z ${3:-} ]] || cp -- "$3" "$to/$1-$version.jar"
}

main() {
  case ${1:-} in
    '') ;;
    -h | --help)
      usage
      exit 0
      ;;
    *) usage >&2 && exit 2 ;;
  esac
  local version home=$target/zeppelin module jar
  version=$(pom_version "$root/pom.xml")
  [[ -d $root/dev/home/target/zeppelin/lib ]] ||
    fail "there is no dev/home/target/zeppelin/lib: run 'mvn -DskipTests package' first"
  # Keeps only downloads and artifacts of an earlier run.
  rm -rf -- "$target"/{source,dependency-maven-plugin-markers,zeppelin}

  say "Downloading the source"
  mvn -q -B -f "$root/dev/built-in/pom.xml" generate-resources >&2
  "$root/dev/apply-patch.sh" "$target/source"

  say "Building with -Pcluster (the first time takes several minutes)"
  install_artifact zeppelin-cluster-parent "$root/pom.xml"
  for module in zeppelin-cluster-hooks zeppelin-cluster; do
    jar=$root/$module/target
    install_artifact "$module" "$(find_pom "$module")" "$jar/$module-$version.jar"
  done
  # Builds only the jars. Later phases would download test libraries.
  mvn -q -B -gs "$target/settings.xml" "-Dmaven.repo.local=$target/repository" \
    -f "$target/source/modules.xml" -Pcluster -DskipRat -Dcheckstyle.skip \
    process-classes org.apache.maven.plugins:maven-jar-plugin:jar >&2

  cp -a -- "$root/dev/home/target/zeppelin" "$home"
  for module in "${modules[@]}"; do
    jar=$module-$release.jar
    [[ -f $home/lib/$jar ]] || fail "there is no lib/$jar in dev/home/target/zeppelin to replace"
    cp -- "$target/source/$module/target/$jar" "$home/lib/$jar"
  done
  cp -- "$root/zeppelin-cluster/target/zeppelin-cluster"{"-$version.jar",.process} "$home/lib/"
  printf '%s\n' "$home"
}

# Prints the pom to install with a module's jar: if possible, without the libraries in the jar.
find_pom() {
  local reduced=$root/$1/target/reduced-pom.xml
  [[ -f $reduced ]] && printf '%s' "$reduced" || printf '%s' "$root/$1/pom.xml"
}

main "$@"
