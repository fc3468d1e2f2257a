// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.Outcome;

/** A job that a user has started alone. Its note stores its record, and then its end. */
final class QueuedParagraph extends SimulatedParagraph {
  static final String GROUP = "group";

  private final OpenNote note;
  private final JobPromises promises;
  private boolean succeeded;

  QueuedParagraph(JobQueues queues, OpenNote note, JobLife life, JobPromises promises) {
    super(queues, note.jobs, life, note, promises.process);
    this.note = note;
    this.promises = promises;
  }

  @Override
  protected Answer execute() {
    Answer answer = super.execute();
    succeeded = answer == Answer.SUCCESS;
    return answer;
  }

  @Override
  boolean begin() {
    promises.begin(note.id, id);
    return true;
  }

  @Override
  protected void showRunning() {}

  @Override
  protected void setResult(Outcome outcome) {
    boolean aborted = outcome == Outcome.INTERRUPTED || outcome == Outcome.STOPPED;
    if (outcome == Outcome.FINISHED) {
      note.text.ends.put(id, NoteText.End.FINISHED);
    } else if (aborted && succeeded) {
      note.text.ends.put(id, NoteText.End.INTERRUPTED);
    } else if (aborted
        || outcome == Outcome.LOST
        || (outcome == Outcome.FAILED && life().wasSent())) {
      note.text.ends.put(id, NoteText.End.MAY_HAVE_RUN);
    } else {
      note.text.ends.put(id, NoteText.End.NOT_RUN);
    }
  }

  @Override
  protected void showEnd(Outcome outcome) {
    note.saveLater();
  }
}
