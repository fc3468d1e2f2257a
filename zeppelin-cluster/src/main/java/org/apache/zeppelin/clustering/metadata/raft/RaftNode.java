// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.LifeCycle;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the Raft server of this JVM. If the start fails, the message says what to do.
 */
final class RaftNode {

  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
  private static final long CLOSE_MILLIS = 10_000;
  private static final long TERM_WRITE_MILLIS = 5_000;
  private static final long PAUSE_MILLIS = 10;

  /** Checks in a row with entries that wait for a working disk. */
  private static final int STALLED_CHECKS = 15;

  private final Config settings;
  private final RaftGroupId group;
  private final StorageDirectory home;
  private final StartProblems problems;
  private final OwnIdentity identity;
  private final Appenders appenders = new Appenders();
  private final ThreadGroup threads;
  private volatile RaftServer server;
  private volatile DivisionInfo info;
  private volatile Supplier<RaftConfiguration> configuration;
  private volatile RaftLog log;
  private volatile LogScrub scrub;
  private volatile Throwable threadFailure;
  private long lastStored;
  private int stalledChecks;

  RaftNode(Config settings) {
    threads =
        new ThreadGroup("metadata-raft") {
          @Override
          public void uncaughtException(Thread thread, Throwable failure) {
            // Pools replace their threads. Nothing replaces those for elections and commits.
            if (thread instanceof Daemon && failure instanceof Error) {
              threadFailure = failure;
            }
            super.uncaughtException(thread, failure);
          }
        };
    this.settings = settings;
    group = RaftOptions.groupId(settings.get(Settings.NAME));
    home = new StorageDirectory(settings, group, new DurableFiles());
    problems = new StartProblems(settings, home);
    identity = new OwnIdentity(home, () -> log == null ? home.hasLog() : !logIsEmpty());
  }

  OwnIdentity identity() {
    return identity;
  }

  /** The directory with the log and the files that belong to it. */
  Path directory() {
    return home.raftDir();
  }

  /**
   * Whether this server has run before, according to its storage directory.
   *
   * @throws MetadataException if the server must not start from this directory
   */
  boolean former() {
    return home.startupOption() == RaftStorage.StartupOption.RECOVER;
  }

  /**
   * @param join true to wait for the leader of an existing cluster, false to form a new one; the
   *     members in an existing log take precedence
   * @param connections parameters of Ratis's gRPC
   * @param withdrawn true while this server must not lead
   * @throws MetadataException if the server cannot start; the message says why and what to do
   */
  void start(
      StateMachine machine, boolean join, Parameters connections, BooleanSupplier withdrawn) {
    problems.checkPort();
    if (join) {
      home.markJoining();
    }
    RaftProperties properties = RaftOptions.properties(settings, home.raftDir().toFile());
    AppendersRpc.use(properties, connections, appenders, identity, withdrawn);
    threadFailure = null;
    stalledChecks = 0;
    try {
      home.files().repair();
      if (home.isFormatted()) {
        home.files().flushVote();
      }
      server =
          RaftServer.newBuilder()
              .setServerId(RaftOptions.peerId(settings.get(Settings.SERVER)))
              .setGroup(RaftOptions.group(settings.get(Settings.NAME), beginning()))
              .setOption(home.startupOption())
              .setProperties(properties)
              .setParameters(connections)
              .setStateMachine(machine)
              .setThreadGroup(threads)
              .build();
      server.start();
      RaftServer.Division division = server.getDivision(group);
      ListenerTimer.end(division);
      configuration = division::getRaftConf;
      log = division.getRaftLog();
      scrub = new LogScrub(new RatisStore(division));
      info = division.getInfo();
      flushVote();
      home.markUsed();
    } catch (IOException | RuntimeException e) {
      try {
        close();
      } catch (RuntimeException notClosed) {
        e.addSuppressed(notClosed);
      }
      throw problems.explain(e);
    }
  }

