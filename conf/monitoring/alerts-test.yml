# SPDX-License-Identifier: Apache-2.0
#
# Tests of alerts.yml, for: promtool test rules alerts-test.yml

rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: three servers, of which one fails after 5 min and returns after 20 min
    interval: 1m
    input_series:
      - series: up{job="zeppelin", instance="a"}
        values: 1x60
      - series: up{job="zeppelin", instance="b"}
        values: 1x4 0x14 1x40
      - series: up{job="another", instance="b"}
        values: 0x60
      - series: zeppelin_cluster_members{job="zeppelin", instance="a"}
        values: 3x60
      - series: zeppelin_cluster_majority{job="zeppelin", instance="a"}
        values: 1x60
      - series: zeppelin_cluster_tolerated_failures{job="zeppelin", instance="a"}
        values: 1x4 0x14 1x40
    alert_rule_test:
      - eval_time: 4m
        alertname: ZeppelinServerDown
      - eval_time: 7m
        alertname: ZeppelinServerDown
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, instance: b}
            exp_annotations:
              summary: Zeppelin server b does not answer
              description: Start it. If it will not return, remove it from the cluster.
      - eval_time: 8m
        alertname: ZeppelinNoFailureTolerated
      - eval_time: 11m
        alertname: ZeppelinNoFailureTolerated
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin}
            exp_annotations:
              summary: If one more server fails, the Zeppelin cluster stops
              description: Start the missing servers, or remove them from the cluster.
      - eval_time: 15m
        alertname: ZeppelinNoMajority
      - eval_time: 21m
        alertname: ZeppelinServerDown
      - eval_time: 21m
        alertname: ZeppelinNoFailureTolerated

  - name: two servers, of which one is alone after 5 min
    interval: 1m
    input_series:
      - series: zeppelin_cluster_members{job="zeppelin", instance="a"}
        values: 2x30
      - series: zeppelin_cluster_tolerated_failures{job="zeppelin", instance="a"}
        values: 0x30
      - series: zeppelin_cluster_majority{job="zeppelin", instance="a"}
        values: 1x4 0x25
    alert_rule_test:
      - eval_time: 4m
        alertname: ZeppelinNoMajority
      - eval_time: 7m
        alertname: ZeppelinNoMajority
        exp_alerts:
          - exp_labels: {severity: critical, job: zeppelin, instance: a}
            exp_annotations:
              summary: Zeppelin server a cannot reach a majority of the servers
              description: Start the missing servers, or repair the network. If servers have lost their disks, read docs/disasters.md before you start them.
      - eval_time: 20m
        alertname: ZeppelinNoFailureTolerated

  - name: starts fail or wait on two servers
    interval: 1m
    input_series:
      - series: zeppelin_cluster_process_start_failures_total{job="zeppelin", instance="a"}
        values: 7x20 8x20 9x40
      - series: zeppelin_cluster_process_start_failures_total{job="zeppelin", instance="b"}
        values: 0x39 2x40
      - series: zeppelin_cluster_process_waiting_starts{job="zeppelin", instance="a"}
        values: 0x9 1x1 0x8 1x20 0x40
      - series: zeppelin_cluster_process_waiting_starts{job="zeppelin", instance="b"}
        values: 0x19 2x10 0x50
    alert_rule_test:
      - eval_time: 30m
        alertname: ZeppelinStartsFail
      - eval_time: 45m
        alertname: ZeppelinStartsFail
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin}
            exp_annotations:
              summary: 3 starts of interpreter processes failed in 15 min
              description: Search the logs of the servers for "Interpreter process not started".
      - eval_time: 70m
        alertname: ZeppelinStartsFail
      - eval_time: 12m
        alertname: ZeppelinStartsWait
      - eval_time: 26m
        alertname: ZeppelinStartsWait
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin}
            exp_annotations:
              summary: 3 starts of interpreter processes wait for a server with capacity
              description: Stop interpreters that nobody uses, or add a server.

  - name: a server whose disk was emptied, and one whose disk becomes full
    interval: 1m
    input_series:
      - series: zeppelin_cluster_storage_incomplete_notes{job="zeppelin", instance="a"}
        values: 40x60
      - series: zeppelin_cluster_storage_incomplete_notes{job="zeppelin", instance="b"}
        values: 40x10 0x50
      - series: zeppelin_cluster_storage_free_bytes{job="zeppelin", instance="a"}
        values: 5000000000x60
      - series: zeppelin_cluster_storage_free_bytes{job="zeppelin", instance="b"}
        values: 5000000000-100000000x60
    alert_rule_test:
      - eval_time: 20m
        alertname: ZeppelinStorageBehind
      - eval_time: 35m
        alertname: ZeppelinStorageBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, instance: a}
            exp_annotations:
              summary: 40 notes are not complete on the disk of a
              description: Do not remove or empty another server before this server has all notes.
      - eval_time: 40m
        alertname: ZeppelinStorageFull
      - eval_time: 50m
        alertname: ZeppelinStorageFull
        exp_alerts:
          - exp_labels: {severity: critical, job: zeppelin, instance: b}
            exp_annotations:
              summary: b can store only 0B more of notes
              description: Free disk space. A server with a full disk stores no notes.

  - name: a cluster whose backups have stopped, and one without a schedule
    interval: 1m
    input_series:
      - series: zeppelin_cluster_backup_age_seconds{job="zeppelin", instance="a"}
        values: 0+60x120
      - series: zeppelin_cluster_backup_interval_seconds{job="zeppelin", instance="a"}
        values: 600x120
      - series: zeppelin_cluster_backup_age_seconds{job="zeppelin", instance="b"}
        values: 0+60x120
      - series: zeppelin_cluster_backup_interval_seconds{job="zeppelin", instance="b"}
        values: 600x120
      - series: zeppelin_cluster_backup_age_seconds{job="other", instance="c"}
        values: Inf+0x120
      - series: zeppelin_cluster_backup_interval_seconds{job="other", instance="c"}
        values: Inf+0x120
    alert_rule_test:
      - eval_time: 70m
        alertname: ZeppelinBackupOld
      - eval_time: 90m
        alertname: ZeppelinBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin}
            exp_annotations:
              summary: The Zeppelin cluster has no recent backup
              description: The page "Cluster" has the reason.

  - name: a failure in a browser, a missed run before a success, and a failure that no server counted
    interval: 1m
    input_series:
      - series: zeppelin_cluster_runs_total{job="zeppelin", instance="a", trigger="browser", outcome="failed"}
        values: 0+1x120
      - series: zeppelin_cluster_runs_total{job="zeppelin", instance="a", trigger="schedule", outcome="missed"}
        values: 0x10 1x110
      - series: zeppelin_cluster_failing_schedules{job="zeppelin", instance="a", outcome="failed"}
        values: 0x40 1x60 0x20
      - series: zeppelin_cluster_failing_schedules{job="zeppelin", instance="b", outcome="failed"}
        values: 0x40 1x60 0x20
    alert_rule_test:
      - eval_time: 10m
        alertname: ZeppelinScheduledRunsFail
      - eval_time: 15m
        alertname: ZeppelinScheduledRunsFail
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, outcome: missed}
            exp_annotations:
              summary: Scheduled runs of notes have the outcome missed
              description: The tab "Runs" of the page "Cluster" has the notes and the reasons.
      - eval_time: 100m
        alertname: ZeppelinScheduledRunsFail
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, outcome: failed}
            exp_annotations:
              summary: Scheduled runs of notes have the outcome failed
              description: The tab "Runs" of the page "Cluster" has the notes and the reasons.
      - eval_time: 110m
        alertname: ZeppelinScheduledRunsFail

  - name: a run that is overdue for 5 min
    interval: 1m
    input_series:
      - series: zeppelin_cluster_late_runs{job="zeppelin", instance="a", state="overdue"}
        values: 0 1x4 0x5
      - series: zeppelin_cluster_late_runs{job="zeppelin", instance="b", state="overdue"}
        values: 0 1x4 0x5
    alert_rule_test:
      - eval_time: 4m
        alertname: ZeppelinRunsLate
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, state: overdue}
            exp_annotations:
              summary: Runs of notes are overdue
              description: The tab "Runs" of the page "Cluster" has the notes and the reasons. Cancel the run that hangs, or raise zeppelin.cluster.cron.runs.max.
      - eval_time: 8m
        alertname: ZeppelinRunsLate

  - name: a disk that hangs for a moment, and later for 5 min
    interval: 1m
    input_series:
      - series: zeppelin_cluster_disk_hanging{job="zeppelin", instance="a", disk="notes"}
        values: 0 1 0 0 1x4 0x5
    alert_rule_test:
      - eval_time: 1m
        alertname: ZeppelinDiskHangs
      - eval_time: 6m
        alertname: ZeppelinDiskHangs
        exp_alerts:
          - exp_labels: {severity: critical, job: zeppelin, instance: a, disk: notes}
            exp_annotations:
              summary: The disk with the notes of Zeppelin server a hangs
              description: Check the disk that the page Cluster names, and the log of the kernel.
      - eval_time: 10m
        alertname: ZeppelinDiskHangs

  - name: saves fail from 5 min to 9 min, and a certificate has 21 days left after 2 min
    interval: 1m
    input_series:
      - series: zeppelin_cluster_operation_failing{job="zeppelin", instance="a", operation="save"}
        values: 0x4 1x4 0x10
      - series: zeppelin_cluster_operation_failing{job="zeppelin", instance="b", operation="webhook"}
        values: 0x4 1x4 0x10
      - series: zeppelin_cluster_certificate_remaining_seconds{job="zeppelin", instance="a"}
        values: 1814520-60x20
    alert_rule_test:
      - eval_time: 2m
        alertname: ZeppelinCertificateExpires
      - eval_time: 3m
        alertname: ZeppelinCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, instance: a}
            exp_annotations:
              summary: The certificate of Zeppelin server a has less than 21 days left
              description: Replace its files. No restart is needed.
      - eval_time: 5m
        alertname: ZeppelinOperationFails
        exp_alerts:
          - exp_labels: {severity: critical, job: zeppelin, instance: a, operation: save}
            exp_annotations:
              summary: The operation save keeps failing on Zeppelin server a
              description: The page Cluster has the error.
      - eval_time: 10m
        alertname: ZeppelinOperationFails
      - eval_time: 5m
        alertname: ZeppelinWebhookFails
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin, instance: b, operation: webhook}
            exp_annotations:
              summary: Zeppelin server b cannot deliver messages to the webhook
              description: The page "Cluster" has the reason.
      - eval_time: 10m
        alertname: ZeppelinWebhookFails

  - name: notes are lost, pushes fail and the copy stands still from 5 min to 25 min
    interval: 1m
    input_series:
      - series: zeppelin_cluster_storage_lost_notes{job="zeppelin", instance="a"}
        values: 0x4 2x20 0x10
      - series: zeppelin_cluster_mirror_failures{job="zeppelin", instance="a"}
        values: 0x4 1+1x20 0x10
      - series: zeppelin_cluster_copy_lag_seconds{job="zeppelin", instance="a"}
        values: 0x4 0+60x20 0x10
      - series: zeppelin_cluster_copy_lag_seconds{job="other", instance="c"}
        values: NaN+0x35
    alert_rule_test:
      - eval_time: 8m
        alertname: ZeppelinNotesLost
      - eval_time: 11m
        alertname: ZeppelinNotesLost
        exp_alerts:
          - exp_labels: {severity: critical, job: zeppelin}
            exp_annotations:
              summary: Parts of 2 notes are on no reachable disk
              description: Start the missing servers. The page "Cluster" has the further steps.
      - eval_time: 14m
        alertname: ZeppelinMirrorFails
      - eval_time: 21m
        alertname: ZeppelinMirrorFails
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin}
            exp_annotations:
              summary: The Zeppelin cluster cannot push to its Git mirror
              description: The page "Cluster" has the reason.
      - eval_time: 14m
        alertname: ZeppelinCopyBehind
      - eval_time: 21m
        alertname: ZeppelinCopyBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: zeppelin}
            exp_annotations:
              summary: The copy of Zeppelin's notes in the remote storage lacks changes
              description: The page "Cluster" has the notes and the reason.
      - eval_time: 28m
        alertname: ZeppelinNotesLost
      - eval_time: 28m
        alertname: ZeppelinMirrorFails
      - eval_time: 28m
        alertname: ZeppelinCopyBehind
