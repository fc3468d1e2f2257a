# SPDX-License-Identifier: Apache-2.0
#
# Prometheus for a Zeppelin cluster. Replace host1 to host3 by your servers, and put alerts.yml into
# the same directory. Zeppelin needs zeppelin.metric.enable.prometheus=true on all servers.

global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # The alerts use this name.
  - job_name: zeppelin
    static_configs:
      - targets:
          - host1:8080
          - host2:8080
          - host3:8080