  /**
   * Finds the failures that Ratis does not report. One thread calls this every second.
   *
   * @param diskAnswers false while a slow disk explains a log that stands still
   */
  void check(boolean diskAnswers) throws IOException {
    if (!info.isAlive() || threadFailure != null) {
      throw new IllegalStateException("The Raft server has ended", threadFailure);
    }
    flushVote();
    home.files().keepMembers(appliedMembers());
    // An Error ends the thread that writes the log, without any message.
    long flushed = stored();
    boolean stalled = diskAnswers && flushed == lastStored && flushed < log.getNextIndex() - 1;
    lastStored = flushed;
    stalledChecks = stalled ? stalledChecks + 1 : 0;
    if (stalledChecks >= STALLED_CHECKS) {
      throw new IllegalStateException("The Raft server does not write its log");
    }
  }

  /** See {@link LogScrub#tick}. Does nothing while the Raft server does not run. */
  void scrub(long purge) {
    try {
      if (info != null && info.isAlive()) {
        scrub.tick(purge);
      }
    } catch (IOException e) {
      LOG.warn("Purged text not deleted from the log, retrying", e);
    }
  }

  /** Ratis has tried to write its file before it has applied the entry. */
  private Optional<LogEntryProto> appliedMembers() {
    RaftConfiguration present = configuration.get();
    long index = present.getLogEntryIndex();
    return index >= 0 && index <= info.getLastAppliedIndex()
        ? Optional.of(LogProtoUtils.toLogEntryProto(present, null, index))
        : Optional.empty();
  }

  RaftFiles files() {
    return home.files();
  }

  private boolean hasEnded() {
    DivisionInfo current = info;
    return current != null && !current.isAlive();
  }

  /** From this call on, only a release that understands the format can start with this storage. */
  void markFormat(Format agreed) {
    home.markFormat(agreed);
  }

  /**
   * The first configuration. As its only listener, a server does nothing until a leader contacts
   * it.
   */
  private Membership beginning() {
    return home.joining()
        ? Membership.of(List.of(), List.of(settings.get(Settings.SERVER)))
        : Membership.initial(settings.get(Settings.ADDR), settings.get(Membership.VOTERS));
  }

  /** The members according to the log; null before the start. */
  RaftConfiguration configuration() {
    Supplier<RaftConfiguration> present = configuration;
    return present == null ? null : present.get();
  }

  RaftClientReply change(RaftClientRequest request) throws IOException {
    return request instanceof SetConfigurationRequest
        ? server.setConfiguration((SetConfigurationRequest) request)
        : server.transferLeadership((TransferLeadershipRequest) request);
  }

