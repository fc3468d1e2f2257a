// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.notes.wire.ScheduleChange;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ScheduleClock;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.SessionListener;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs scheduled notes, each firing at most once in the cluster. Every server has every schedule.
 * The log has one decision for each firing.
 *
 * <p>The owner of the note runs it. The other servers wait for the decision. If there is none in
 * time, they ask the owner of the note.
 *
 * <p>The owner decides at once, but runs only a limited number of notes at a time. So the log has
 * every firing that waits for its turn.
 *
 * <p>When a server is lost, the next owner runs firings that were taken but not begun. It does not
 * start runs again that had begun: the package {@code runs} continues them.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Thread safe.
 */
public final class CronCoordinator implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(CronCoordinator.class);
  private static final long ASK_MILLIS = 5_000;

  /** A decision waits for up to two commits, and reads the note. */
  private static final int DECIDING_THREADS = 10;

  /** Longer than the election of a leader. */
  private static final long PUBLISH_MILLIS = 10_000;

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final LocalCron local;
  private final FiringClaims claims;
  private final SchedulePublisher schedules;
  private final ActiveSchedules active;
  private final UnwatchedFirings unwatched;
  private final long waitMillis;
  private final Map<String, FiringQueue> notes = new ConcurrentHashMap<>();
  private final FiringQueue.Callbacks callbacks = new QueueCallbacks();
  private final ExecutorService executor;
  private final ExecutorService runners;
  private final Task rechecks;
  private Watch watch;

  /**
   * @param waitMillis how long other servers wait for a decision before they ask the owner
   * @param mostRuns how many scheduled runs this server executes at a time
   */
  public CronCoordinator(
      Metadata metadata,
      Servers servers,
      Peers peers,
      LocalCron local,
      RetryingWriter retryingWriter,
      long waitMillis,
      int mostRuns) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.local = local;
    this.claims = new FiringClaims(metadata, servers, local, retryingWriter);
    this.schedules = new SchedulePublisher(servers.id(), local, retryingWriter, PUBLISH_MILLIS);
    this.active = new ActiveSchedules(metadata, servers, local);
    this.unwatched = new UnwatchedFirings(metadata, servers, local, claims);
    this.waitMillis = waitMillis;
    this.executor = DaemonThreads.pool("cluster-cron", DECIDING_THREADS);
    this.runners = DaemonThreads.pool("cluster-cron-run", mostRuns);
    this.rechecks = servers.reconciler().task("firing", this::recheck);
  }

  private boolean recheck(String noteId) {
    Optional.ofNullable(notes.get(noteId)).ifPresent(FiringQueue::recheck);
    return true;
  }

  /** Starts to follow the log. Call this before this server's session is opened. */
  public void start() {
    watch = metadata.watch(new Follower());
    active.start();
    servers.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String session) {
            DaemonThreads.offer(executor, CronCoordinator.this::findLeft);
          }
        });
  }

  /**
   * Call this before this server's scheduler reports the first firing of a schedule. Earlier
   * firings that no server has decided are recorded as missed. Returns at once.
   *
   * @param afterMillis the scheduler reports the firings after this time
   */
  public void onWatched(String noteId, String cron, long afterMillis) {
    unwatched.find(noteId, cron, afterMillis);
  }

  /** Handles a firing of this server's scheduler. Returns at once. */
  public void onFiring(String noteId, long scheduledMillis) {
    of(noteId).onFiring(scheduledMillis);
  }

  /**
   * Must be called before a paragraph of the note goes to an interpreter.
   *
   * @throws IOException if the paragraph belongs to a firing that another server may run
   */
  public void begins(String noteId) throws IOException {
    FiringQueue firings = noteId == null ? null : notes.get(noteId);
    if (firings != null) {
      firings.begins();
    }
  }

  /** Handles another server's request to decide a firing. Returns at once. */
  public void asked(String noteId, long scheduledMillis) {
    // The other server can be wrong about the time. It asks again until there is a decision.
    if (scheduledMillis <= servers.scheduleClock().estimate() + ScheduleClock.TOLERANCE_MILLIS) {
      of(noteId).add(scheduledMillis);
    }
  }

  /**
   * Publishes a schedule that was changed on this server, the owner of the note, and saved. Blocks
   * until the other servers can receive it, even if this server is lost.
   *
   * @param cron null if the note has no schedule any more
   * @throws IOException if that takes too long, with a message for the user
   */
  public void scheduleChanged(String noteId, String cron) throws IOException {
    schedules.publish(noteId, cron);
  }

  FiringQueue of(String noteId) {
    if (!notes.containsKey(noteId)) {
      // Otherwise removed notes would stay in memory.
      notes.entrySet().removeIf(e -> !local.present(e.getKey()) && e.getValue().idle());
    }
    return notes.computeIfAbsent(noteId, id -> new FiringQueue(id, claims, callbacks));
  }

  /** Number of notes whose firings are in memory. */
  int size() {
    return notes.size();
  }

  /** Finds firings whose server was lost while this server did not follow the log. */
  private void findLeft() {
    metadata.local().rows(Schema.FIRINGS).forEach(this::addIfLeft);
  }

  /** Adds a firing whose server was lost, or has lost the note, before the run began. */
  private void addIfLeft(Row<FiringEntry> entry) {
    FiringEntry firing = entry.value();
    if (firing.isSetRunMillis()
        && !firing.isBegun()
        && metadata.local().session(firing.getRunnerSession()).isEmpty()) {
      of(entry.id()).add(firing.getRunMillis());
    }
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    rechecks.close();
    active.close();
    unwatched.close();
    executor.shutdownNow();
    runners.shutdownNow();
  }

  private final class QueueCallbacks implements FiringQueue.Callbacks {
    @Override
    public void processSoon(FiringQueue firings) {
      DaemonThreads.offer(executor, firings::processDue);
    }

    @Override
    public void recheckLater(FiringQueue firings) {
      rechecks.wakeAfter(firings.noteId(), waitMillis);
    }

    @Override
    public void runInTurn(FiringQueue firings) {
      DaemonThreads.offer(
          runners,
          () -> {
            // Otherwise the end of this server's session leaves the firing to the next owner.
            if (!local.isStopping()) {
              firings.runTaken();
            }
          });
    }

    @Override
    public void run(String noteId, long time) {
      local.run(noteId, time);
    }

    @Override
    public void ask(String server, String noteId, long time) {
      try {
        peers.callIdempotent(server, ASK_MILLIS, RpcCall.of(client -> client.fire(noteId, time)));
      } catch (TException e) {
        // The request is repeated later, to the server that owns the note then.
        LOGGER.debug("Request to decide a firing failed server={} note={}", server, noteId, e);
      }
    }
  }

  private final class Follower implements MetadataListener {
    private volatile long proposed;

    @Override
    public void proposed(long index, long leaderMillis) {
      proposed = index;
    }

    @Override
    public void changed(RowChange change) {
      Optional<Row<FiringEntry>> after = change.after(Schema.FIRINGS);
      after.ifPresent(CronCoordinator.this::addIfLeft);
      // A snapshot does not show which firings were decided meanwhile.
      if (after.isPresent() && change.index() == proposed) {
        claims.reportMissed(
            after.get().id(), change.before(Schema.FIRINGS).map(Row::value), after.get().value());
      }
      change
          .id(Schema.FIRINGS)
          .or(() -> change.id(Schema.NOTE_CLAIMS).filter(noteId -> change.deletes()))
          .map(notes::get)
          .ifPresent(FiringQueue::changed);
    }

    @Override
    public void sessionExpired(long index, Session session, String reason) {
      for (Row<FiringEntry> entry : metadata.local().rows(Schema.FIRINGS)) {
        FiringEntry firing = entry.value();
        if (firing.isSetRunMillis()
            && !firing.isBegun()
            && session.getId().equals(firing.getRunnerSession())) {
          of(entry.id()).add(firing.getRunMillis());
        }
      }
      notes.values().forEach(FiringQueue::changed);
    }

    @Override
    public void published(long index, String topic, byte[] payload) {
      schedules.onPublished(topic, payload).ifPresent(this::forgetFormerFirings);
    }

    /** A server that was cut off has firings that the changed schedule lacks. None is missed. */
    private void forgetFormerFirings(ScheduleChange change) {
      FiringQueue firings = notes.get(change.getNoteId());
      if (firings != null) {
        // A firing that a lost server has taken must still be run or cancelled.
        Optional<Long> taken =
            metadata
                .local()
                .row(Schema.FIRINGS, change.getNoteId())
                .map(entry -> entry.value().getRunMillis());
        firings.forget(
            time -> !taken.equals(Optional.of(time)) && !local.has(change.getCron(), time));
      }
    }

    @Override
    public void skippedTo(long index) {
      DaemonThreads.offer(executor, local::scheduleAll);
    }
  }
}
