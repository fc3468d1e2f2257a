// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.RaiseFormatCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.HeartbeatReply;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the leader does for the servers: it receives their heartbeats, keeps their loads, and ends
 * the sessions of lost servers. A heartbeat changes only memory. The log gets an entry when a
 * session ends.
 *
 * <p>Create this object before the metadata, which takes it as its {@link LeaderDuties}. Start it
 * together with the metadata, and close it before the metadata.
 */
public final class LeaderSessions implements LeaderDuties, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderSessions.class);
  private static final int LOOKS_PER_HEARTBEAT = 4;
  private static final int PROBE_THREADS = 4;

  /** If a heartbeat is only late by more than this, a probe costs one connection. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Config settings;
  private final Probe probe;
  private final LongSupplier nanoTicker;
  private final LongSupplier wallMillis;
  private final ScheduledExecutorService looks =
      DaemonThreads.scheduler("zeppelin-cluster-sessions");
  private final ThreadPoolExecutor probes =
      DaemonThreads.pool("zeppelin-cluster-probe", PROBE_THREADS);

  // Guarded by this.
  private final SessionTable table;
  private final LoadBoard board = new LoadBoard();
  private final Set<String> committing = new HashSet<>();
  private final Set<String> probing = new HashSet<>();

  private ClockAgreement clocks = new ClockAgreement();
  private ZoneAgreement zones;
  private FormatOffers offers = new FormatOffers();
  private Supplier<OptionalLong> ownSilence = OptionalLong::empty;
  private Metadata metadata;
  private boolean leading;
  private long term;
  private boolean raising;

  public LeaderSessions(Config settings, Probe probe) {
    this(settings, probe, System::nanoTime, System::currentTimeMillis);
  }

  /**
   * @param nanoTicker monotonic nanoseconds
   * @param wallMillis wall clock, only shown to people
   */
  public LeaderSessions(
      Config settings, Probe probe, LongSupplier nanoTicker, LongSupplier wallMillis) {
    this.settings = Objects.requireNonNull(settings, "settings");
    this.probe = Objects.requireNonNull(probe, "probe");
    this.nanoTicker = Objects.requireNonNull(nanoTicker, "nanoTicker");
    this.wallMillis = Objects.requireNonNull(wallMillis, "wallMillis");
    this.table = new SessionTable(HeartbeatPace.timeoutNanos(settings) / 2);
  }

  /** Sets the metadata and starts to check the sessions. Call it once. */
  public synchronized void start(Metadata bound) {
    if (metadata != null) {
      throw new IllegalStateException("Already started");
    }
    metadata = Objects.requireNonNull(bound, "metadata");
    long period = Math.max(1, settings.get(Settings.HEARTBEAT_INTERVAL_MS) / LOOKS_PER_HEARTBEAT);
    DaemonThreads.repeat(looks, this::lookSafely, period, period, TimeUnit.MILLISECONDS);
  }

  /**
   * Lets a new leader count its election as silence of a lost machine.
   *
   * @param nanos see {@link Servers#silentNanos}
   */
  public synchronized void followSilence(Supplier<OptionalLong> nanos) {
    ownSilence = nanos;
  }

  @Override
  public synchronized void started(long newTerm) {
    Collection<Session> open = metadata == null ? List.of() : metadata.local().sessions();
    table.lead(open, ownSilence.get().orElse(0), nanoTicker.getAsLong());
    board.clear();
    clocks = new ClockAgreement();
    zones = new ZoneAgreement(TimeZone.getDefault().getID());
    offers = new FormatOffers();
    committing.clear();
    term = newTerm;
    leading = true;
    LOG.info("This server is the leader term={}", newTerm);
  }

  @Override
  public synchronized void stopped() {
    if (leading) {
      leading = false;
      board.clear();
      LOG.info("This server is no longer the leader term={}", term);
    }
  }

  @Override
  public byte[] answer(String topic, byte[] payload) {
    switch (topic) {
      case LeaderMessages.HEARTBEAT:
        return LeaderMessages.write(heard(LeaderMessages.read(payload, new Heartbeat())));
      case LeaderMessages.LOADS:
        return LeaderMessages.write(loads(LoadBoard::all));
      case LeaderMessages.LOAD_COUNTS:
        return LeaderMessages.write(loads(LoadBoard::counts));
      case LeaderMessages.CPU_HISTORY:
        putHistory(LeaderMessages.read(payload, new ServerLoad()));
        return new byte[0];
      case LeaderMessages.FORMAT_OFFER:
        return offered(payload);
      default:
        throw new MetadataException("The leader does not support the request '" + topic + "'");
    }
  }

  private synchronized ClusterLoads loads(Function<LoadBoard, List<ServerLoad>> kind) {
    List<ServerLoad> loads = kind.apply(board);
    loads.forEach(load -> load.setClockAheadMillis(clocks.aheadMillis(load.getServer())));
    return new ClusterLoads(leadingMetadata().serverId(), loads);
  }

  private synchronized void putHistory(ServerLoad own) {
    board.putHistory(own);
  }

  private synchronized byte[] offered(byte[] offer) {
    Metadata leader = leadingMetadata();
    return offers.answer(offer, leader.local().format(), leader.status().members().all());
  }

  private synchronized HeartbeatReply heard(Heartbeat heartbeat) {
    MetadataView view = leadingMetadata().local();
    Membership members = metadata.status().members();
    if (!members.contains(heartbeat.getServer())) {
      throw new MetadataException(
          "Server " + heartbeat.getServer() + " is no member of the cluster: it was removed");
    }
    view.format().require(heartbeat.getFormat());
    Optional<Session> session = view.session(heartbeat.getSession());
    if (!session.isPresent() || !session.get().getOwner().equals(heartbeat.getServer())) {
      return new HeartbeatReply(false);
    }
    long now = nanoTicker.getAsLong();
    if (table.heard(heartbeat.getSession(), now) == SessionTable.Heard.UNKNOWN) {
      table.observe(view.sessions(), now);
    }
    if (table.heard(heartbeat.getSession(), now) == SessionTable.Heard.ENDING) {
      throw new MetadataException(
          "The session of server " + heartbeat.getServer() + " is being ended");
    }
    table.supports(heartbeat.getSession(), heartbeat.getFormat());
    String zone = zones.zone(view, () -> board.agree(members.all(), OwnFacts.TIME_ZONE));
    HeartbeatReply reply = new HeartbeatReply(true).setTimeZone(zone);
    long tickMillis = TimeUnit.NANOSECONDS.toMillis(now);
    clocks.put(heartbeat, tickMillis);
    reply.setScheduleMillis(clocks.time(members.voters().size(), tickMillis).orElse(0));
    return board.put(heartbeat, wallMillis.getAsLong())
        ? reply.setReport(heartbeat.getReport())
        : reply;
  }

  private Metadata leadingMetadata() {
    if (metadata == null || !leading) {
      throw new MetadataException("This server is not the leader, or not ready yet");
    }
    return metadata;
  }

  private void lookSafely() {
    try {
      look();
    } catch (RuntimeException e) {
      LOG.warn("Cannot check the sessions of the servers; retrying", e);
    }
  }

  /** Checks all sessions: ends those that are due, and probes servers that are silent. */
  synchronized void look() {
    if (!leading) {
      return;
    }
    MetadataView view = metadata.local();
    long now = nanoTicker.getAsLong();
    table.observe(view.sessions(), now);
    long interval = HeartbeatPace.intervalNanos(settings, view.sessions().size());
    table.expectHeartbeats(interval);
    Map<String, String> due = table.due(now);
    board.retain(table.owners());
    clocks.retain(table.owners());
    committing.retainAll(due.keySet());
    due.forEach((session, reason) -> end(view, session, reason));
    table.doubtful(interval + LATE_NANOS, now).forEach(session -> probe(view, session));
    if (!raising && view.format().number() < settings.get(Format.ACCEPTED)) {
      raiseFormat(view);
    }
  }

  /** Raises the format if all members support a higher one. */
  private void raiseFormat(MetadataView view) {
    Collection<String> members = metadata.status().members().all();
    int highest = FormatAgreement.highest(members, view.sessions(), table.formats());
    if (highest <= view.format().number() || !StorageChange.permits(view, members, highest)) {
      return;
    }
    raising = true;
    String release =
        view.value(Schema.SERVERS, metadata.serverId()).map(ServerEntry::getRelease).orElse("");
    LOG.info("Raise the format of the metadata format={} release={}", highest, release);
    metadata
        .commit(List.of(Command.raiseFormat(new RaiseFormatCommand(highest, release))))
        .whenComplete(
            (result, failure) -> {
              if (failure != null) {
                LOG.warn("Cannot raise the format yet: {}", FailureMessage.message(failure));
              }
              synchronized (this) {
                raising = false;
              }
            });
  }

  private void end(MetadataView view, String session, String reason) {
    if (!committing.add(session)) {
      return;
    }
    String owner = view.session(session).map(Session::getOwner).orElse("unknown");
    LOG.warn("Ending session server={} reason={}", owner, reason);
    Command expire = Command.expireSession(new ExpireSessionCommand(session, reason).setTerm(term));
    metadata
        .commit(List.of(expire))
        .whenComplete((result, failure) -> ended(session, owner, result, failure));
  }

  private synchronized void ended(String session, String owner, Result result, Throwable failure) {
    if (failure == null && result.getCode() != ResultCode.REFUSED) {
      return;
    }
    String why = failure == null ? result.getMessage() : FailureMessage.message(failure);
    LOG.warn("Cannot commit the end of a session yet server={} cause={}", owner, why);
    committing.remove(session);
  }

  private void probe(MetadataView view, Session session) {
    String owner = session.getOwner();
    Optional<ServerEntry> server = view.value(Schema.SERVERS, owner);
    if (owner.equals(metadata.serverId()) || !server.isPresent() || !probing.add(session.getId())) {
      return;
    }
    probes.execute(() -> probe(session.getId(), server.get()));
  }

  private void probe(String session, ServerEntry server) {
    long triedNanos = nanoTicker.getAsLong();
    Probe.Outcome outcome = Probe.Outcome.SILENT;
    try {
      outcome = probe.probe(server.getHost(), server.getServicePort());
    } finally {
      probed(session, triedNanos, outcome);
    }
  }

  private synchronized void probed(String session, long triedNanos, Probe.Outcome outcome) {
    probing.remove(session);
    table.probed(session, triedNanos, outcome);
    if (leading && outcome == Probe.Outcome.REFUSED) {
      looks.execute(this::lookSafely);
    }
  }

  /**
   * Stops the threads. The metadata may still send requests; they fail, as on a server that is not
   * the leader.
   */
  @Override
  public void close() {
    stopped();
    DaemonThreads.end(looks);
    DaemonThreads.end(probes);
  }
}
