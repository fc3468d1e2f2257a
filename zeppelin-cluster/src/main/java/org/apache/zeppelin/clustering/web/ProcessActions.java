// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.idle.IdleProcesses;
import org.apache.zeppelin.clustering.interpreters.ProcessControl;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes {@code POST /api/cluster/processes/{interpreterGroupId}/...}: stop, restart, move and
 * keep. Thread-safe; methods block.
 */
public final class ProcessActions {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessActions.class);

  private final Supplier<ProcessControl> control;
  private final Starter starter;
  private final Supplier<IdleProcesses> idle;
  private final long startWaitMillis;

  /** Starts the next process of an interpreter group. */
  @FunctionalInterface
  public interface Starter {

    /**
     * Blocks until the process runs.
     *
     * @param former the process that has ended
     */
    RunningProcess start(ProcessEntry former) throws IOException;
  }

  /**
   * @param control waits until this server has joined the cluster
   * @param startWaitMillis how long the answer to a restart waits for the new process
   */
  public ProcessActions(
      Supplier<ProcessControl> control,
      Starter starter,
      Supplier<IdleProcesses> idle,
      long startWaitMillis) {
    this.idle = idle;
    this.control = control;
    this.starter = starter;
    this.startWaitMillis = startWaitMillis;
  }

  /** Starts the idle time again. A process that the user has not used counts as missing. */
  Outcome keep(String group, Viewer viewer) throws IOException {
    return idle.get().keep(group, viewer::sees)
        ? Outcome.done("The process of " + group + " is kept. Its idle time starts again", null)
        : missing(group);
  }

  Outcome stop(String group, String who) throws IOException {
    return control
        .get()
        .stop(group, who + " has stopped the interpreter process")
        .map(former -> Outcome.done("The process of " + group + " was stopped", null))
        .orElseGet(() -> missing(group));
  }

  private static Outcome missing(String group) {
    return Outcome.missing("Interpreter group " + group + " has no process");
  }

  Outcome restart(String group, String who) throws IOException {
    Optional<ProcessEntry> former =
        control.get().stop(group, who + " has restarted the interpreter process");
    if (former.isEmpty()) {
      return missing(group);
    }
    String stopped = "The process of " + group + " was stopped";
    FutureTask<RunningProcess> next = new FutureTask<>(() -> start(former.get()));
    DaemonThreads.start("cluster-restart", next);
    try {
      RunningProcess process = next.get(startWaitMillis, TimeUnit.MILLISECONDS);
      return Outcome.done(stopped + ". " + process.manager() + " has started the next one", null);
    } catch (TimeoutException e) {
      return Outcome.done(stopped + ". The next one is still starting", null);
    } catch (ExecutionException e) {
      return Outcome.failed(
          stopped
              + ", but the next one was not started: "
              + e.getCause().getMessage()
              + ". The next paragraph that needs it starts it");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Outcome.done(stopped + ". The next one is still starting", null);
    }
  }

  private RunningProcess start(ProcessEntry former) throws IOException {
    try {
      return starter.start(former);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn(
          "Process not started after a restart group={}", former.getInterpreterGroupId(), e);
      throw e;
    }
  }

  Outcome move(String group, String server) throws IOException {
    return control
        .get()
        .move(group, server)
        .map(
            former ->
                Outcome.done(
                    server
                        + " manages the process of "
                        + group
                        + " from now on. The process itself stays on host "
                        + former.getHost(),
                    null))
        .orElseGet(() -> missing(group));
  }
}
