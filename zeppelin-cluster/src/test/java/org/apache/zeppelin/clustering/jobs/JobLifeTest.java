// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Cause;
import org.apache.zeppelin.clustering.jobs.JobLife.Effect;
import org.apache.zeppelin.clustering.jobs.JobLife.Phase;
import org.junit.Test;

/** All events of a job in random orders. */
public class JobLifeTest {
  private static final Set<Outcome> NOT_RUN =
      Set.of(Outcome.WITHDRAWN, Outcome.NOT_BEGUN, Outcome.DROPPED);

  @Test
  public void aJobEndsOnceAndItsOutcomeIsTrue() {
    Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
    for (int seed = 0; seed < 20_000; seed++) {
      Play play = new Play(seed);
      for (int step = 0; step < 40; step++) {
        play.next();
      }
      play.job.outcome().ifPresent(seen::add);
    }
    assertEquals(EnumSet.allOf(Outcome.class), seen);
  }

  private static final class Play {
    private final int seed;
    private final Random random;
    private final JobLife job;
    private boolean ended;
    private boolean delivering;
    private boolean delivered;

    Play(int seed) {
      this.seed = seed;
      random = new Random(seed * 1_000_003L);
      JobRecord record = TestJob.record("id", "p", "group", "session");
      record.bind(random.nextInt(3) == 0 ? 7 : 0, true);
      job = new JobLife(record);
    }

    private <T> T any(T[] values) {
      return values[random.nextInt(values.length)];
    }

    private void require(boolean holds, String rule) {
      assertTrue("seed " + seed + ": " + rule, holds);
    }

    void next() {
      Phase before = job.phase();
      int choice = random.nextInt(12);
      if (choice == 0) {
        apply(job.cancel(any(Cause.values())), null);
      } else if (choice == 1 && delivering) {
        Cancel reply = any(new Cancel[] {Cancel.WANTED, Cancel.DELIVERED, Cancel.MISSED});
        job.cancelAnswered(reply);
        delivering = reply == Cancel.WANTED;
        delivered |= reply == Cancel.DELIVERED;
      } else if (choice == 2) {
        apply(job.sessionEnded(), null);
      } else if (choice < 5 && job.isIn(Phase.PREPARING, Phase.RUNNING)) {
        Answer answer =
            job.wasSent()
                ? any(Answer.values())
                : any(new Answer[] {Answer.ERROR, Answer.NO_PROCESS});
        apply(job.answered(answer), answer);
      } else {
        proceed(before);
      }
      require(job.phase().compareTo(before) >= 0, "moves forward");
      require(delivering || !job.needsCancel() || job.phase() == Phase.NEW, "delivers its cancel");
    }

    private void proceed(Phase phase) {
      if (phase == Phase.NEW) {
        apply(job.accept(), null);
      } else if (phase == Phase.ENTERING) {
        apply(job.queued(), null);
      } else if (phase == Phase.PREPARING) {
        require(job.send() == (job.isContinued() || !job.isCancelled()), "sends no cancelled code");
      } else if (!job.admit() && !job.begin()) {
        job.running();
      }
    }

    private void apply(Effect effect, Answer answer) {
      if (effect == Effect.DELIVER_CANCEL) {
        require(!delivering && !job.isUnsent(), "cancels once, and only where the job can be");
        delivering = true;
      } else if (effect == Effect.EXECUTE) {
        require(job.isUnsent() && !job.isCancelled(), "begins again only if no process has it");
      } else if (effect == Effect.END) {
        require(!ended, "ends once");
        ended = true;
        Outcome outcome = job.outcome().orElseThrow();
        require(
            !NOT_RUN.contains(outcome) || job.isUnsent() || answer == Answer.NOT_RUN,
            "has not run");
        require(outcome != Outcome.FINISHED || answer == Answer.SUCCESS, "has succeeded");
        require(
            answer != Answer.SUCCESS || delivered || outcome == Outcome.FINISHED,
            "was interrupted");
      }
    }
  }
}
