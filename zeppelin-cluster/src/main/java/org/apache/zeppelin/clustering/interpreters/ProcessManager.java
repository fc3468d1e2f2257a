// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the interpreter processes of this server: detects their end, stops them, and commits
 * their changes.
 */
final class ProcessManager {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessManager.class);

  private final Metadata metadata;
  private final Servers servers;
  private final ManagedProcesses managed;
  private final EntryChanges changes;
  private final RetryingWriter retryingWriter;
  private final TerminationBroadcaster terminations;
  private final Executor executor;
  private final long closeMillis;

  ProcessManager(
      Metadata metadata,
      Servers servers,
      ManagedProcesses managed,
      EntryChanges changes,
      RetryingWriter retryingWriter,
      TerminationBroadcaster terminations,
      Executor executor,
      long closeMillis) {
    this.metadata = metadata;
    this.servers = servers;
    this.managed = managed;
    this.changes = changes;
    this.retryingWriter = retryingWriter;
    this.terminations = terminations;
    this.executor = executor;
    this.closeMillis = closeMillis;
  }

  /** Starts to report the process and to watch for its end. */
  ManagedProcess manage(LocalProcess process, Entry running) {
    ManagedProcess mine = new ManagedProcess(process, running, closeMillis);
    managed.add(mine);
    process.exited().thenRunAsync(() -> exited(mine), executor);
    LOGGER.info(
        "Managing interpreter process {} pid={}", RunningProcess.of(running), process.pid());
    return mine;
  }

  /** True if the setting was changed after the claim of the process. */
  boolean isOutdated(ManagedProcess mine) {
    String settingId = mine.entry().getValue().getProcess().getSettingId();
    return Blocking.await(metadata.get(Keys.setting(settingId)))
        .filter(setting -> setting.getVersion() > mine.epoch())
        .isPresent();
  }

  /**
   * Stops a process on request. Other servers no longer attach to it, and its entry is deleted when
   * it has ended.
   */
  void stop(ManagedProcess process) {
    stop(process, "on request");
  }

  void stop(ManagedProcess process, String why) {
    if (process.beginStop()) {
      end(process, why);
    }
  }

  /** Stops a process at the request of an administrator. Its runs fail with the reason. */
  void stopWithReason(ManagedProcess process, String reason) {
    if (process.beginStop()) {
      end(process, reason, e -> ProcessCommands.lost(e, reason, servers.requireSession()));
    }
  }

  /**
   * Stops an idle process, unless a run has begun in it.
   *
   * @param runsBefore how many runs had begun when the process was found to be idle
   */
  void stopIdle(ManagedProcess process, long runsBefore, String why) {
    if (process.beginStop(runsBefore)) {
      end(process, why);
    }
  }

  /**
   * Ends a process whose stop has begun, and that no server uses any more. Cancels no runs: those
   * of its group are waiting for the next process.
   */
  void endForgotten(ManagedProcess process, String why, List<Command> with) {
    Function<Entry, List<Command>> announcement =
        entry -> {
          List<Command> all =
              new ArrayList<>(ProcessCommands.stopping(entry, servers.requireSession()));
          all.addAll(all.size() - 1, with);
          return all;
        };
    end(process, why, announcement, ref -> {});
  }

  /** Commits the address of the web page that the process serves, for all servers that use it. */
  void webUrl(ManagedProcess process, String url) throws StaleException {
    change(process, e -> ProcessCommands.webUrl(e, url, servers.requireSession()));
  }

  /** Commits which interpreters are in the process, for a server that takes it over. */
  void sessions(ManagedProcess process, Map<String, Set<String>> sessions) throws StaleException {
    change(process, e -> ProcessCommands.sessions(e, sessions, servers.requireSession()));
  }

  void change(ManagedProcess process, Function<Entry, List<Command>> change) throws StaleException {
    process.change(entry -> changes.commitAsManager(entry, change));
  }

  private void end(ManagedProcess process, String why) {
    end(process, why, e -> ProcessCommands.stopping(e, servers.requireSession()));
  }

  private void end(
      ManagedProcess process, String why, Function<Entry, List<Command>> announcement) {
    end(process, why, announcement, terminations::ofRuns);
  }

  private void end(
      ManagedProcess process,
      String why,
      Function<Entry, List<Command>> announcement,
      Consumer<ProcessRef> cancelRuns) {
    LOGGER.info(
        "Stopping interpreter process group={} epoch={}: {}",
        process.interpreterGroupId(),
        process.epoch(),
        why);
    boolean replaced = false;
    try {
      change(process, announcement);
    } catch (StaleException | MetadataException e) {
      // Another server may own the entry, or there is no majority. The process must end anyway.
      replaced = e instanceof StaleException || !hasEntry(process);
      LOGGER.info(
          "Stop of interpreter process not committed group={}: {}",
          process.interpreterGroupId(),
          e.getMessage());
    }
    if (process.process().existing()) {
      close(process, () -> {});
    } else if (!replaced) {
      // Only the entry keeps the next process from starting. Without it, this one must end at once.
      ProcessRef ref = new ProcessRef(process.interpreterGroupId(), process.epoch());
      if (WarmUps.runsIn(metadata.local(), process.interpreterGroupId())) {
        // No paragraph has run, and Zeppelin 0.10 would first wait for the opening to end.
        cancelRuns.accept(ref);
      } else {
        close(process, () -> cancelRuns.accept(ref));
      }
    }
    process.process().stop();
    ended(process);
  }

  /** A server that has lost its session can still read the log. */
  private boolean hasEntry(ManagedProcess process) {
    return metadata
        .local()
        .read(
            ProcessCommands.key(process.interpreterGroupId()), e -> e.getEpoch() == process.epoch())
        .orElse(false);
  }

  /** Lets the interpreters release what they hold outside the process, such as a job on YARN. */
  private static void close(ManagedProcess process, Runnable cancelRuns) {
    try {
      process.closeSessions(cancelRuns);
    } catch (RuntimeException e) {
      LOGGER.warn(
          "Interpreters not closed group={}: {}", process.interpreterGroupId(), e.getMessage(), e);
    }
  }

  private void exited(ManagedProcess process) {
    if (process.beginStop()) {
      // Another server that manages the process now may have stopped it.
      if (managed.get(process.interpreterGroupId()).filter(p -> p == process).isPresent()) {
        LOGGER.warn(
            "Interpreter process ended unexpectedly group={} epoch={} pid={}",
            process.interpreterGroupId(),
            process.epoch(),
            process.process().pid());
      }
      ended(process);
      process.process().disconnect();
    }
  }

  private void ended(ManagedProcess process) {
    managed.remove(process);
    changes.removeAsManager(process.entry(), retryingWriter);
    terminations.ofProcess(
        new ProcessRef(process.interpreterGroupId(), process.epoch()), "its process has ended");
    process.ended();
  }

  /** Stops the processes of the setting that are older than the given version of the setting. */
  void stopOlder(String settingId, long version) {
    DaemonThreads.forEach(
        "cluster-process-end",
        managed.all().stream()
            .filter(p -> p.entry().getValue().getProcess().getSettingId().equals(settingId))
            .filter(p -> p.epoch() < version)
            .collect(Collectors.toList()),
        process -> stop(process, "its setting was changed"));
  }

  /** Checks the processes whose end the operating system does not report. */
  void checkUnannounced() {
    for (ManagedProcess process : managed.all()) {
      if (process.process().pid() == 0 && !process.process().alive()) {
        exited(process);
      }
    }
  }

  /**
   * Stops the processes whose stop another server has announced for this manager, see {@link
   * WarmProcesses#endIfUnused}. Does not block.
   */
  void stopAnnounced() {
    for (ManagedProcess process : managed.all()) {
      Entry mine = process.entry();
      String session = mine.getValue().getProcess().getManagerSession();
      Function<Entry, Boolean> announced =
          now ->
              now.getEpoch() == mine.getEpoch()
                  && now.getValue().getProcess().getState() == ProcessState.STOPPING
                  && now.getValue().getProcess().getManagerSession().equals(session);
      if (!process.stopping() && metadata.local().read(mine.getKey(), announced).orElse(false)) {
        executor.execute(() -> stopUnused(process));
      }
    }
  }

  /** Cancels no run: one that has come too late begins again in the next process. */
  private void stopUnused(ManagedProcess process) {
    if (process.beginStop()) {
      endForgotten(process, "it is warm and unused", List.of());
    }
  }

  /**
   * Takes over the {@linkplain ProcessCommands#firstUse first use} at any server. Does not block.
   */
  void changed(Entry now) {
    Predicate<Entry> earlier =
        mine ->
            mine.getEpoch() == now.getEpoch()
                && mine.getVersion() < now.getVersion()
                && mine.getValue()
                    .getProcess()
                    .getManagerSession()
                    .equals(now.getValue().getProcess().getManagerSession());
    managed
        .get(now.getValue().getProcess().getInterpreterGroupId())
        .filter(process -> earlier.test(process.entry()))
        .ifPresent(process -> executor.execute(() -> process.refresh(now, earlier)));
  }

  /** Stops a managed process whose entry another server has deleted or replaced. */
  void superseded(String interpreterGroupId, Optional<Entry> now) {
    managed
        .get(interpreterGroupId)
        .filter(p -> now.isEmpty() || now.get().getEpoch() != p.epoch())
        .filter(p -> !p.stopping())
        .ifPresent(p -> executor.execute(() -> stop(p, "its entry was deleted or replaced")));
  }

  /** Stops all processes that this server manages. Also waits for stops that have begun before. */
  void stopAll() {
    DaemonThreads.forEach(
        "cluster-process-end",
        managed.all(),
        process -> {
          stop(process, "this server is stopping");
          process.awaitEnd();
        });
  }
}
