# SPDX-License-Identifier: Apache-2.0
#
# Alerts for a Zeppelin cluster. docs/metrics.md is generated from this file, with the comment
# above each alert.

groups:
  - name: zeppelin-cluster
    rules:
      # A server does not answer. The job must have the name "zeppelin".
      - alert: ZeppelinServerDown
        expr: up{job="zeppelin"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Zeppelin server {{ $labels.instance }} does not answer
          description: Start it. If it will not return, remove it from the cluster.

      # A server reaches no majority.
      - alert: ZeppelinNoMajority
        expr: zeppelin_cluster_majority == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Zeppelin server {{ $labels.instance }} cannot reach a majority of the servers
          description: Start the missing servers, or repair the network. If servers have lost their disks, read docs/disasters.md before you start them.

      # One more failure would stop the cluster. One or two servers never tolerate a failure, and
      # get no alert.
      - alert: ZeppelinNoFailureTolerated
        expr: |
          min by (job) (zeppelin_cluster_tolerated_failures) == 0
            and max by (job) (zeppelin_cluster_members) > 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: If one more server fails, the Zeppelin cluster stops
          description: Start the missing servers, or remove them from the cluster.

      # An operation keeps failing on a server.
      - alert: ZeppelinOperationFails
        expr: zeppelin_cluster_operation_failing{operation!~"takeover|placement|webhook"} == 1
        labels:
          severity: critical
        annotations:
          summary: The operation {{ $labels.operation }} keeps failing on Zeppelin server {{ $labels.instance }}
          description: The page Cluster has the error.

      # A server has given up a message to the webhook. The alert lasts until its next delivery,
      # at most a day.
      - alert: ZeppelinWebhookFails
        expr: zeppelin_cluster_operation_failing{operation="webhook"} == 1
        labels:
          severity: warning
        annotations:
          summary: Zeppelin server {{ $labels.instance }} cannot deliver messages to the webhook
          description: The page "Cluster" has the reason.

      # A certificate has less than 21 days left. Lower the limit if yours are short-lived.
      - alert: ZeppelinCertificateExpires
        expr: zeppelin_cluster_certificate_remaining_seconds < 21 * 24 * 3600
        labels:
          severity: warning
        annotations:
          summary: The certificate of Zeppelin server {{ $labels.instance }} has less than 21 days left
          description: Replace its files. No restart is needed.

      # A disk of a server hangs.
      - alert: ZeppelinDiskHangs
        expr: zeppelin_cluster_disk_hanging == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The disk with the {{ $labels.disk }} of Zeppelin server {{ $labels.instance }} hangs
          description: Check the disk that the page Cluster names, and the log of the kernel.

      # Three starts of interpreter processes have failed within 15 min.
      - alert: ZeppelinStartsFail
        expr: sum by (job) (increase(zeppelin_cluster_process_start_failures_total[15m])) >= 3
        labels:
          severity: warning
        annotations:
          summary: '{{ $value | printf "%.0f" }} starts of interpreter processes failed in 15 min'
          description: Search the logs of the servers for "Interpreter process not started".

      # Starts of interpreter processes wait for capacity.
      - alert: ZeppelinStartsWait
        expr: sum by (job) (zeppelin_cluster_process_waiting_starts) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} starts of interpreter processes wait for a server with capacity'
          description: Stop interpreters that nobody uses, or add a server.

      # A scheduled run has failed or was missed. The alert lasts until the note succeeds, and at
      # least 15 min.
      - alert: ZeppelinScheduledRunsFail
        expr: |
          max by (job, outcome) (zeppelin_cluster_failing_schedules) > 0
            or sum by (job, outcome) (
              increase(zeppelin_cluster_runs_total{trigger="schedule", outcome=~"failed|missed"}[15m])
            ) > 0
        labels:
          severity: warning
        annotations:
          summary: Scheduled runs of notes have the outcome {{ $labels.outcome }}
          description: The tab "Runs" of the page "Cluster" has the notes and the reasons.

      # Runs are overdue, or wait too long for their turn.
      - alert: ZeppelinRunsLate
        expr: max by (job, state) (zeppelin_cluster_late_runs) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Runs of notes are {{ $labels.state }}
          description: The tab "Runs" of the page "Cluster" has the notes and the reasons. Cancel the run that hangs, or raise zeppelin.cluster.cron.runs.max.

      # Notes are incomplete on the disk of a server.
      - alert: ZeppelinStorageBehind
        expr: zeppelin_cluster_storage_incomplete_notes > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} notes are not complete on the disk of {{ $labels.instance }}'
          description: Do not remove or empty another server before this server has all notes.

      # A server can store less than 1 GB more.
      - alert: ZeppelinStorageFull
        expr: zeppelin_cluster_storage_free_bytes < 1e9
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} can store only {{ $value | humanize1024 }}B more of notes'
          description: Free disk space. A server with a full disk stores no notes.

      # The last good backup is older than two intervals. If a server has
      # zeppelin.cluster.backup.dir, default backups do not count.
      - alert: ZeppelinBackupOld
        expr: |
          min by (job) (zeppelin_cluster_backup_age_seconds)
            > 2 * min by (job) (zeppelin_cluster_backup_interval_seconds)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The Zeppelin cluster has no recent backup
          description: The page "Cluster" has the reason.

      # Parts of notes are on no reachable disk.
      - alert: ZeppelinNotesLost
        expr: max by (job) (zeppelin_cluster_storage_lost_notes) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Parts of {{ $value }} notes are on no reachable disk
          description: Start the missing servers. The page "Cluster" has the further steps.

      # Pushes to the Git mirror fail.
      - alert: ZeppelinMirrorFails
        expr: max by (job) (zeppelin_cluster_mirror_failures) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The Zeppelin cluster cannot push to its Git mirror
          description: The page "Cluster" has the reason.

      # The copy in a remote storage lacks a change that is older than 5 min. Without a copy, the
      # gauge is NaN.
      - alert: ZeppelinCopyBehind
        expr: max by (job) (zeppelin_cluster_copy_lag_seconds > 300)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The copy of Zeppelin's notes in the remote storage lacks changes
          description: The page "Cluster" has the notes and the reason.
