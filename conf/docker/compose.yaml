# SPDX-License-Identifier: Apache-2.0
#
# Three servers on one machine, to try the cluster in containers. There are no logins, so only this
# machine can reach them. docs/containers.md has the commands.

name: zeppelin-cluster

x-server: &server
  # No "image": builds that run in parallel must not write the same tag. They share their layers.
  build:
    context: ../..
    dockerfile: conf/docker/Dockerfile
  environment:
    ZEPPELIN_CLUSTER_ADDR: zeppelin1:6000,zeppelin2:6000,zeppelin3:6000
    ZEPPELIN_CLUSTER_SECRET_FILE: /run/secrets/zeppelin-cluster
    # "restore" writes permissions, interpreter settings and credentials to this directory.
    ZEPPELIN_CONFIG_FS_DIR: /opt/zeppelin/cluster/conf
    # On one machine, an interpreter process that does not answer has ended with its container.
    ZEPPELIN_CLUSTER_INTERPRETER_GRACE_MS: 10s
    # For the audit log:
    # JAVA_OPTS: -Dzeppelin.audit.logger=DEBUG,audit
  secrets: [zeppelin-cluster]
  restart: on-failure
  stop_grace_period: 1m
  healthcheck:
    test: [CMD, wget, --no-proxy, -qO-, "http://localhost:8080/health/readiness"]
    interval: 3s
    start_period: 5m

services:
  zeppelin1:
    <<: *server
    hostname: zeppelin1
    ports: ["127.0.0.1:8081:8080"]
    volumes:
      - cluster1:/opt/zeppelin/cluster
      - notebook1:/opt/zeppelin/notebook
      - logs1:/opt/zeppelin/logs
  zeppelin2:
    <<: *server
    hostname: zeppelin2
    ports: ["127.0.0.1:8082:8080"]
    volumes:
      - cluster2:/opt/zeppelin/cluster
      - notebook2:/opt/zeppelin/notebook
      - logs2:/opt/zeppelin/logs
  zeppelin3:
    <<: *server
    hostname: zeppelin3
    ports: ["127.0.0.1:8083:8080"]
    volumes:
      - cluster3:/opt/zeppelin/cluster
      - notebook3:/opt/zeppelin/notebook
      - logs3:/opt/zeppelin/logs

volumes:
  cluster1:
  cluster2:
  cluster3:
  notebook1:
  notebook2:
  notebook3:
  logs1:
  logs2:
  logs3:

secrets:
  zeppelin-cluster:
    file: secret
