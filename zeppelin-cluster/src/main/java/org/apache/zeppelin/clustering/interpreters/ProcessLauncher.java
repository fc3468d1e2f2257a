// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts interpreter processes on this server under a claim, and commits their addresses. */
final class ProcessLauncher {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessLauncher.class);

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final ApplicationLaunches applications;
  private final Supervisor supervisor;
  private final OperationMetrics metrics;
  private final StartLocks turns = new StartLocks();

  ProcessLauncher(
      Metadata metadata,
      LocalInterpreters local,
      ApplicationLaunches applications,
      Supervisor supervisor,
      OperationMetrics metrics) {
    this.metadata = metadata;
    this.local = local;
    this.applications = applications;
    this.supervisor = supervisor;
    this.metrics = metrics;
  }

  /**
   * Starts the group's process under the claim of that epoch and commits its address.
   *
   * @throws StaleException when the claim is not valid any more; a process that was started in the
   *     meantime is stopped first
   * @throws IOException with the output of the process if it did not start
   */
  RunningProcess start(GroupRequest request, long epoch) throws IOException, StaleException {
    String group = request.interpreterGroupId();
    supervisor.requireNotStopping();
    turns.begin(group, () -> endOlderStart(group, epoch));
    try {
      return measured(request, epoch);
    } finally {
      turns.end(group);
    }
  }

  /** True while the group may have a process on this machine that is not in the metadata yet. */
  boolean isStarting(String interpreterGroupId) {
    return turns.isUnderWay(interpreterGroupId);
  }

  /** Ends the process that an older claim has launched, which makes that start fail. */
  private void endOlderStart(String group, long epoch) throws StaleException {
    presentClaim(group, epoch);
    for (LaunchedProcess launched : local.launched()) {
      if (launched.interpreterGroupId().equals(group)) {
        LOGGER.info(
            "Ending process of an older claim pid={} group={} newEpoch={}",
            launched.pid(),
            group,
            epoch);
        local.end(launched);
      }
    }
  }

  /** A claim that is not valid any more is no failure: another start replaces this one. */
  private RunningProcess measured(GroupRequest request, long epoch)
      throws IOException, StaleException {
    long begin = metrics.begin();
    try {
      RunningProcess running = startNow(request, epoch);
      metrics.succeeded(begin);
      return running;
    } catch (IOException | RuntimeException e) {
      metrics.failed();
      LOGGER.warn("Interpreter process not started group={}", request.interpreterGroupId(), e);
      throw e;
    }
  }

  private RunningProcess startNow(GroupRequest request, long epoch)
      throws IOException, StaleException {
    Row<ProcessEntry> claim = presentClaim(request.interpreterGroupId(), epoch);
    supervisor.awaitPredecessors(ProcessCommands.ref(claim));
    return supervisor.launched(claim, applications.start(request, claim));
  }

  private Row<ProcessEntry> presentClaim(String interpreterGroupId, long epoch)
      throws StaleException {
    Optional<Row<ProcessEntry>> entry =
        Blocking.await(metadata.row(Schema.PROCESSES, interpreterGroupId));
    boolean mine =
        entry.isPresent()
            && entry.get().epoch() == epoch
            && entry.get().value().getState() == ProcessState.STARTING;
    if (!mine) {
      throw new StaleException(
          "the claim of epoch " + epoch + " to start " + interpreterGroupId + " is no longer valid",
          entry.map(Row::epoch).orElse(0L));
    }
    return entry.get();
  }
}
