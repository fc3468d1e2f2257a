// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's commit index to the other servers by extra heartbeats. Ratis sends it with the
 * next entry or the next regular heartbeat, which can be hundreds of milliseconds later. By default
 * Ratis also writes a log entry for it after each commit. That doubles the entries and the disk
 * time, so {@link RaftOptions} switches it off.
 *
 * <p>The first commit after a pause is sent at once, later ones together every few milliseconds. A
 * server that does not have the entry yet is tried again.
 */
final class CommitBroadcaster {

  private static final Logger LOG = LoggerFactory.getLogger(CommitBroadcaster.class);

  /**
   * With pauses of 5 ms, the retries end just before the next regular heartbeat to a listener,
   * which comes after 3 s and contains the commit index.
   */
  private static final int MAX_TRIES = 590;

  private final ScheduledExecutorService clock;
  private final BooleanSupplier leads;
  private final Supplier<? extends Collection<String>> others;
  private final Predicate<String> tell;
  private final long pauseMillis;
  private final AtomicReference<State> state = new AtomicReference<>(State.QUIET);

  /** The servers that the next broadcast is for. */
  private final Set<String> due = ConcurrentHashMap.newKeySet();

  /**
   * Servers that did not have the entry yet. Like {@code tries}, used by the timer's thread only.
   */
  private Collection<String> late = List.of();

  private int tries;

  private enum State {
    QUIET,
    /** The commit index was sent a moment ago. */
    TOLD,
    /** More was committed since then. */
    BEHIND
  }

  /**
   * @param leads whether this server leads
   * @param tell sends the commit index to a server; returns false if it must be tried again; does
   *     not block
   * @param pauseMillis minimum time between two broadcasts
   */
  CommitBroadcaster(
      ScheduledExecutorService clock,
      BooleanSupplier leads,
      Supplier<? extends Collection<String>> others,
      Predicate<String> tell,
      long pauseMillis) {
    this.clock = clock;
    this.leads = leads;
    this.others = others;
    this.tell = tell;
    this.pauseMillis = pauseMillis;
  }

  /** Called after each commit. Does not block. */
  void committed() {
    if (leads.getAsBoolean()) {
      broadcast(others.get());
    }
  }

  /**
   * Like {@link #committed}, for a {@link SaveEntry}. The other servers get the index with the next
   * entry or heartbeat, or request it: see {@link CommitIndexRequest}.
   */
  void saved(Set<String> owners) {
    if (leads.getAsBoolean()) {
      broadcast(others.get().stream().filter(owners::contains).collect(Collectors.toList()));
    }
  }

  private void broadcast(Collection<String> servers) {
    if (servers.isEmpty()) {
      return;
    }
    due.addAll(servers);
    State before = state.getAndUpdate(now -> now == State.QUIET ? State.TOLD : State.BEHIND);
    if (before == State.QUIET) {
      later(this::tellAll, 0);
    }
  }

  private void later(Runnable task, long millis) {
    DaemonThreads.offer(clock, task, millis, TimeUnit.MILLISECONDS);
  }

  private void tellAll() {
    tries = 0;
    Set<String> servers = new LinkedHashSet<>(late);
    others.get().stream().filter(due::remove).forEach(servers::add);
    late = servers;
    tellTheLate();
  }

  private void tellTheLate() {
    late = late.stream().filter(this::isLate).collect(Collectors.toList());
    later(this::pauseOver, pauseMillis);
  }

  /** An error affects only one server, which is included again in the next broadcast. */
  private boolean isLate(String server) {
    try {
      return !tell.test(server);
    } catch (RuntimeException e) {
      LOG.warn("Commit index not sent, follows with the next heartbeat server={}", server, e);
      return false;
    }
  }

  private void pauseOver() {
    if (state.compareAndSet(State.BEHIND, State.TOLD)) {
      tellAll();
    } else if (!late.isEmpty() && ++tries < MAX_TRIES) {
      tellTheLate();
    } else if (!state.compareAndSet(State.TOLD, State.QUIET)) {
      pauseOver();
    }
  }
}
