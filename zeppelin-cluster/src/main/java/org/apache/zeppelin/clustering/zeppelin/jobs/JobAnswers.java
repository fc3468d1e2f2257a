// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.apache.zeppelin.clustering.zeppelin.release.ShallowCopies;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;

/**
 * What the REST API says about paragraphs. A client starts one, and takes the first final status
 * for that of its job. The paragraph itself can show an earlier job then, or change while it is
 * written as JSON.
 */
@TouchesZeppelin("answer from the records of jobs")
public final class JobAnswers {

  private final String user;

  /**
   * @param user who has made the request; null for the shared paragraphs
   */
  public JobAnswers(String user) {

    this.user = user;
  }

  public Note of(Note note) {
    return ShallowCopies.of(note, this::of);
  }

  /** Returns the paragraph, or a copy that has no final status while one of its jobs is open. */
  public Paragraph of(Paragraph paragraph) {
    Optional<Paragraph> own = personal(paragraph);
    Optional<JobLife> open = openJob(own.orElse(paragraph));
    if (open.isEmpty() && own.isEmpty() && paragraph.getStatus().isCompleted()) {
      return paragraph;
    }
    Paragraph answer = ShallowCopies.of(paragraph);
    own.ifPresent(
        copy -> {
          answer.setStatusWithoutNotification(copy.getStatus());
          answer.setResult(copy.getReturn());
          answer.setInterpreter(copy.getInterpreter());
          Optional.ofNullable(copy.getDateStarted()).ifPresent(answer::setDateStarted);
          Optional.ofNullable(copy.getDateFinished()).ifPresent(answer::setDateFinished);
        });
    // The next owner may just have added the job of a run.
    open = open.or(() -> openJob(own.orElse(paragraph)));
    if (open.isPresent() && !answer.isRunning()) {
      if (!answer.getStatus().isPending()) {
        answer.setResult(null);
      }
      answer.setStatusWithoutNotification(
          open.get().hasBegun() ? Job.Status.RUNNING : Job.Status.PENDING);
      // Zeppelin would ask for the progress, which can start a process.
      answer.setInterpreter(null);
    }
    return answer;
  }

  /**
   * In personalised mode, a user's job has the user's copy, but Zeppelin reports the shared one.
   */
  private Optional<Paragraph> personal(Paragraph shared) {
    return Optional.ofNullable(shared.getUserParagraphMap().get(user))
        .filter(own -> shared.getNote().isPersonalizedMode() && !Jobs.isPersonal(shared))
        .filter(
            own ->
                openJob(own).isPresent()
                    || (own.getStatus().isCompleted() && Jobs.of(shared).isEmpty()));
  }

  private static Optional<JobLife> openJob(Paragraph paragraph) {
    return Jobs.of(paragraph).stream().filter(job -> job.phase() != Phase.ENDED).findFirst();
  }
}