  /** Sends a request to this server, whether it leads or not. */
  CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
    try {
      return server.submitClientRequestAsync(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Null if no leader is known. */
  RaftPeerId leader() {
    DivisionInfo current = info;
    return current == null || !current.isAlive() ? null : current.getLeaderId();
  }

  /**
   * Starts an election as if the lost leader had transferred its leadership. This skips the
   * pre-vote, in which the other servers report whether they still reach the leader. Does nothing
   * if another server leads by now, or if this server's log ends before the leader's term.
   */
  void stand(RaftPeerId lostLeader) throws IOException {
    server.startLeaderElection(
        election(lostLeader, RaftOptions.peerId(settings.get(Settings.SERVER))));
  }

  /** If this server leads, lets a voter stand for election at once. Needs no disk and no lock. */
  void resign(String successor) {
    RaftPeerId self = RaftOptions.peerId(settings.get(Settings.SERVER));
    try {
      if (self.equals(leader())) {
        server.getServerRpc().startLeaderElection(election(self, RaftOptions.peerId(successor)));
      }
    } catch (IOException e) {
      LOG.info("Election not requested, it starts after the timeout server={}", successor, e);
    }
  }

  private StartLeaderElectionRequestProto election(RaftPeerId leader, RaftPeerId candidate) {
    return StartLeaderElectionRequestProto.newBuilder()
        .setServerRequest(header(leader, candidate))
        .setLeaderLastEntry(TermIndexProto.newBuilder().setTerm(term()))
        .build();
  }

  /** Sends the commit index to the other servers while this server leads. */
  Appenders appenders() {
    return appenders;
  }

  private RaftRpcRequestProto header(RaftPeerId from, RaftPeerId to) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(from.toByteString())
        .setReplyId(to.toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
        .build();
  }

  /**
   * Replaces the connection to a server that is reachable again. gRPC waits up to two minutes
   * before it reconnects, and requests for that server's vote would fail until then. May take
   * seconds.
   */
  void connectAgain(String back) {
    RaftServer current = server;
    if (current != null && !hasEnded()) {
      current
          .getServerRpc()
          .handleException(RaftOptions.peerId(back), new IOException(back + " was away"), true);
    }
  }

  /** True before the start, and until this server has a log entry or a snapshot. */
  boolean logIsEmpty() {
    if (hasEnded()) {
      return !home.hasLog();
    }
    RaftLog current = log;
    return current == null || current.getLastEntryTermIndex() == null && applied() < 0;
  }

  /** The server for which this one has voted in its current term, according to its disk. */
  RaftPeerId lastVote() {
    try {
      RaftStorage storage = server.getDivision(group).getRaftStorage();
      return storage.getMetadataFile().getMetadata().getVotedFor();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes the term and the vote of this server to disk (fsync). Ratis 3.3.0 replaces the file with
   * them, but does not flush the new name: after a power loss, the former file is there again.
   * Ratis also goes on in a term that it could not write.
   */
  void flushVote() {
    try {
      RaftServer.Division division = server.getDivision(group);
      for (long left = TERM_WRITE_MILLIS; !flushTerm(division); left -= PAUSE_MILLIS) {
        // A follower holds this lock from the change of the term until it has written the file. A
        // candidate holds a private one, so only the time shows that its write has failed.
        synchronized (division) {
          boolean mayBeWriting = division.getInfo().isCandidate() && left > 0;
          if (flushTerm(division)) {
            return;
          } else if (!mayBeWriting) {
            throw new IOException("The term was not written to " + home.logDir());
          }
        }
        Uninterruptibles.sleepUninterruptibly(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean flushTerm(RaftServer.Division division) throws IOException {
    return division.getInfo().getCurrentTerm() <= home.files().flushVote();
  }

  /** The last log index that this server has flushed to disk; negative if there is none. */
  long stored() {
    RaftLog current = log;
    return current == null ? -1 : current.getFlushIndex();
  }

  /** The last log index that this server has applied; negative if there is none. */
  long applied() {
    DivisionInfo current = info;
    return current == null ? -1 : current.getLastAppliedIndex();
  }

  /** The commit index of this server; negative if there is none. */
  long committed() {
    RaftLog current = log;
    return current == null ? -1 : current.getLastCommittedIndex();
  }

  /**
   * The latest term that this server has received; 0 before the start and before the first
   * election.
   */
  long term() {
    DivisionInfo current = info;
    return current == null ? 0 : current.getCurrentTerm();
  }

  /** The term in which this server leads and is ready, or {@link LeaderRole#NOT_LEADING}. */
  long leadingTerm() {
    DivisionInfo current = info;
    if (current == null || !current.isAlive()) {
      return LeaderRole.NOT_LEADING;
    }
    long term = current.getCurrentTerm();
    boolean leads = current.isLeader() && current.isLeaderReady();
    // Read again: the term may have ended between the calls.
    return leads && term == current.getCurrentTerm() ? term : LeaderRole.NOT_LEADING;
  }

  /**
   * Stops the server, and waits up to 10 s until the storage directory is free. Ratis closes a
   * server itself if an entry cannot be applied. A second call to Ratis then returns before the
   * first has finished.
   */
  void close() {
    RaftServer current = server;
    if (current != null) {
      try {
        current.close();
      } catch (IOException e) {
        throw new MetadataException("The Raft server was not closed: " + e.getMessage(), e);
      }
      awaitClosed();
    }
  }

  private void awaitClosed() {
    DivisionInfo current = info;
    try {
      for (long left = CLOSE_MILLIS;
          current != null && current.getLifeCycleState() != LifeCycle.State.CLOSED;
          left -= PAUSE_MILLIS) {
        if (left <= 0) {
          LOG.warn("Raft server not closed in time after={}ms", CLOSE_MILLIS);
          return;
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
