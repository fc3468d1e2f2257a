// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;
import org.apache.zeppelin.clustering.servers.wire.Load;

/**
 * The session of this server, and information about all servers of the cluster.
 *
 * <p>Start it once and close it once. Thread-safe. Methods that block say so.
 */
public final class Servers implements AutoCloseable {

  private static final int JOINS_TOGETHER = 16;
  private static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(25);

  private final Metadata metadata;
  private final ServerIdentity identity;
  private final HeartbeatSource heartbeats;
  private final ServerSession session;
  private final SessionWait waiting;
  private final ScheduleZone zone = new ScheduleZone(TimeZone.getDefault());
  private final ScheduleClock clock =
      new ScheduleClock(System::nanoTime, System::currentTimeMillis);
  private final ServerDirectory directory;
  private final OwnDrain drain;
  private final Reconciler reconciler;
  private final LongSupplier nanoTicker;
  private volatile long startNanos;
  private Watch drainWatch;
  private volatile boolean started;
  private boolean closed;

  /** Uses the system clock and the resources of this machine. */
  public Servers(Metadata metadata, ServerIdentity identity, Config settings) {
    this(metadata, identity, settings, new ResourceSampler(), new ElapsedTime());
  }

  /**
   * @param metadata must stay open longer than this object
   * @param sampler called before each heartbeat, by one thread at a time
   * @param nanoTicker monotonic nanoseconds
   */
  public Servers(
      Metadata metadata,
      ServerIdentity identity,
      Config settings,
      Supplier<Load> sampler,
      LongSupplier nanoTicker) {
    this.metadata = Objects.requireNonNull(metadata, "metadata");
    this.identity = Objects.requireNonNull(identity, "identity");
    this.heartbeats = new HeartbeatSource(identity.id(), sampler, settings, nanoTicker);
    this.nanoTicker = nanoTicker;
    this.reconciler = new Reconciler(metadata, heartbeats.operations());
    this.drain = new OwnDrain(identity);
    this.session =
        new ServerSession(
            metadata, identity, drain, settings, heartbeats, zone, clock, reconciler, nanoTicker);
    this.waiting = new SessionWait(metadata, identity.id(), session, nanoTicker);
    this.directory = new ServerDirectory(metadata, session::state, session::silentNanos);
  }

  /** Starts to open a session, and retries until it succeeds. Does not block. */
  public synchronized void start() {
    if (started || closed) {
      throw new IllegalStateException("Already started or closed");
    }
    startNanos = nanoTicker.getAsLong();
    started = true;
    session.addListener(waiting);
    session.addListener(
        new SessionListener() {
          @Override
          public void onSessionOpened(String opened) {
            operations().forget();
            reconciler.retryNow();
          }

          @Override
          public void onRecovered(String renewed) {
            operations().forget();
            reconciler.retryNow();
          }
        });
    drainWatch = metadata.watch(drain);
    drain.startFrom(drainWatch.start());
    session.start();
  }

  /** Returns this server's id: its Raft address. */
  public String id() {
    return identity.id();
  }

  /** Returns this server's session; empty while this server may not act for the cluster. */
  public Optional<String> session() {
    return session.usable();
  }

  /**
   * Returns this server's session. Blocks for up to 5 s if its lease has just ended, or if a new
   * leader is about to renew it.
   *
   * @throws MetadataUnavailableException if this server may not act for the cluster at present; the
   *     message can be shown to users and names the unreachable servers
   */
  public String requireSession() {
    return waiting.require();
  }

  /**
   * Like {@link #requireSession()}, but waits for the first session, because Zeppelin accepts
   * requests shortly before the session is open, and only 2 s for the renewal of a lease.
   *
   * @param firstWaitMillis longest time to wait
   */
  public String requireSession(long firstWaitMillis) {
    return waiting.require(firstWaitMillis);
  }

