// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server in agreement with the metadata entries of processes: follows their changes, and
 * repeats the checks that compare them with the processes of this server. Life cycle: new, {@link
 * #start started}, {@link #close closed}.
 */
final class ProcessChecks implements MetadataListener, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessChecks.class);
  private static final long CHECK_MILLIS = 2_000;
  private static final long LOST_CHECK_MILLIS = 5_000;

  /** An orphan is ended at the second check, so within twice this time. */
  private static final long ORPHAN_CHECK_MILLIS = 10_000;

  private final Metadata metadata;
  private final Servers servers;
  private final LocalInterpreters local;
  private final ManagedProcesses managed;
  private final ProcessManager manager;
  private final ProcessSuccession succession;
  private final ProcessStarts starts;
  private final LocalGroups groups;
  private final KeyChanges changes;
  private final LossDiagnosis losses;
  private final OrphanDecision orphans;
  private final Executor executor;
  private final ScheduledExecutorService thread = DaemonThreads.scheduler("cluster-checks");

  /**
   * @param executor runs what may block for long
   */
  ProcessChecks(
      Metadata metadata,
      Servers servers,
      LocalInterpreters local,
      ManagedProcesses managed,
      ProcessManager manager,
      ProcessSuccession succession,
      ProcessStarts starts,
      KeyChanges changes,
      LossDiagnosis losses,
      long closeMillis,
      Executor executor) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.managed = managed;
    this.manager = manager;
    this.succession = succession;
    this.starts = starts;
    this.groups = local.groups();
    this.changes = changes;
    this.losses = losses;
    this.orphans =
        new OrphanDecision(
            servers.id(), (closeMillis + ORPHAN_CHECK_MILLIS - 1) / ORPHAN_CHECK_MILLIS);
    this.executor = executor;
  }

  /** Call before this server's session is opened. */
  void start(WarmProcesses warm) {
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            executor.execute(() -> sessionOpened(session));
          }
        });
    repeat(manager::checkUnannounced, CHECK_MILLIS);
    repeat(() -> executor.execute(succession::retryUnfinished), CHECK_MILLIS);
    repeat(succession::resolve, CHECK_MILLIS);
    repeat(succession::takeOverLost, LOST_CHECK_MILLIS);
    repeat(starts::deleteUnusedClaims, CHECK_MILLIS);
    repeat(manager::stopAnnounced, CHECK_MILLIS);
    repeat(warm::deleteVoid, CHECK_MILLIS);
    repeat(this::endOrphans, ORPHAN_CHECK_MILLIS);
  }

  private void repeat(Runnable check, long millis) {
    DaemonThreads.repeat(thread, check, millis, millis, TimeUnit.MILLISECONDS);
  }

  /**
   * Ends processes that this server launched and that are not in the metadata. Never throws,
   * because an exception would end the repeated checks.
   */
  private void endOrphans() {
    try {
      // In this order: a process that is launched after this line is left to the next check.
      List<LaunchedProcess> seen = local.launched();
      if (seen.isEmpty() || servers.session().isEmpty()) {
        orphans.forget();
        return;
      }
      Map<String, ProcessEntry> entries = new HashMap<>();
      for (Entry entry : Blocking.await(metadata.list(ProcessCommands.key("")))) {
        ProcessEntry process = entry.getValue().getProcess();
        entries.put(process.getInterpreterGroupId(), process);
      }
      for (LaunchedProcess orphan : orphans.look(seen, entries, managed::isStarting)) {
        LOGGER.warn("Ending interpreter process that is not in the metadata: {}", orphan);
        local.end(orphan);
      }
    } catch (MetadataException e) {
      LOGGER.debug("Orphan check skipped: metadata not readable", e);
      orphans.forget();
    } catch (RuntimeException e) {
      LOGGER.warn("Orphan check failed", e);
    }
  }

  private void sessionOpened(String session) {
    try {
      succession.keepUnder(session);
      succession.takeBackFormer(session);
    } catch (MetadataException e) {
      LOGGER.warn("Processes not moved to the new session of this server yet, retrying", e);
      if (servers.session().filter(session::equals).isPresent() && !thread.isShutdown()) {
        thread.schedule(
            () -> executor.execute(() -> sessionOpened(session)),
            CHECK_MILLIS,
            TimeUnit.MILLISECONDS);
      }
    }
  }

  @Override
  public void changed(long index, String key, Optional<Entry> before, Optional<Entry> after) {
    if (!key.startsWith(ProcessCommands.key(""))) {
      return;
    }
    String group = key.substring(ProcessCommands.key("").length());
    if (before.isPresent() && ended(before.get(), after)) {
      LOGGER.info("Interpreter process removed group={} epoch={}", group, before.get().getEpoch());
      Optional<String> loss = Optional.ofNullable(before.get().getValue().getProcess().getLost());
      loss.ifPresent(reason -> losses.add(group, before.get().getEpoch(), reason));
      if (managed.get(group).isEmpty()) {
        groups.forget(group, before.get().getEpoch(), loss.orElse("its process has ended"));
      }
      managed.ended(group, before.get().getEpoch());
      manager.superseded(group, after);
    } else if (before.isPresent() && after.isPresent()) {
      moved(group, before.get(), after.get());
      manager.changed(after.get());
      stopping(group, before.get(), after.get());
    }
    after
        .filter(entry -> entry.getValue().getProcess().isSetWebUrl())
        .ifPresent(
            entry ->
                groups.webUrl(group, entry.getEpoch(), entry.getValue().getProcess().getWebUrl()));
    changes.changed(key);
  }

  private void moved(String group, Entry before, Entry after) {
    ProcessEntry old = before.getValue().getProcess();
    ProcessEntry now = after.getValue().getProcess();
    boolean moved = !old.getManagerSession().equals(now.getManagerSession());
    if (moved && old.isSetHost() && now.getState() == ProcessState.RUNNING) {
      if (!now.getManager().equals(servers.id())) {
        succession.movedAway(group, after);
      }
      groups.moved(RunningProcess.of(after));
    }
  }

  /**
   * Removes the group here when the stop of its process is announced. The stop takes seconds, in
   * which runs would fail; they wait for the next process instead. The manager keeps the group
   * until the process has ended.
   */
  private void stopping(String group, Entry before, Entry after) {
    boolean announced =
        before.getValue().getProcess().getState() == ProcessState.RUNNING
            && after.getValue().getProcess().getState() == ProcessState.STOPPING;
    if (announced && before.getEpoch() == after.getEpoch()) {
      if (managed.get(group).isEmpty()) {
        groups.stopping(group, after.getEpoch());
      }
      manager.stopAnnounced();
    }
  }

  private static boolean ended(Entry before, Optional<Entry> after) {
    boolean ran = before.getValue().getProcess().isSetHost();
    return ran && (after.isEmpty() || after.get().getEpoch() != before.getEpoch());
  }

  /**
   * Handles the processes of a lost manager. The leader takes them over at once. Another server
   * that needs one of them may do so first.
   */
  @Override
  public void sessionExpired(long index, Session session, String reason) {
    for (Entry entry : metadata.local().list(ProcessCommands.key(""))) {
      String group = entry.getValue().getProcess().getInterpreterGroupId();
      boolean managedThere =
          entry.getValue().getProcess().getManagerSession().equals(session.getId());
      if (managedThere && managed.get(group).isEmpty()) {
        if (ClaimDecision.of(Optional.of(entry), id -> false) != ClaimDecision.ADOPT) {
          groups.forget(group, entry.getEpoch(), "its manager " + session.getOwner() + " was lost");
        }
        changes.changed(entry.getKey());
      }
    }
    succession.takeOverLost();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
