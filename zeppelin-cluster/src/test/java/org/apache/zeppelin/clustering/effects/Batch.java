// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.effects;

import java.util.ArrayList;
import java.util.List;

/** The jobs that a user has asked for at once, and what the cluster has reported about them. */
public final class Batch {
  /** How the jobs must follow each other. */
  public enum Order {
    ANY,
    /** The jobs start in their order. */
    QUEUE,
    /** A run of a note: a job starts only after the end of the one before it. */
    STEPS
  }

  /** What the user knows about a job. */
  public enum Verdict {
    NONE,
    SUCCEEDED,
    /** The user got a reason. */
    FAILED,
    /** A later job of the paragraph has replaced the result. */
    OVERWRITTEN,
    /** The user was told that the start may have no effect. */
    REFUSED,
    /** The request got no confirmation, or a cancel may have come too late. */
    OPEN,
    /** The job was never requested, its page has taken it back, or its run has ended before it. */
    WITHDRAWN,
    /** The job was cancelled before its turn. */
    CANCELLED,
    /** The same in the queue of its process, which misses that during a fault of its machine. */
    CANCELLED_IN_PROCESS,
    /** The job was cancelled while its code could not end. */
    STOPPED
  }

  /** One execution of a paragraph. */
  public static final class Job {
    public final String id;
    public final String interpreter;
    public Verdict verdict = Verdict.NONE;

    private Job(String id, String interpreter) {
      this.id = id;
      this.interpreter = interpreter;
    }

    @Override
    public String toString() {
      return id + " " + verdict;
    }
  }

  public final String id;
  public final Order order;
  public final List<Job> jobs = new ArrayList<>();

  /** Actions and answers, for the message of a failed test. */
  public final List<String> story = new ArrayList<>();

  /** A failure needs no lost process as its cause. */
  public boolean mayFail;

  /** Somebody has asked to cancel the run. */
  public boolean mayBeCancelled;

  /** The expected {@link Effect#inputs}. */
  final String inputs;

  /** The outcome of each record of the run, and whether it counts all paragraphs as done. */
  final List<String> outcomes = new ArrayList<>();

  boolean allDone;

  public Batch(String id, Order order, String inputs, List<String> interpreters) {
    this.id = id;
    this.order = order;
    this.inputs = inputs;
    interpreters.forEach(each -> jobs.add(new Job(id + "." + jobs.size(), each)));
  }

  public void setAll(Verdict verdict) {
    jobs.forEach(job -> job.verdict = verdict);
  }

  /**
   * Takes the verdicts from a record of the run, in the words of the REST API.
   *
   * @param paragraphs of the run, which can have blank ones after those of the jobs
   */
  public void recorded(String outcome, int done, int paragraphs, String error) {
    story.add(outcome + " after " + done + " of " + paragraphs + " paragraphs " + error);
    outcomes.add(outcome);
    allDone = paragraphs > 0 && done == paragraphs;
    Verdict last = Verdict.WITHDRAWN;
    if (outcome.equals("cancelled")) {
      last = Verdict.OPEN;
    } else if (outcome.matches("failed|running")) {
      last = error.isEmpty() || outcome.equals("running") ? Verdict.NONE : Verdict.FAILED;
    }
    // The history has the position of a running run, not of its process.
    Verdict later = outcome.equals("running") ? Verdict.OPEN : Verdict.WITHDRAWN;
    for (int i = 0; i < jobs.size(); i++) {
      jobs.get(i).verdict = i < done ? Verdict.SUCCEEDED : i == done ? last : later;
    }
  }
}
