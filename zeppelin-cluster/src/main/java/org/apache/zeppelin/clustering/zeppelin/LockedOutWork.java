// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.runs.RunCoordinator;

/** Cancels the runs and jobs on this server whose user is locked out. */
final class LockedOutWork implements AutoCloseable {

  /** For the jobs that this server continues after a lock-out. */
  private static final long CHECK_MILLIS = 5_000;

  private final Metadata metadata;
  private final RunCoordinator runs;
  private final JobQueues jobs;
  private final Task task;

  LockedOutWork(Metadata metadata, Reconciler reconciler, RunCoordinator runs, JobQueues jobs) {
    this.metadata = metadata;
    this.runs = runs;
    this.jobs = jobs;
    this.task = reconciler.task("lock-outs", this::cancel);
  }

  void start() {
    task.onNewRows(Schema.LOCK_OUTS).keys(this::usersWithJobs).every(CHECK_MILLIS);
  }

  private Set<String> usersWithJobs() {
    return jobs.all().stream()
        .map(job -> job.record().user())
        .filter(user -> LockOuts.has(metadata.local(), user))
        .map(LockOuts::id)
        .collect(Collectors.toSet());
  }

  private boolean cancel(String id) throws IOException {
    if (!LockOuts.has(metadata.latest(), id)) {
      return true;
    }
    for (Run run : runs.running()) {
      if (runs.drives(run.noteId()) && LockOuts.id(run.user()).equals(id)) {
        runs.cancel(run.noteId(), run.id());
      }
    }
    for (JobRunner job : jobs.all()) {
      String user = job.record().user();
      if (user != null && LockOuts.id(user).equals(id)) {
        job.cancel(JobLife.Cause.USER);
      }
    }
    return true;
  }

  @Override
  public void close() {
    task.close();
  }
}
