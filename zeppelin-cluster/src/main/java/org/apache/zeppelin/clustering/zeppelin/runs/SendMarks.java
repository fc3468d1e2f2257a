// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.runs.LocalRun.Arrival;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SilentProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinProcesses;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.notebook.Paragraph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the paragraphs that one server sends for one run, so that the next owner of the note can
 * ask the process about the last one. Thread safe; calls block.
 *
 * <p>A mark consists of that for {@link ReceivedParagraphs} and the interpreter group.
 */
@TouchesZeppelin("let a paragraph wait for a silent machine")
final class SendMarks {
  private static final Logger LOGGER = LoggerFactory.getLogger(SendMarks.class);

  /** The mark of a {@code %conf} paragraph. Its only effect is set again by each owner anyway. */
  private static final String NO_PROCESS = "none";

  private final InterpreterCluster cluster;
  private final ZeppelinProcesses processes;
  private final SilentProcesses silence;

  /** The sender that each process records; empty for a process that records none. */
  private final Map<ProcessRef, Optional<String>> senders = new HashMap<>();

  private long sent;

  SendMarks(InterpreterCluster cluster, ZeppelinProcesses processes, SilentProcesses silence) {
    this.cluster = cluster;
    this.processes = processes;
    this.silence = silence;
  }

  /**
   * Returns the mark for the next paragraph; empty if its process cannot record it.
   *
   * @param process null if the paragraph goes to no process
   */
  synchronized String next(RunningProcess process) {
    if (process == null) {
      return NO_PROCESS;
    }
    long number = ++sent;
    return senders
        .computeIfAbsent(process.ref(), any -> newSender(process))
        .map(sender -> ReceivedParagraphs.mark(sender, number) + "/" + process.interpreterGroupId())
        .orElse("");
  }

  private Optional<String> newSender(RunningProcess process) {
    String sender = UUID.randomUUID().toString();
    try {
      processes.recordParagraphs(process, sender);
      return Optional.of(sender);
    } catch (IOException | RuntimeException e) {
      LOGGER.info("Paragraphs of a run not recorded process={}: {}", process, e.toString());
      return Optional.empty();
    }
  }

  /** The part of a mark that is sent with the paragraph; empty if there is none. */
  static Optional<String> forProcess(String mark) {
    return mark.contains("/") ? Optional.of(mark.split("/", 2)[0]) : Optional.empty();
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
