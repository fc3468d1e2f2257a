// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.RestartNeededException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.Parts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the map on this server with Apache Ratis. Creates and closes the parts of this
 * package, and runs one Raft server in this JVM, in a group with the other servers.
 *
 * <p>Call {@link #start} once and {@link #close} at the end. After that, the object cannot be
 * started again.
 */
public final class MetadataServer implements AutoCloseable {

  /** Tests shorten the election timeout until the first leader; 0 keeps the usual one. */
  public static final Setting<Integer> FIRST_ELECTION_MS = Setting.fixed(0);

  private static final Logger LOG = LoggerFactory.getLogger(MetadataServer.class);

  private static final int CALLBACK_THREADS = 4;
  private static final long STEP_DOWN_MILLIS = 2_000;
  private static final long IDENTIFY_MILLIS = 250;

  /** Several commits under load. A reader that needs the commit index earlier requests it. */
  private static final long COMMITS_MILLIS = 5;

  private enum Life {
    NEW,
    STARTED,
    CLOSED
  }

  private final Config settings;
  private final RaftNode node;
  private final CurrentMembers membership;
  private final RaftChannels channels;
  private final CertificateAdmission admission;
  private final PeerStatusClient statusClient;
  private final MembershipMonitor membershipMonitor;
  private final MemberChanges changes;
  private final Reachability reachability;
  private final Invitations invitations;
  private final ExecutorService callbacks =
      DaemonThreads.pool("metadata-callback", CALLBACK_THREADS);
  private final ExecutorService answering = DaemonThreads.pool("metadata-answer", CALLBACK_THREADS);
  private final ScheduledExecutorService clock = DaemonThreads.scheduler("metadata-clock");
  private final AppliedState appliedState = new AppliedState(callbacks);
  private final RaftClientRpc rpc;
  private final PeerClient peers;
  private final LeaderRouter router;
  private final Writes writes;
  private final Reads reads;
  private final RaftMetadata metadata;
  private final LeaderReplacement replacement;
  private final CommitBroadcaster news;
  private final DiskDecision disks;
  private final DiskWatch diskWatch;
  private final RestartableRaft raft;
  private final RaftRestarts restarts;

  /** A restart blocks for seconds, and must not depend on the log. */
  private final ScheduledExecutorService restarter = DaemonThreads.scheduler("metadata-restart");

  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final Parts parts = new Parts();
  private volatile Life life = Life.NEW;
  private volatile LeaderRole role;
  private volatile LeaderAnswers answers;

  /** The last other server that has answered a poll as the leader; null if none has. */
  private volatile RaftPeerId polledLeader;

  /**
   * Opens no files or connections before the start.
   *
   * @param tls keys and certificates; empty for unencrypted connections. Not closed by this object
   */
  public MetadataServer(Config settings, Optional<ClusterTls> tls) {
    this.settings = settings;
    channels = new RaftChannels(settings, tls);
    node = new RaftNode(settings);
    disks = new DiskDecision(settings.get(Settings.SERVER), settings.get(Settings.DISK_TIMEOUT_MS));
    raft =
        new RestartableRaft(
            settings,
            node,
            channels,
            () -> disks.own().level() == DiskState.Level.OK,
            this::isDispensable,
            this::restartNode,
            this::fail);
    restarts = new RaftRestarts(raft);
    membership = new CurrentMembers(settings, node::configuration);
    admission = new CertificateAdmission(membership);
    RaftGroupId group = RaftOptions.groupId(settings.get(Settings.NAME));
    statusClient =
        new PeerStatusClient(group, channels.client(membership.members()), node.identity());
    // On another thread: the caller can be one that polls servers, and close() waits for those.
    membershipMonitor =
        new MembershipMonitor(
            settings, membership, node::term, this::identity, () -> callbacks.execute(node::close));
    reachability =
        new Reachability(
            settings.get(Settings.SERVER),
            membership::others,
            () -> membership.members().voters(),
            statusClient,
            this::received,
            node::connectAgain);
    Unavailability unavailability =
        new Unavailability(
            settings, membership, membershipMonitor, reachability, statusClient, restarts::isDown);
    rpc = channels.client(membership.members());
    peers = new PeerClient(settings, membership, node::submit, rpc, this::identity);
    router =
        new LeaderRouter(
            settings,
            membership,
            peers,
            () -> withdrawn() ? polledLeader : node.leader(),
            unavailability,
            System::nanoTime,
            callbacks,
            clock);
    writes = new Writes(settings, router, clock);
    reads = new Reads(settings, node, membership, router, peers, appliedState, clock);
    metadata =
        new RaftMetadata(
            settings.get(Settings.SERVER),
            this::status,
            unavailability,
            appliedState,
            writes,
            reads,
            () -> Optional.ofNullable(answers).filter(LeaderAnswers::leads));
    changes =
        new MemberChanges(
            settings,
            channels,
            membership,
            node,
            server -> status().works(server),
            statusClient,
            () -> Blocking.await(metadata().commit(List.of())));
    invitations =
        new Invitations(
            node.directory(), statusClient, changes, settings.get(Fixed.ATTEMPT_TIMEOUT_MS));
    news =
        new CommitBroadcaster(
            clock,
            () -> node.leadingTerm() != LeaderRole.NOT_LEADING,
            membership::others,
            server -> node.appenders().tellIfItHas(server, node.committed()),
            COMMITS_MILLIS);
    replacement =
        new LeaderReplacement(settings, node, membership, peers, reachability, this::withdrawn);
    diskWatch =
        new DiskWatch(
            disks,
            membership::members,
            reachability::missing,
            () -> disks.working(membership.members()).stream().findFirst().ifPresent(node::resign),
            metadata::operations);

    parts.onClose(answering::shutdown);
    parts.onClose(callbacks::shutdown);
    // Ratis would wait 3 s for the answer to the pending request of LeaderWatch.
    parts.onClose(() -> DaemonThreads.start("metadata-disconnect", this::closeConnections));
    parts.onClose(router::close);
    parts.onClose(peers::close);
    parts.onClose(writes::close);
    parts.onClose(clock::shutdownNow);
    parts.onClose(appliedState::close);
    parts.onClose(node::close);
    parts.onClose(raft::close);
    parts.onClose(this::endRestarts);
    parts.onClose(replacement::close);
    parts.onClose(reachability::close);
    parts.onClose(invitations::close);
    parts.onClose(diskWatch::close);
  }

  /**
   * The format of the metadata in a storage directory; empty if no server has run there.
   *
   * @throws MetadataException if the directory cannot be read
   */
  public static OptionalInt storedFormat(Path directory) {
    return StorageDirectory.storedFormat(directory);
  }

  /**
   * The id of {@link Settings#SERVER}, in the spelling of its data: see {@link ServerIds#spelled}.
   */
  public static String ownId(Config settings) {
    return directory(settings).ownId(settings.get(Settings.SERVER));
  }

  /**
   * @throws MetadataException if the stored data are those of another server, cluster or release
   */
  public static void checkStored(Config settings) throws IOException {
    if (storedFormat(settings.get(Settings.DIR)).isPresent()) {
      directory(settings).checkIdentity();
    }
  }

  /**
   * The cluster to which the stored data belong. The server may be running.
   *
   * @throws MetadataException if its file cannot be read
   */
  public static ClusterIdentity storedIdentity(Config settings) {
    return new OwnIdentity(directory(settings), () -> true).get();
  }

  private static StorageDirectory directory(Config settings) {
    return new StorageDirectory(
        settings, RaftOptions.groupId(settings.get(Settings.NAME)), new DurableFiles());
  }

  /**
   * Starts the Raft server. Returns when it runs, which can be before there is a leader and before
   * this server is a member: see {@link #awaitMember}. After a failure, only {@link #close} can be
   * called.
   *
   * <p>A server without metadata first waits for the others, without a timeout: see {@link
   * ClusterFormation}. An interrupt ends the wait.
   *
   * @param duties what this server does while it leads
   * @throws MetadataException if the server cannot start; the message says why and what to do
   */
  public void start(LeaderDuties duties) {

    start(duties, LOG::warn);
  }

  /**
   * @param told gets messages for people while this server waits for the others
   */
  synchronized void start(LeaderDuties duties, Consumer<String> told) {
    if (life != Life.NEW) {
      throw new IllegalStateException("The metadata is " + life + " and cannot start");
    }
    life = Life.STARTED;
    raft.awaitRoom(told);
    boolean former = node.former();
    LOG.info("Metadata starts identity={}", identity());
    List<PeerStatus> others = askOthers(former, told);
    requireSpelling(others);
    boolean join = membershipMonitor.joins(former, others);
    if (!former) {
      List<PeerStatus> first = new ArrayList<>(others);
      first.removeIf(other -> !settings.get(Settings.ADDR).contains(other.by()));
      node.identity().begin(StartupDecision.identity(join, first));
    }
    role = new LeaderRole(duties, node::leadingTerm);
    parts.onClose(role::close);
    answers = new LeaderAnswers(answering, role, reads, appliedState);
    startNode(join);
    DaemonThreads.repeat(restarter, this::supervise, 1, 1, TimeUnit.SECONDS);
    role.start();
    reachability.start();
    invitations.start();
    LOG.info(
        "Metadata started server={} members={}",
        settings.get(Settings.SERVER),
        membership.members());
  }

  private void startNode(boolean join) {
    node.start(
        new ReplicatedMachine(
            settings.get(Format.ACCEPTED),
            appliedState,
            new SnapshotStore(settings.get(Format.ACCEPTED)),
            answers,
            membership::members,
            node::term,
            System::currentTimeMillis,
            new Hearing()),
        join,
        channels.serving(
            admission::admits,
            new IdentityGuard(
                node.identity(), membership, RaftOptions.groupId(settings.get(Settings.NAME))),
            new VoteGuard(node::logIsEmpty, node::lastVote, node::flushVote),
            new DiskGuard(this::disk)),
        this::withdrawn);
  }

  private boolean isDispensable() {
    Membership members = membership.members();
    return disks.working(members).size() >= members.majority();
  }

  private void supervise() {
    if (problem().isEmpty()) {
      restarts.run();
      node.scrub(metadata.local().version(Schema.PURGE));
    } else {
      raft.close();
    }
  }

  /** With the lock, so that no Raft server starts after {@link #close}. */
  private synchronized void restartNode() {
    if (life == Life.STARTED) {
      startNode(false);
    }
  }

  private void fail(String why) {
    if (life == Life.STARTED && problem().isEmpty()) {
      // First, because the next step needs memory and a thread.
      failure.complete(why);
      membershipMonitor.leave(why);
    }
  }

  /**
   * Calls back once, with the reason, if this server can take part again only in a new JVM. Its
   * removal from the cluster is no failure.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback ends the JVM.
  public void onFailure(Consumer<String> exit) {
    failure.thenAccept(exit);
  }

  /** All parts of this server already have its id, so only a new start can change it. */
  private void requireSpelling(List<PeerStatus> others) {
    String self = settings.get(Settings.SERVER);
    List<String> spellings =
        others.stream()
            .filter(other -> other.belongs() && other.hasLog())
            .flatMap(other -> other.members().all().stream())
            .filter(member -> ServerIds.same(member, self))
            .collect(Collectors.toList());
    if (!spellings.isEmpty() && !spellings.contains(self)) {
      directory(settings).respell(spellings.get(0));
      throw new RestartNeededException(
          "The cluster has this server as "
              + spellings.get(0)
              + ", not as "
              + self
              + ". This spelling is now stored: start the server again, with the same settings.");
    }
  }

  private List<PeerStatus> askOthers(boolean former, Consumer<String> told) {
    if (former) {
      return statusClient.askPatiently(known(), settings.get(Fixed.ATTEMPT_TIMEOUT_MS));
    }
    try (ClusterFormation formation = new ClusterFormation(settings, channels)) {
      return formation.await(statusClient, this::known, told);
    }
  }

  /** The other servers that can lead the cluster, or have its only log. */
  private List<String> known() {
    Set<String> known = new TreeSet<>(membership.others());
    known.addAll(MembersFile.listed(settings));
    known.remove(settings.get(Settings.SERVER));
    return List.copyOf(known);
  }

  /**
   * Waits without a timeout until this server is a member of the cluster.
   *
   * @param told gets a message for people at once and every minute while the server waits
   */
  public void awaitMember(Consumer<String> told) throws InterruptedException {
    membershipMonitor.await(told);
  }

  /**
   * Lets the cluster commit its identity if it has none. Returns at once. Call this once, when this
   * server is a member.
   */
  public void identify() {
    DaemonThreads.repeatUntil(
        clock,
        () -> {
          node.identity().complete(metadata());
          return identity().isComplete();
        },
        IDENTIFY_MILLIS);
  }

  /** Of the cluster to which this server's data belong. Can be called before the start. */
  public ClusterIdentity identity() {
    return node.identity().get();
  }

  /** Whether calls of a server with this identity are accepted. */
  public boolean accepts(ClusterIdentity caller) {
    return node.identity().accepts(caller);
  }

  /**
   * Starts to check the disks of this server. Call this once, after the start.
   *
   * @param notes the directory of own storage, which need not exist yet
   */
  public void watchDisks(Path notes, DurableFiles files) {
    diskWatch.start(Map.of(DiskState.METADATA, node.directory(), DiskState.NOTES, notes), files);
  }

  /** The state of this server's slowest disk. */
  public DiskState disk() {
    return restarts.isDown() && problem().isEmpty()
        ? DiskState.unwritable(node.directory().toString())
        : disks.own();
  }

  /** Whether this server's disk with this {@link DiskState#content} hangs. */
  public boolean diskHangs(String content) {
    return disks.hangs(content);
  }

  private boolean withdrawn() {
    return disk().withdrawn();
  }

  private void received(PeerStatus status) {
    disks.reported(status.by(), status.disk());
    if (status.leads()) {
      polledLeader = RaftOptions.peerId(status.by());
      if (withdrawn()) {
        router.moved();
      }
    }
    if (status.identity().isComplete()
        && identity().equals(ClusterIdentity.NEW)
        && membership.belongs()) {
      // The leader can be a member that was added after this server had stopped.
      node.identity().follows(status.identity());
    }
    replacement.answered(status.by());
    admission.received(status);
    membershipMonitor.received(status);
  }

  /** The replicated map. Works until this server is closed. */
  public RaftMetadata metadata() {
    return metadata;
  }

  /** Whether calls with this certificate are accepted, because it is that of a member. */
  public boolean admits(X509Certificate peer) {
    return admission.admits(peer);
  }

  /** Why this server is no longer a member; empty while it is one, or waits to be added. */
  public Optional<String> problem() {
    return membershipMonitor.gone();
  }

  /** Reads and changes the members of the cluster. */
  public Members members() {
    return changes;
  }

  /**
   * Transfers leadership to another server if this one leads. For use before {@link #close}; waits
   * a moment for the new leader.
   */
  public void stepDown() {
    if (status().leading() && !withdrawn()) {
      changes.stepDown(STEP_DOWN_MILLIS);
    }
  }

  private MetadataStatus status() {
    LeaderRole current = role;
    boolean leading = current != null && current.started();
    List<String> missing = reachability.missing();
    Map<String, DiskState> troubled = disks.troubled();
    missing.forEach(
        server -> statusClient.unwritable(server).ifPresent(disk -> troubled.put(server, disk)));
    DiskState own = disk();
    if (own.unwritable()) {
      troubled.put(settings.get(Settings.SERVER), own);
    }
    return new MetadataStatus(
            Optional.ofNullable(node.leader()).map(membership::name),
            node.term(),
            leading,
            membership.members(),
            missing,
            missing.stream()
                .filter(server -> statusClient.conflict(server).isPresent())
                .collect(Collectors.toList()),
            troubled)
        .withReturned(reachability.returned())
        .withSilences(reachability.silences());
  }

  /** Called on threads of Ratis, which must not block. */
  private final class Hearing implements ReplicatedMachine.Notices {
    @Override
    public void leadershipMayHaveMoved() {
      role.notice();
      replacement.moved();
      router.moved();
    }

    @Override
    public void leaderRecognized() {
      node.flushVote();
      leadershipMayHaveMoved();
    }

    @Override
    public void applied() {
      news.committed();
    }

    @Override
    public void applied(ApplyResult entry) {
      if (node.leadingTerm() != LeaderRole.NOT_LEADING) {
        SaveEntry.owners(entry.changes(), entry.state())
            .ifPresentOrElse(news::saved, news::committed);
      }
    }

    @Override
    public void agreed(Format format) {
      try {
        node.markFormat(format);
      } catch (MetadataException e) {
        // The entry is not at fault. Ratis closes its server, and the next one applies it again.
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void notWritten(Throwable cause) {
      restarts.failed(cause);
    }

    @Override
    public void stopped(MetadataException reason) {
      fail(reason.getMessage());
    }
  }

  private void endRestarts() {
    // An interrupt would close the file that a check writes.
    restarter.shutdown();
    DaemonThreads.await(restarter);
  }

  private void closeConnections() {
    try {
      rpc.close();
    } catch (IOException e) {
      LOG.debug("Connections to other servers not closed", e);
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      if (life == Life.CLOSED) {
        return;
      }
      life = Life.CLOSED;
    }
    parts.close();
    LOG.info("Metadata closed server={}", settings.get(Settings.SERVER));
  }
}
