// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the managers of processes. Takes over processes from lost or drained servers, ends those
 * that it cannot take over, and releases processes that other servers have taken over. Keeps this
 * server the manager of its processes when it gets a new session. Thread-safe.
 */
final class ProcessSuccession {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessSuccession.class);

  private final Metadata metadata;
  private final Servers servers;
  private final LocalInterpreters local;
  private final ManagedProcesses managed;
  private final ProcessManager manager;
  private final EntryChanges changes;
  private final Executor executor;
  private final ProcessMetrics metrics;
  private final Map<String, Entry> unfinished = new ConcurrentHashMap<>();
  private final Set<String> retrying = ConcurrentHashMap.newKeySet();

  ProcessSuccession(
      Metadata metadata,
      Servers servers,
      LocalInterpreters local,
      ManagedProcesses managed,
      ProcessManager manager,
      EntryChanges changes,
      Executor executor,
      ProcessMetrics metrics) {
    this.metadata = metadata;
    this.servers = servers;
    this.local = local;
    this.managed = managed;
    this.manager = manager;
    this.changes = changes;
    this.executor = executor;
    this.metrics = metrics;
  }

  /**
   * Takes over a process whose manager is lost. The process keeps its epoch and its interpreters.
   * If it does not answer, its entry is deleted, and runs that wait for it fail with the reason.
   *
   * @throws StaleException when another server changed the entry first
   * @throws IOException when the process neither answers nor can be ended
   */
  void adopt(Entry entry) throws IOException, StaleException {
    adopt(entry, true);
  }

  private void adopt(Entry entry, boolean lost) throws IOException, StaleException {
    String group = entry.getValue().getProcess().getInterpreterGroupId();
    managed.taking(group);
    try {
      Entry mine =
          changes.commit(
              entry, ProcessCommands.managedBy(entry, servers.id(), servers.requireSession()));
      String former = entry.getValue().getProcess().getManager();
      LOGGER.info(
          "Taking over interpreter process entry={} formerManager={}", entry.getKey(), former);
      connect(mine, former, lost);
    } finally {
      managed.taken(group);
    }
  }

  private void connect(Entry mine, String former, boolean lost) throws IOException, StaleException {
    LocalProcess process;
    try {
      process = local.adopt(mine.getValue().getProcess(), lost);
    } catch (IOException e) {
      LOGGER.warn("Interpreter process not taken over entry={}: {}", mine.getKey(), e.getMessage());
      String reason =
          "server " + former + ", which managed the process, was lost, and " + e.getMessage();
      retire(mine, ProcessCommands.lost(mine, reason, servers.requireSession()));
      return;
    }
    ManagedProcess adopted = manager.manage(process, mine);
    if (!former.equals(servers.id())) {
      metrics.tookOver();
    }
    if (manager.isOutdated(adopted)) {
      manager.stop(adopted, "its setting was changed while it had no manager");
    }
  }

  /** Takes over the process or ends it, on another thread. Another server may do so first. */
  void takeOverSoon(Entry entry) {
    executor.execute(
        () -> {
          try {
            takeOver(entry);
          } catch (StaleException e) {
            LOGGER.debug(
                "Process already taken over by another server entry={}", entry.getKey(), e);
          } catch (MetadataException | IOException e) {
            LOGGER.warn("Process not taken over yet, retrying entry={}", entry.getKey(), e);
          }
        });
  }

  /**
   * On the leader, takes over all processes whose manager is lost. The leader does this when a
   * session ends, and repeats it, because a takeover can fail and the leader can change. Leaves a
   * running process that an administrator started to its former manager, which may return: another
   * server cannot take it over, only end its interpreters. Does not block.
   */
  void takeOverLost() {
    if (!metadata.status().leading() || servers.session().isEmpty()) {
      return;
    }
    MetadataView view = metadata.local();
    for (Entry entry : view.list(ProcessCommands.key(""))) {
      String group = entry.getValue().getProcess().getInterpreterGroupId();
      boolean free = managed.get(group).isEmpty() && !managed.isBeingTaken(group);
      if (free
          && !isRunningExisting(entry)
          && isLost(Optional.of(entry), id -> view.session(id).isPresent())) {
        takeOverSoon(entry);
      }
    }
  }

  private static boolean isRunningExisting(Entry entry) {
    ProcessEntry process = entry.getValue().getProcess();
    return process.isExisting() && process.getState() == ProcessState.RUNNING;
  }

  /** Returns true if another server must take over or end the process. */
  private boolean isLost(Optional<Entry> entry, Predicate<String> sessionOpen) {
    ClaimDecision next = ClaimDecision.of(entry, sessionOpen);
    return (next == ClaimDecision.ADOPT || next == ClaimDecision.RETIRE)
        && !isUnfinished(entry.get());
  }

  /** Takes over the process, or ends it if that is not possible. */
  private void takeOver(Entry entry) throws IOException, StaleException {
    ProcessEntry process = entry.getValue().getProcess();
    if (process.getState() == ProcessState.RUNNING && !process.isExisting()) {
      adopt(entry);
    } else {
      retire(entry);
    }
  }

  /**
   * Ends the process of another server's entry. This server first takes over the entry. So only one
   * server at a time calls the old address, and none does after the address is reused. The entry is
   * deleted only after the process has ended; until then no server starts another process for the
   * group.
   *
   * @throws StaleException when another server changed the entry first
   * @throws IOException when the process may still run; {@link #retryUnfinished} tries again
   */
  void retire(Entry entry) throws IOException, StaleException {
    ProcessEntry process = entry.getValue().getProcess().deepCopy();
    String session = servers.requireSession();
    process.setManager(servers.id());
    process.setManagerSession(session);
    Entry mine = entry.deepCopy();
    mine.setValue(EntryValue.process(process));
    retire(entry, ProcessCommands.stopping(mine, session));
  }

  private void retire(Entry entry, List<Command> announcement) throws IOException, StaleException {
    String group = entry.getValue().getProcess().getInterpreterGroupId();
    managed.taking(group);
    try {
      Entry stopping = changes.commit(entry, announcement);
      LOGGER.info("Retiring interpreter process, its manager is lost entry={}", entry.getKey());
      finishOrKeep(stopping);
    } finally {
      managed.taken(group);
    }
  }

  private void finishOrKeep(Entry stopping) throws IOException {
    try {
      finish(stopping);
    } catch (IOException | MetadataException e) {
      unfinished.put(stopping.getKey(), stopping);
      throw e;
    }
  }

  /** True if {@link #retryUnfinished} ends the process of this entry. */
  private boolean isUnfinished(Entry entry) {
    Entry stopping = unfinished.get(entry.getKey());
    return stopping != null && stopping.getVersion() == entry.getVersion();
  }

  private void finish(Entry stopping) throws IOException {
    Optional<Entry> now = Blocking.await(metadata.get(stopping.getKey()));
    if (now.filter(entry -> entry.getVersion() == stopping.getVersion()).isEmpty()) {
      // The process has ended, or another server ends it. Its address can belong to another one.
      return;
    }
    Optional<Entry> next = next(stopping);
    if (next.isPresent()) {
      LOGGER.info(
          "Interpreter process has ended, another one uses its port entry={} other={}",
          stopping.getKey(),
          next.get().getKey());
    } else {
      local.retire(stopping.getValue().getProcess());
    }
    Blocking.await(metadata.commit(ProcessCommands.remove(stopping)));
  }

  /** Returns a newer process at the same address. It proves that the old process has ended. */
  private Optional<Entry> next(Entry stopping) {
    ProcessEntry process = stopping.getValue().getProcess();
    return metadata.local().list(ProcessCommands.key("")).stream()
        .filter(entry -> entry.getEpoch() > stopping.getEpoch())
        .filter(entry -> process.getHost().equals(entry.getValue().getProcess().getHost()))
        .filter(entry -> process.getPort() == entry.getValue().getProcess().getPort())
        .findFirst();
  }

  /** Tries again to end the remaining processes. Skips those that another call tries to end. */
  void retryUnfinished() {
    DaemonThreads.forEach("cluster-process-end", List.copyOf(unfinished.values()), this::retry);
  }

  private void retry(Entry stopping) {
    if (!retrying.add(stopping.getKey())) {
      return;
    }
    try {
      finish(stopping);
      unfinished.remove(stopping.getKey(), stopping);
      LOGGER.info("Interpreter process ended after a retry entry={}", stopping.getKey());
    } catch (IOException | MetadataException e) {
      LOGGER.debug("Interpreter process not ended yet entry={}", stopping.getKey(), e);
    } finally {
      retrying.remove(stopping.getKey());
    }
  }

  /**
   * Checks the outcome of the commits that timed out. After such a commit was applied, the metadata
   * names this server as the manager, so no other server takes over or ends the process. Does not
   * block.
   */
  void resolve() {
    servers
        .session()
        .ifPresent(session -> managed.unresolved().forEach(before -> resolve(before, session)));
  }

  private void resolve(Entry before, String session) {
    MetadataView view = metadata.local();
    Optional<Entry> now = view.get(before.getKey());
    String group = before.getValue().getProcess().getInterpreterGroupId();
    // After the read: a thread that has committed this entry has ended, or is found here.
    if (managed.isBeingTaken(group) || managed.isStarting(group)) {
      return;
    }
    // This server's session does not count, because this server does not manage the process.
    boolean lost = isLost(now, id -> !id.equals(session) && view.session(id).isPresent());
    if (lost && managed.get(group).isEmpty()) {
      continueWith(before, now.get());
    } else if (now.filter(entry -> entry.getVersion() <= before.getVersion()).isEmpty()) {
      managed.resolved(before);
    }
  }

  private void continueWith(Entry before, Entry now) {
    LOGGER.info("Continuing after a commit that timed out entry={}", now.getKey());
    boolean started = before.getValue().getProcess().getState() == ProcessState.STARTING;
    if (started && now.getEpoch() == before.getEpoch()) {
      // This server has stopped the new process. If this commit fails, the next call repeats it.
      metadata.commit(ProcessCommands.remove(now));
    } else {
      takeOverSoon(now);
    }
  }

  /**
   * Takes over a process at the request of its manager.
   *
   * @param version version of the entry that the manager has offered; 0 for any version
   * @throws StaleException when the manager has changed the entry since, and keeps the process
   * @throws UnavailableException when this server cannot take it over; the manager then keeps it
   */
  void take(ProcessRef ref, long version) throws StaleException, UnavailableException {
    Optional<Entry> present =
        Blocking.await(metadata.get(ProcessCommands.key(ref.getInterpreterGroupId())))
            .filter(entry -> entry.getEpoch() == ref.getEpoch());
    ProcessEntry process = present.map(e -> e.getValue().getProcess()).orElse(null);
    if (process == null || process.getState() != ProcessState.RUNNING || process.isExisting()) {
      throw new StaleException(
          ref + " cannot be taken over: it is not running, or an administrator started it", 0);
    }
    if (process.getManager().equals(servers.id())) {
      return;
    }
    if (version != 0 && present.get().getVersion() != version) {
      throw new StaleException(ref + " has changed since it was offered", ref.getEpoch());
    }
    if (servers.drain().isPresent() || !local.reachable(process)) {
      throw new UnavailableException(
          servers.id() + " is being drained, or cannot connect to the process");
    }
    try {
      adopt(present.get(), false);
    } catch (IOException e) {
      throw new UnavailableException(
          servers.id() + " could not take over the process: " + e.getMessage());
    }
  }

  /** Releases a process that another server manages now. */
  void movedAway(String interpreterGroupId, Entry now) {
    String reason = now.getValue().getProcess().getManager() + " has taken it over";
    managed
        .get(interpreterGroupId)
        .filter(p -> p.epoch() == now.getEpoch() && !p.stopping())
        .filter(managed::moveAway)
        .ifPresent(p -> local.groups().forget(interpreterGroupId, p.epoch(), reason));
  }

  /**
   * Takes back the processes that this server managed before it restarted, unless another server
   * has taken them over.
   */
  void takeBackFormer(String session) {
    for (Entry entry : Blocking.await(metadata.list(ProcessCommands.key("")))) {
      ProcessEntry process = entry.getValue().getProcess();
      boolean former =
          process.getManager().equals(servers.id()) && !process.getManagerSession().equals(session);
      if (former
          && process.getState() != ProcessState.STARTING
          && managed.get(process.getInterpreterGroupId()).isEmpty()) {
        try {
          takeOver(entry);
        } catch (StaleException e) {
          LOGGER.debug("Process already taken over by another server entry={}", entry.getKey(), e);
        } catch (IOException e) {
          LOGGER.warn("Process from before the restart not taken back entry={}", entry.getKey(), e);
        }
      }
    }
  }

  /**
   * Assigns the managed processes to the new session after the old one has ended.
   *
   * @throws MetadataException if the outcome is unknown; call this again then
   */
  void keepUnder(String session) {
    for (ManagedProcess process : managed.all()) {
      try {
        keepUnder(session, process);
      } catch (StaleException e) {
        Optional<Entry> now = Blocking.await(metadata.get(process.entry().getKey()));
        if (now.filter(entry -> isTakenOver(process, entry)).isPresent()) {
          movedAway(process.interpreterGroupId(), now.get());
        } else if (now.filter(entry -> isKept(process, entry)).isPresent()) {
          // An earlier attempt timed out, but was applied.
          process.refresh(now.get());
          keepRefreshed(session, process);
        } else {
          manager.stop(process, "another server has changed its entry");
        }
      }
    }
  }

  private void keepUnder(String session, ManagedProcess process) throws StaleException {
    manager.change(process, now -> ProcessCommands.managedBy(now, servers.id(), session));
  }

  private void keepRefreshed(String session, ManagedProcess process) {
    try {
      keepUnder(session, process);
    } catch (StaleException e) {
      LOGGER.info("Process entry changed again group={}", process.interpreterGroupId(), e);
    }
  }

  private boolean isKept(ManagedProcess process, Entry now) {
    return now.getEpoch() == process.epoch()
        && now.getValue().getProcess().getState() == ProcessState.RUNNING
        && now.getValue().getProcess().getManager().equals(servers.id());
  }

  private boolean isTakenOver(ManagedProcess process, Entry now) {
    ProcessEntry entry = now.getValue().getProcess();
    return now.getEpoch() == process.epoch()
        && entry.getState() == ProcessState.RUNNING
        && !entry.getManager().equals(servers.id());
  }
}