  /**
   * Asks the leader for the time for schedules. Unlike {@link #scheduleClock}, the answer is also
   * right just after a suspension of this machine. Blocks.
   *
   * @return empty if the servers have not agreed on a time
   */
  public OptionalLong confirmedTime(String ownSession) {
    long time = heartbeat(ownSession).getScheduleMillis();
    return time == 0 ? OptionalLong.empty() : OptionalLong.of(time);
  }

  private HeartbeatReply heartbeat(String ownSession) {
    byte[] heartbeat = LeaderMessages.write(heartbeats.bare(ownSession));
    byte[] reply = Blocking.await(metadata.askLeader(LeaderMessages.HEARTBEAT, heartbeat));
    return LeaderMessages.read(reply, new HeartbeatReply());
  }

  /** True before the first session, unless opening it takes unusually long. */
  public boolean isStarting() {
    return state() == ServerLease.State.NONE
        && (!started || nanoTicker.getAsLong() - startNanos < STARTING_NANOS);
  }

  /** Returns the time since the last heartbeat that a leader has answered; empty before that. */
  public OptionalLong silentNanos() {
    return session.silentNanos();
  }

  /**
   * Returns for how long a server can still have its lease although its session has ended, because
   * the leader could not connect to it. Mostly 0.
   */
  public long formerLeaseMillis() {
    return session.formerLeaseMillis();
  }

  /** Returns the state of this server's session. */
  public ServerLease.State state() {
    return session.state();
  }

  /**
   * Returns why load balancers should send no users to this server, for people; empty if they
   * should.
   *
   * @param storesNotes false until a new cluster can save notes
   */
  public Optional<String> unready(boolean storesNotes) {
    return session
        .withdrawal()
        .map(why -> "This server leaves its work to the others: " + why)
        .or(() -> Readiness.obstacle(session.state(), drain.present().isPresent(), storesNotes));
  }

  /**
   * This server keeps no session while it is {@link DiskState#withdrawn}, so others take over its
   * notes and processes.
   *
   * @param disk must not block
   */
  public void followDisk(Supplier<DiskState> disk) {
    session.follow(disk);
  }

  /**
   * This server opens no session while servers with another release line of Zeppelin have one. Call
   * this before {@link #start}.
   */
  public void requireLine(String zeppelinLine) {
    session.require(new ZeppelinLine(identity.id(), zeppelinLine));
  }

  /** Returns why there is no usable session, for people; empty if there is no problem. */
  public Optional<String> problem() {
    return session.problem();
  }

  /**
   * Returns all servers of the cluster, sorted by id. A member without a session is OFFLINE.
   * Blocks.
   *
   * @throws MetadataException if no majority or no leader answers in time
   */
  public List<ServerView> list() {
    return directory.view().servers();
  }

  /**
   * Like {@link #list}, with the metadata of the same moment. Blocks.
   *
   * @throws MetadataException if no majority or no leader answers in time
   */
  public ClusterView view() {
    return directory.view();
  }

  /**
   * Returns the state of the cluster. Without a majority, this is the last state that this server
   * has received. Blocks for up to 1.5 s, and never fails.
   */
  public ClusterStatus status() {
    return directory.status();
  }

  /**
   * Returns the last load that each server has reported to the leader. Blocks.
   *
   * @throws MetadataException if no leader answers in time
   */
  public ClusterLoads loads() {
    return directory.loads();
  }

  /** True if all servers that run report this value of the fact. Blocks; never fails. */
  public boolean allReport(String fact, String value) {
    ClusterStatus status = status();
    long same =
        status.loads().stream()
            .filter(load -> load.isSetDetails() && load.getDetails().isSetFacts())
            .filter(load -> value.equals(load.getDetails().getFacts().get(fact)))
            .count();
    return status.majority() && same > 0 && same == status.metadata().rows(Schema.SERVERS).size();
  }

  /** Takes the sources of what this server reports to the leader. */
  public HeartbeatSource heartbeats() {
    return heartbeats;
  }

  /** Counts what fails for the users of this server. Heartbeats carry the result. */
  public Operations operations() {
    return heartbeats.operations();
  }

  /** Runs the background work of this server, also before {@link #start}, until {@link #close}. */
  public Reconciler reconciler() {
    return reconciler;
  }

