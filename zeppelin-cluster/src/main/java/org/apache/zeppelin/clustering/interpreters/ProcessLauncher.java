// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metrics.OperationMetrics;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts interpreter processes on this server under a claim, and commits their addresses. */
final class ProcessLauncher {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessLauncher.class);

  private final Metadata metadata;
  private final Servers servers;
  private final LocalInterpreters local;
  private final ManagedProcesses managed;
  private final EntryChanges changes;
  private final ProcessManager manager;
  private final OperationMetrics metrics;
  private final StartLocks turns = new StartLocks();

  ProcessLauncher(
      Metadata metadata,
      Servers servers,
      LocalInterpreters local,
      ManagedProcesses managed,
      EntryChanges changes,
      ProcessManager manager,
      OperationMetrics metrics) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.managed = managed;
    this.changes = changes;
    this.manager = manager;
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
    managed.starting(group);
    try {
      turns.begin(group, () -> endOlderStart(group, epoch));
      try {
        return measured(request, epoch);
      } finally {
        turns.end(group);
      }
    } finally {
      managed.started(group);
    }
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
    Entry claim = presentClaim(request.interpreterGroupId(), epoch);
    Optional<ManagedProcess> older = managed.get(request.interpreterGroupId());
    if (older.isPresent()) {
      manager.stop(older.get(), "replaced by a claim with epoch " + epoch);
    }
    LocalProcess process = local.start(request, epoch);
    ManagedProcess mine = announce(request, epoch, claim, process);
    requireUpToDate(request, mine);
    return RunningProcess.of(mine.entry());
  }

  /** Commits the address of the process. If that fails, stops the process. */
  private ManagedProcess announce(
      GroupRequest request, long epoch, Entry claim, LocalProcess process) throws StaleException {
    try {
      return manager.manage(process, commitRunning(claim, process));
    } catch (StaleException | RuntimeException e) {
      LOGGER.warn(
          "Stopping new interpreter process, its address was not committed group={} epoch={}",
          request.interpreterGroupId(),
          epoch,
          e);
      process.stop();
      local.groups().forget(request.interpreterGroupId(), epoch, "its address was not committed");
      throw e;
    }
  }

  /**
   * Stops the process if its setting was changed during the start. {@link ProcessManager#stopOlder}
   * does not find a process that is still starting.
   */
  private void requireUpToDate(GroupRequest request, ManagedProcess mine) throws StaleException {
    if (manager.isOutdated(mine)) {
      String why = "the setting of " + request.settingName() + " was changed during the start";
      manager.stop(mine, why);
      throw new StaleException(why, mine.epoch());
    }
  }

  private Entry presentClaim(String interpreterGroupId, long epoch) throws StaleException {
    Optional<Entry> entry = Blocking.await(metadata.get(ProcessCommands.key(interpreterGroupId)));
    boolean mine =
        entry.isPresent()
            && entry.get().getEpoch() == epoch
            && entry.get().getValue().getProcess().getState() == ProcessState.STARTING;
    if (!mine) {
      throw new StaleException(
          "the claim of epoch " + epoch + " to start " + interpreterGroupId + " is no longer valid",
          entry.map(Entry::getEpoch).orElse(0L));
    }
    return entry.get();
  }

  private Entry commitRunning(Entry claim, LocalProcess process) throws StaleException {
    List<Command> commands =
        ProcessCommands.running(
            claim, servers.id(), servers.requireSession(), process, System.currentTimeMillis());
    return changes.commit(claim, commands);
  }
}
