// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.runs.LocalRun.Arrival;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SilentProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinProcesses;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.notebook.Paragraph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The text by which the record of a run names the job that it has sent last, for the next owner of
 * the note. Thread safe.
 *
 * <p>The mark of an earlier release has no id of a job, so its process must be asked about it.
 */
@TouchesZeppelin("let a paragraph wait for a silent machine")
final class SendMarks {
  private static final Logger LOGGER = LoggerFactory.getLogger(SendMarks.class);

  /** The mark of a {@code %conf} paragraph. Its only effect is set again by each owner anyway. */
  private static final String NO_PROCESS = "none";

  /** Epoch, id and interpreter group. An earlier release can ask about it, and gets no answer. */
  static final Pattern JOB = Pattern.compile("job:(\\d+):([^/]+)/(.+)", Pattern.DOTALL);

  private final InterpreterCluster cluster;
  private final ZeppelinProcesses processes;
  private final SilentProcesses silence;

  SendMarks(InterpreterCluster cluster, ZeppelinProcesses processes, SilentProcesses silence) {
    this.cluster = cluster;
    this.processes = processes;
    this.silence = silence;
  }

  /**
   * Returns the mark of a job; empty if its process takes no ids.
   *
   * @param process null if the paragraph goes to no process
   */
  static String of(JobRecord job, RunningProcess process) {
    return process == null
        ? NO_PROCESS
        : job.idInProcess()
            .map(id -> "job:" + process.epoch() + ":" + id + "/" + process.interpreterGroupId())
            .orElse("");
  }

  /**
   * Asks about a paragraph of a former owner. A later process of the group has no answer.
   *
   * @param shown null if the paragraph was removed
   * @param left ends the wait for a silent process
   */
  Arrival arrival(String paragraphId, String mark, Paragraph shown, BooleanSupplier left) {
    if (mark.equals(NO_PROCESS)) {
      return Arrival.NEVER;
    }
    if (JOB.matcher(mark).matches()) {
      // If it has not arrived yet, it is sent with the same id.
      return Arrival.ARRIVED;
    }
    String[] parts = mark.split("/", 2);
    try {
      Optional<RunningProcess> found = cluster.findExisting(parts[1]);
      if (found.isPresent()) {
        silence.await(found.get().ref(), shown, left);
      }
      String answer =
          found
              .filter(process -> cluster.processes().entryOf(process.ref()).isPresent())
              .map(process -> processes.askReceived(process, parts[0], paragraphId))
              .orElse("");
      if (answer.equals(ReceivedParagraphs.NOT_RECEIVED)) {
        return Arrival.NEVER;
      }
      return answer.equals(ReceivedParagraphs.RECEIVED) ? Arrival.ARRIVED : Arrival.UNKNOWN;
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Process not asked paragraph={} group={}", paragraphId, parts[1], e);
      return Arrival.UNKNOWN;
    }
  }
}