  /**
   * Registers a task for each other server that joins or returns.
   *
   * @param work gets the server's id; may block
   */
  public void onJoin(String name, Consumer<String> work) {
    Reconciler.Step step =
        server -> {
          if (!server.equals(id()) && metadata.local().has(Schema.SERVERS, server)) {
            work.accept(server);
          }
          return true;
        };
    reconciler.task(name, step).parallel(JOINS_TOGETHER).onNewRows(Schema.SERVERS);
  }

  /** Sends data that only people read to the leader. */
  public DetailsSource details() {
    return heartbeats.details();
  }

  /** What happens to this server's processes while it is being drained; otherwise empty. */
  public Optional<Drain> drain() {
    return drain.present();
  }

  /**
   * Adds a listener for the start and the cancellation of this server's drain. It must return
   * quickly.
   */
  public void addDrainListener(Consumer<Optional<Drain>> listener) {
    drain.addListener(Objects.requireNonNull(listener, "listener"));
  }

  /**
   * Drains a server, this one or another. It accepts no more notes and processes, and hands over
   * those that it has. Returns when this is committed, not when the server is empty. Blocks.
   *
   * @throws ServerChangeException if the server is not online, or no other server can take over its
   *     work
   * @throws MetadataException if the change cannot be committed
   */
  public void drain(String serverId, Drain processes) {
    setDrain(serverId, Optional.of(processes));
  }

  /**
   * Cancels the drain of a server, so that it accepts work again. Blocks.
   *
   * @throws ServerChangeException if the server is not online
   * @throws MetadataException if the change cannot be committed
   */
  public void undrain(String serverId) {
    setDrain(serverId, Optional.empty());
  }

  /**
   * Sets the drain in the metadata. The server reads this from the log and drains itself.
   *
   * @param drain empty to cancel the drain
   */
  private void setDrain(String serverId, Optional<Drain> drain) {
    metadata.update(
        Schema.SERVERS,
        Blocking.await(metadata.row(Schema.SERVERS, serverId)),
        entry -> {
          if (entry.isEmpty()) {
            throw new ServerChangeException(
                "Server "
                    + serverId
                    + " is not online. GET /api/cluster/servers lists the servers");
          }
          if (drain.isPresent()) {
            requireAnother(serverId);
          }
          return drainCommands(metadata.local(), entry.get(), drain);
        });
  }

  /** The entry can end with its session before its server has read it, so a copy stays. */
  static List<Command> drainCommands(
      MetadataView view, Row<ServerEntry> entry, Optional<Drain> drain) {
    ServerEntry server = Drain.put(entry.value(), drain);
    Command change = Schema.SERVERS.set(entry.id(), entry.version(), server, entry.session());
    return view.supports(Schema.DRAINS)
        ? List.of(change, Schema.DRAINS.put(entry.id(), server))
        : List.of(change);
  }

  private void requireAnother(String serverId) {
    boolean another =
        Blocking.await(metadata.rows(Schema.SERVERS)).stream()
            .map(Row::value)
            .filter(server -> server.getState() == ServerState.ONLINE)
            .anyMatch(server -> !server.getId().equals(serverId));
    if (!another) {
      throw new ServerChangeException(
          "Server "
              + serverId
              + " cannot be drained: no other server is ONLINE to take over its work");
    }
  }

  /** The time by which notes are scheduled. */
  public ScheduleClock scheduleClock() {
    return clock;
  }

  /** The time zone in which notes are scheduled. */
  public ScheduleZone scheduleZone() {
    return zone;
  }

  /** Adds a listener. It receives only later events, so add it before {@link #start}. */
  public void addListener(SessionListener listener) {
    session.addListener(Objects.requireNonNull(listener, "listener"));
  }

  /**
   * Ends the session, so that other servers need not wait for its timeout, and stops all threads.
   * First stop everything that acts under the session. Listeners are not called. Blocks.
   */
  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      reconciler.close();
      if (drainWatch != null) {
        drainWatch.close();
      }
      session.close();
    }
  }
}
