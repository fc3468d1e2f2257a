// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.notebook.Paragraph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves runs to the next process if theirs has ended before it received them. In plain Zeppelin, a
 * run that begins while its process is being stopped waits for the lock of the interpreter group.
 * If another server stops the process, this server has no such lock.
 */
@TouchesZeppelin("run a paragraph in the next process if its process was being stopped")
public final class UnsentRuns {

  private static final Logger LOGGER = LoggerFactory.getLogger(UnsentRuns.class);

  private final InterpreterCluster cluster;
  private final ZeppelinGroups groups;
  private final CurrentParagraph current;
  private final Predicate<String> clientSession;

  /**
   * @param clientSession whether an interpreter group belongs to a client session
   */
  public UnsentRuns(
      InterpreterCluster cluster,
      ZeppelinGroups groups,
      CurrentParagraph current,
      Predicate<String> clientSession) {
    this.cluster = cluster;
    this.groups = groups;
    this.current = current;
    this.clientSession = clientSession;
  }

  /**
   * Called when the run of the calling thread has failed. Waits while its process is being stopped,
   * until the run is cancelled.
   *
   * @return true if the process has ended and cannot have received the run
   */
  public boolean canBeginAgain() {
    Optional<RunningProcess> process = current.processOfUnsentRun();
    // A client session ends with its process. Nothing would stop the next one.
    if (process.filter(p -> !clientSession.test(p.interpreterGroupId())).isEmpty()) {
      return false;
    }
    Paragraph running = current.running();
    Interpreter used = running.getInterpreter();
    // Otherwise, a user who cancels the run would call the process that is being stopped.
    running.setInterpreter(null);
    boolean again = false;
    try {
      // If the session was removed as the run began, the run has asked for the next process, but
      // Zeppelin has opened the interpreters of a new session instead of the one of the run.
      boolean lost = hasEnded(process.get()) || (used != null && groups.hasDropped(used));
      again = lost && current.beginAgain(ZeppelinGroups.sessionId(used));
    } catch (IOException | MetadataException e) {
      LOGGER.warn("State of process unknown, run not sent paragraph={}", running.getId(), e);
    }
    if (again) {
      LOGGER.info(
          "Run begins again in the next process paragraph={} ended={}",
          running.getId(),
          process.get());
    } else {
      running.setInterpreter(used);
    }
    return again;
  }

  private boolean hasEnded(RunningProcess process) throws IOException {
    String group = process.interpreterGroupId();
    Optional<RunningProcess> found = cluster.findExisting(group, current::hasStopped);
    if (current.hasStopped() || found.filter(p -> p.epoch() == process.epoch()).isPresent()) {
      return false;
    }
    // Otherwise, the run could get the interpreter of the same group again.
    groups.forget(group, process.epoch(), "its process has ended");
    return true;
  }
}
