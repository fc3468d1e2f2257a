// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a server that returns take back the processes of its machine, where it can watch their pids.
 * It asks their managers to hand them over, so two servers never connect to a process at once. A
 * process that an administrator moves later stays where it is. Thread-safe.
 */
final class ProcessFailback {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessFailback.class);

  /** For so many checks, the manager of a silent process may be connecting to it again. */
  private static final int FIRST_CHECKS = 3;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalInterpreters local;
  private final ProcessControl control;
  private final AtomicBoolean checking = new AtomicBoolean();

  // Used by one check at a time.
  private final Set<ProcessRef> wanted = new HashSet<>();
  private long checks;
  private Optional<String> onlineSession = Optional.empty();

  ProcessFailback(
      Metadata metadata, Servers servers, LocalInterpreters local, ProcessControl control) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.control = control;
  }

  /** Call this at intervals. Blocks, unless another call is under way. */
  void check() {
    if (checking.compareAndSet(false, true)) {
      try {
        Optional<String> session = servers.session();
        if (session.isPresent()) {
          endMissing();
          takeBack(session.filter(any -> servers.drain().isEmpty()));
        }
      } catch (MetadataException e) {
        LOGGER.debug("Processes of this machine not checked", e);
      } finally {
        checking.set(false);
      }
    }
  }

  /** A pod returns with another address, so the previous one never refuses a connection. */
  private void endMissing() {
    for (Row<ProcessEntry> entry : metadata.local().rows(Schema.PROCESSES)) {
      ProcessEntry process = entry.value();
      if (ProcessDirectory.isSilent(process)
          && servers.id().equals(process.getLauncher())
          && !local.runsHere(process)) {
        control.lost(
            RunningProcess.of(entry),
            "the process has ended with its machine " + ProcessLife.machineOf(process));
      }
    }
  }

  private void takeBack(Optional<String> session) {
    if (!session.equals(onlineSession)) {
      wanted.clear();
      checks = 0;
      if (session.isPresent()) {
        Set<LaunchedProcess> here = Set.copyOf(local.launched());
        for (Row<ProcessEntry> entry : metadata.latest().rows(Schema.PROCESSES)) {
          ProcessEntry process = entry.value();
          if (here.contains(
              new LaunchedProcess(process.getPid(), process.getInterpreterGroupId()))) {
            wanted.add(ProcessCommands.ref(entry));
          }
        }
      }
      onlineSession = session;
    }
    wanted.removeIf(this::requestHandover);
    checks++;
  }

  /**
   * Requests the process if a server on another machine manages it.
   *
   * @return false if the next check must try again
   */
  private boolean requestHandover(ProcessRef ref) {
    MetadataView view = metadata.local();
    Optional<RunningProcess> process = ProcessCommands.entry(view, ref).map(RunningProcess::of);
    if (process.isEmpty()) {
      return true;
    }
    if (Machine.same(Membership.host(process.get().manager()), Membership.host(servers.id()))) {
      // Until then, the leader can still take it.
      return view.session(process.get().managerSession()).isPresent();
    }
    if (checks < FIRST_CHECKS
        && ProcessCommands.entry(view, ref).orElseThrow().value().isSilent()) {
      return false;
    }
    try {
      control.move(process.get(), servers.id());
      return true;
    } catch (IOException | ServerChangeException e) {
      LOGGER.debug("Process not taken back yet process={}: {}", ref, e.getMessage());
      return false;
    }
  }
}
