// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The jobs that a user has asked for at once, and what the cluster has reported about them. */
final class Batch {
  enum Order {
    ANY,
    /** The jobs start in their order. */
    QUEUE,
    /** A run of a note: a job starts only after the end of the one before it. */
    STEPS
  }

  enum Verdict {
    NONE,
    SUCCEEDED,
    /** The user got a reason. */
    FAILED,
    /** The request got no confirmation, or a cancel may have come too late. */
    OPEN,
    /** The job was never requested, or its page has taken the request back. */
    WITHDRAWN,
    /** The job was cancelled before its turn. Only a machine without a network misses that. */
    CANCELLED
  }

  static final class Job {
    final String id;
    final String interpreter;
    Verdict verdict = Verdict.NONE;

    private Job(String id, String interpreter) {
      this.id = id;
      this.interpreter = interpreter;
    }

    @Override
    public String toString() {
      return id + " " + verdict;
    }
  }

  final String id;
  final Order order;

  /** The expected {@link Effect#inputs}. */
  final String inputs;

  final List<Job> jobs = new ArrayList<>();

  /** Actions and answers, for the message of a failed trial. */
  final List<String> story = new ArrayList<>();

  /** A failure needs no lost process as its cause. */
  boolean mayFail;

  Batch(String id, Order order, String inputs, List<String> interpreters) {
    this.id = id;
    this.order = order;
    this.inputs = inputs;
    interpreters.forEach(each -> jobs.add(new Job(id + "." + jobs.size(), each)));
  }

  /** Takes the verdicts from an entry in the history of a note's runs. */
  void endedAs(JsonObject run) {
    story.add(run.toString());
    String outcome = run.get("outcome").getAsString();
    Verdict rest = outcome.equals("failed") && !run.has("error") ? Verdict.NONE : Verdict.FAILED;
    int done = outcome.equals("succeeded") ? jobs.size() : run.get("done").getAsInt();
    for (int i = 0; i < jobs.size(); i++) {
      jobs.get(i).verdict = i < done ? Verdict.SUCCEEDED : rest;
    }
  }
}
