// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.SafeCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the session of this server, renews it with heartbeats, and opens a new one after a loss.
 * This loop runs on one thread. Listeners are called on another, so that they cannot block it.
 *
 * <p>A background task collects the content of each heartbeat. The heartbeat waits for it until the
 * next tick at most, so a lease depends on no lock of Zeppelin or of a request.
 */
final class ServerSession implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ServerSession.class);
  private static final long NO_REPORT = 0;
  private static final long NO_TERM = -1;
  private static final int TICKS_PER_HEARTBEAT = 5;
  private static final int MAX_UNANSWERED = 5;
  private static final long REPORT_RETRY_MILLIS = 1_000;
  private static final long REPORT_HANGS_MILLIS = 25_000;

  // The keys of the task. The details take the most locks, and must not hold up the load.
  private static final String LOAD = "load";
  private static final String DETAILS = "details";

  private static final String ENDED = "its session has ended: ";

  private final Metadata metadata;
  private final ServerIdentity identity;
  private final OwnDrain drain;
  private final Config settings;
  private final HeartbeatSource heartbeats;
  private final ScheduleZone zone;
  private final ScheduleClock clock;
  private final LongSupplier nanoTicker;
  private final List<SessionListener> listeners = new CopyOnWriteArrayList<>();
  private final ExecutorService events = DaemonThreads.scheduler("zeppelin-cluster-session-events");
  private final ScheduledExecutorService loop =
      DaemonThreads.scheduler("zeppelin-cluster-heartbeat");
  private final ServerLease lease;
  private final Task reports;

  // Used only by the thread of the loop.
  private final Set<String> awaited = new HashSet<>();
  private boolean opening;
  private boolean mourning;
  private boolean lapsed;
  private long nextTryNanos;
  private long knownReport = NO_REPORT;
  private long historyTerm = NO_TERM;
  private int unanswered;

  private volatile Optional<String> problem = Optional.empty();
  private volatile boolean closed;
  private volatile long formerLeaseEndNanos;
  private volatile Supplier<DiskState> disk = () -> DiskState.WORKING;
  private volatile Optional<ZeppelinLine> line = Optional.empty();
  private Watch watch;

  ServerSession(
      Metadata metadata,
      ServerIdentity identity,
      OwnDrain drain,
      Config settings,
      HeartbeatSource heartbeats,
      ScheduleZone zone,
      ScheduleClock clock,
      Reconciler reconciler,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.identity = identity;
    this.drain = drain;
    this.settings = settings;
    this.heartbeats = heartbeats;
    this.zone = zone;
    this.clock = clock;
    this.nanoTicker = nanoTicker;
    this.lease = new ServerLease(HeartbeatPace.timeoutNanos(settings));
    this.formerLeaseEndNanos = nanoTicker.getAsLong();
    this.reports =
        reconciler
            .task("server-report", this::collect)
            .parallel(2)
            .backOff(REPORT_RETRY_MILLIS, REPORT_RETRY_MILLIS)
            .hangsAfter(REPORT_HANGS_MILLIS);
  }

  void start() {
    watch =
        metadata.watch(
            new MetadataListener() {
              @Override
              public void sessionExpired(long index, Session session, String reason) {
                if (SessionTable.endsBeforeTheLease(reason)) {
                  long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(session.getTimeoutMillis());
                  formerLeaseEndNanos =
                      nanoTicker.getAsLong() + (long) (timeoutNanos * ServerLease.USABLE);
                }
                inLoop(() -> lost(session.getId(), reason));
              }
            });
    long periodNanos = HeartbeatPace.intervalNanos(settings) / TICKS_PER_HEARTBEAT;
    DaemonThreads.repeat(loop, this::tick, 0, periodNanos, TimeUnit.NANOSECONDS);
  }

  void addListener(SessionListener listener) {
    listeners.add(listener);
  }

  /** Returns the session while its lease is valid. */
  Optional<String> usable() {
    return lease.usable(nanoTicker.getAsLong());
  }

  /** Returns why there is no usable session, if the reason is known. */
  Optional<String> problem() {
    return problem;
  }

  /** True between the end of a session and the next one, unless something prevents that one. */
  boolean isReopening() {
    return state() == ServerLease.State.EXPIRED && problem.orElse(ENDED).startsWith(ENDED);
  }

  boolean lapsedWithin(long nanos) {
    return lease.lapsedWithin(nanos, nanoTicker.getAsLong());
  }

  /** See {@link ServerLease#silentNanos}. */
  OptionalLong silentNanos() {
    return lease.silentNanos(nanoTicker.getAsLong());
  }

  /** See {@link Servers#formerLeaseMillis}. */
  long formerLeaseMillis() {
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(formerLeaseEndNanos - nanoTicker.getAsLong()));
  }

  ServerLease.State state() {
    return lease.state(nanoTicker.getAsLong());
  }

  private void inLoop(Runnable task) {
    DaemonThreads.offer(loop, task);
  }

  void follow(Supplier<DiskState> state) {
    disk = state;
  }

  void require(ZeppelinLine own) {
    line = Optional.of(own);
  }

  /** Why this server keeps no session, for everybody to read; empty if it does. */
  Optional<String> withdrawal() {
    return Optional.of(disk.get())
        .filter(DiskState::withdrawn)
        .map(
            state ->
                "its disk with the "
                    + state.content()
                    + (state.unwritable() ? " cannot be written" : " hangs"));
  }

  /**
   * Ends the session before its timeout. Writes to the copy that have begun get the same time as
   * after the end of a lease. If the commit fails, the timeout applies.
   */
  private void withdraw(String session, String reason) {
    lost(session, reason);
    Command expire = Command.expireSession(new ExpireSessionCommand(session, reason));
    DaemonThreads.offer(
        loop,
        () -> SafeCall.start(() -> metadata.commit(List.of(expire))),
        (long) (HeartbeatPace.timeoutNanos(settings) * (1 - ServerLease.USABLE)),
        TimeUnit.NANOSECONDS);
  }

  private void tick() {
    Optional<String> withdrawal = withdrawal();
    if (withdrawal.isPresent()) {
      lease.current().ifPresent(session -> withdraw(session, withdrawal.get()));
      problem = withdrawal;
      return;
    }
    if (!awaited.isEmpty()) {
      awaited.clear();
      renew();
    }
    noticeLapse();
    long now = nanoTicker.getAsLong();
    if (opening || mourning || now - nextTryNanos < 0) {
      return;
    }
    Optional<String> session = lease.current();
    if (!session.isPresent()) {
      nextTryNanos = now + HeartbeatPace.intervalNanos(settings);
      open(now);
    } else if (unanswered < MAX_UNANSWERED) {
      int servers = metadata.local().sessions().size();
      nextTryNanos = now + HeartbeatPace.intervalNanos(settings, servers);
      if (knownReport == NO_REPORT) {
        heartbeats.details().changed();
      }
      awaited.addAll(List.of(LOAD, DETAILS));
      awaited.forEach(reports::wake);
    }
  }

  private boolean collect(String part) {
    if (part.equals(LOAD)) {
      heartbeats.collect();
    } else {
      heartbeats.details().collect(nanoTicker.getAsLong());
    }
    inLoop(
        () -> {
          if (awaited.remove(part) && awaited.isEmpty()) {
            renew();
          }
        });
    return true;
  }

  private void noticeLapse() {
    ServerLease.State state = state();
    boolean nowLapsed = state == ServerLease.State.LAPSED;
    Optional<String> session = lease.current();
    if (nowLapsed == lapsed || !session.isPresent()) {
      return;
    }
    lapsed = nowLapsed;
    if (lapsed) {
      LOG.warn(
          "Session lapsed, this server stops its work for the cluster server={} cause={}",
          identity.id(),
          problem.orElse("the leader does not answer"));
      tell(listener -> listener.onLapsed(session.get()));
    } else {
      LOG.info("Session recovered server={}", identity.id());
      tell(listener -> listener.onRecovered(session.get()));
    }
  }

  private void open(long sentNanos) {
    MetadataView view = metadata.local();
    Optional<String> obstacle = line.flatMap(own -> own.obstacle(view));
    if (obstacle.isPresent()) {
      if (!obstacle.equals(problem)) {
        LOG.warn("Server {} does not join: {}", identity.id(), obstacle.get());
      }
      problem = obstacle;
      return;
    }
    String session = UUID.randomUUID().toString();
    OpenSessionCommand command =
        new OpenSessionCommand(session, identity.id(), settings.get(Settings.SESSION_TIMEOUT_MS));
    List<Command> commands = new ArrayList<>(drain.open(view, command));
    line.ifPresent(own -> commands.addAll(own.conditions(view, metadata.status().servers())));
    opening = true;
    ask(
        () -> metadata.commit(commands),
        (result, failure) -> {
          opening = false;
          if (closed) {
            return;
          }
          if (failure == null && result.getCode() == ResultCode.OK) {
            opened(session, sentNanos);
          } else if (failure == null && result.getCode() == ResultCode.CONFLICT) {
            nextTryNanos = nanoTicker.getAsLong();
            LOG.debug("Session not opened, the metadata has changed server={}", identity.id());
          } else {
            troubled(
                failure == null ? result.getMessage() : FailureMessage.message(failure), "open");
          }
        });
  }

  private void opened(String session, long sentNanos) {
    lease.opened(session, sentNanos);
    problem = Optional.empty();
    lapsed = false;
    unanswered = 0;
    knownReport = NO_REPORT;
    historyTerm = NO_TERM;
    nextTryNanos = nanoTicker.getAsLong();
    LOG.info("Session opened server={} session={}", identity.id(), session);
    tell(listener -> listener.onSessionOpened(session));
  }

  private void renew() {
    lease.current().ifPresent(session -> renew(session, nanoTicker.getAsLong()));
  }

  private void renew(String session, long sentNanos) {
    Heartbeat next = heartbeats.next(session, knownReport);
    clock.addTo(next);
    byte[] heartbeat = LeaderMessages.write(next);
    unanswered++;
    ask(
        () -> metadata.askLeaderPatiently(LeaderMessages.HEARTBEAT, heartbeat),
        (answer, failure) -> {
          unanswered = Math.max(0, unanswered - 1);
          if (failure != null) {
            troubled(FailureMessage.message(failure), "renew");
            return;
          }
          HeartbeatReply reply = LeaderMessages.read(answer, new HeartbeatReply());
          if (reply.isSessionOpen()) {
            lease.renewed(session, sentNanos);
            problem = Optional.empty();
            if (reply.isSetTimeZone()) {
              zone.received(reply.getTimeZone());
            }
            noticeLapse();
            if (nanoTicker.getAsLong() - sentNanos < HeartbeatPace.timeoutNanos(settings)) {
              // The time in a later answer is out of date.
              clock.received(reply);
            }
            knownReport = reply.isSetReport() ? reply.getReport() : NO_REPORT;
            if (knownReport == NO_REPORT || lapsed) {
              // Send the next heartbeat at once: the leader has no report, or its answer was late.
              nextTryNanos = nanoTicker.getAsLong();
            }
            sendHistory();
          } else {
            lost(session, "the leader answered that it is not open");
          }
        });
  }

  /** Once for each leader that has a report of this server. A failure only shortens a chart. */
  private void sendHistory() {
    long term = knownReport == NO_REPORT ? NO_TERM : metadata.status().term();
    if (term != NO_TERM && term != historyTerm) {
      heartbeats
          .history()
          .map(LeaderMessages::write)
          .ifPresent(
              own -> SafeCall.start(() -> metadata.askLeader(LeaderMessages.CPU_HISTORY, own)));
    }
    historyTerm = term;
  }

  private void troubled(String why, String what) {
    String now = "cannot " + what + " the session: " + why;
    if (!problem.isPresent()) {
      LOG.warn("Server {} {}; retrying", identity.id(), now);
    }
    problem = Optional.of(now);
  }

  private void lost(String session, String reason) {
    if (!lease.expired(session) || closed) {
      return;
    }
    LOG.warn("Session lost session={} server={} reason={}", session, identity.id(), reason);
    problem = Optional.of(ENDED + reason);
    mourning = true;
    tell(
        listener -> listener.onSessionLost(session),
        () ->
            inLoop(
                () -> {
                  mourning = false;
                  nextTryNanos = nanoTicker.getAsLong();
                }));
  }

  private void tell(Consumer<SessionListener> event) {
    tell(event, () -> {});
  }

  /**
   * Calls the listeners in order. If one throws an exception, the others are still called.
   *
   * @param then runs after every listener has returned
   */
  private void tell(Consumer<SessionListener> event, Runnable then) {
    DaemonThreads.offer(
        events,
        () -> {
          listeners.forEach(listener -> tell(listener, event));
          then.run();
        });
  }

  private static void tell(SessionListener listener, Consumer<SessionListener> event) {
    try {
      event.accept(listener);
    } catch (RuntimeException | Error e) {
      LOG.error("Session listener failed", e);
    }
  }

  /** Sends a request and calls the handler in the loop. */
  private <T> void ask(Supplier<CompletableFuture<T>> request, BiConsumer<T, Throwable> handler) {
    SafeCall.start(request)
        .whenComplete((value, failure) -> inLoop(() -> handler.accept(value, failure)));
  }

  /** Stops the loop and ends the session, so that other servers need not wait for its timeout. */
  @Override
  public void close() {
    closed = true;
    DaemonThreads.end(loop);
    if (watch != null) {
      watch.close();
    }
    Optional<String> session = lease.current();
    lease.closed();
    session.ifPresent(this::expire);
    DaemonThreads.end(events);
  }

  private void expire(String session) {
    Command expire =
        Command.expireSession(new ExpireSessionCommand(session, "the server was stopped"));
    try {
      metadata
          .commit(List.of(expire))
          .get(settings.get(Settings.REQUEST_TIMEOUT_MS), TimeUnit.MILLISECONDS);
      LOG.info("Session closed server={} session={}", identity.id(), session);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | MetadataException e) {
      LOG.warn(
          "Cannot close the session, it ends after its timeout session={} cause={}",
          session,
          FailureMessage.message(e.getCause() == null ? e : e.getCause()));
    }
  }
}
