// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.StopDecision;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** Everything on which the sentences of {@link Health} depend. Immutable. */
final class HealthInput {

  final String answering;
  final List<Server> servers;
  final boolean majority;
  final Optional<Duration> silence;

  /** The slow and hanging disks, by the name of their server. */
  final Map<String, DiskState> disks;

  /** The names of the servers that were drained and stopped, or have just been started. */
  final Set<String> restarting;

  /** The names of the servers that have just been added, or have just begun to answer again. */
  final Set<String> returned;

  /**
   * @param answering name of the server that answers
   * @param servers all members
   * @param majority false if the answering server reaches no majority
   * @param silence time since the answering server last reached the leader, if it ever did
   */
  HealthInput(
      String answering, List<Server> servers, boolean majority, Optional<Duration> silence) {
    this(answering, servers, majority, silence, Map.of(), Set.of(), Set.of());
  }

  private HealthInput(
      String answering,
      List<Server> servers,
      boolean majority,
      Optional<Duration> silence,
      Map<String, DiskState> disks,
      Set<String> restarting,
      Set<String> returned) {
    this.returned = returned;
    this.disks = disks;
    this.restarting = restarting;
    this.answering = answering;
    this.servers = List.copyOf(servers);
    this.majority = majority;
    this.silence = silence;
  }

  /**
   * @param byId the slow and hanging disks
   * @param name returns the name of a server for its id
   */
  HealthInput withDisks(Map<String, DiskState> byId, UnaryOperator<String> name) {
    Map<String, DiskState> named = new TreeMap<>();
    byId.forEach((id, disk) -> named.put(name.apply(id), disk));
    return new HealthInput(answering, servers, majority, silence, named, restarting, returned);
  }

  HealthInput withRestarting(Set<String> names) {
    return new HealthInput(
        answering, servers, majority, silence, disks, Set.copyOf(names), returned);
  }

  HealthInput withReturned(Collection<String> names) {
    return new HealthInput(
        answering, servers, majority, silence, disks, restarting, Set.copyOf(names));
  }

  /** Whether a server without a session is about to open one. */
  boolean isJoining(String server) {
    return returned.contains(server) || (server.equals(answering) && restarting.contains(server));
  }

  boolean hangs(Server server) {
    return disks.getOrDefault(server.name, DiskState.WORKING).hangs();
  }

  /**
   * Creates the input from the state of the cluster.
   *
   * @param self id of the answering server
   * @param names names of the servers in sentences, by id
   * @param unreachable members that the answering server cannot reach
   * @param drainWaitMillis how long a drained server keeps what is in use
   * @param nowMillis wall clock
   */
  static HealthInput of(
      ClusterStatus status,
      String self,
      Map<String, String> names,
      Membership members,
      Set<String> unreachable,
      long drainWaitMillis,
      long nowMillis) {
    RemainingWork work = RemainingWork.of(status.metadata());
    List<ServerView> running = running(status, unreachable);
    Function<ServerView, StopDecision> stop =
        server -> StopDecision.of(server.id(), running, members, work, names::get);
    List<Server> servers =
        status.servers().stream()
            .filter(server -> members.contains(server.id()))
            .map(
                server ->
                    new Server(
                        names.get(server.id()),
                        members.votes(server.id()),
                        running.contains(server),
                        server
                            .drain()
                            .map(
                                any ->
                                    drain(
                                        server,
                                        work,
                                        stop.apply(server),
                                        status,
                                        drainWaitMillis,
                                        nowMillis)),
                        server.load().map(Load::getNotes),
                        disk(server, status)))
            .collect(Collectors.toList());
    return new HealthInput(names.get(self), servers, status.majority(), status.age());
  }

  /** Without a majority, no session ends, so that only the connections tell who is silent. */
  static List<ServerView> running(ClusterStatus status, Set<String> unreachable) {
    return status.servers().stream()
        .filter(
            server ->
                status.majority()
                    ? server.state() != ServerState.OFFLINE
                    : !unreachable.contains(server.id()))
        .collect(Collectors.toList());
  }

  private static Optional<ServerDetails> disk(ServerView server, ClusterStatus status) {
    return status.loads().stream()
        .filter(load -> load.getServer().equals(server.id()) && load.isSetDetails())
        .map(ServerLoad::getDetails)
        .filter(ServerDetails::isSetDiskFree)
        .findFirst();
  }

  private static Drain drain(
      ServerView server,
      RemainingWork work,
      StopDecision stop,
      ClusterStatus status,
      long waitMillis,
      long nowMillis) {
    long began =
        status.metadata().row(Schema.SERVERS, server.id()).map(Row::modifiedMillis).orElse(0L);
    return new Drain(
        work.notes(server.id()),
        work.processes(server.id()),
        server.machineProcesses(),
        server.runs(),
        Duration.ofMillis(began + waitMillis - nowMillis),
        ServerJson.awaited(server.id(), status.loads()),
        stop);
  }

  /** One member. Immutable. */
  static final class Server {
    final String name;
    final boolean votes;
    final boolean answers;
    final Optional<Drain> drain;
    final Optional<NoteCopies> notes;

    /** Has the size and the free space of the disk with the metadata. */
    final Optional<ServerDetails> disk;

    /**
     * @param votes false for a member that only follows the log
     * @param notes the state of the notes on the disk of the server
     */
    Server(
        String name,
        boolean votes,
        boolean answers,
        Optional<Drain> drain,
        Optional<NoteCopies> notes,
        Optional<ServerDetails> disk) {
      this.name = name;
      this.votes = votes;
      this.answers = answers;
      this.drain = drain;
      this.notes = notes;
      this.disk = disk;
    }
  }

  /** What is left on a server that is being drained. Immutable. */
  static final class Drain {
    final int notes;
    final int processes;
    final int machineProcesses;
    final int runs;
    final Duration rest;

    /** The processes that delay the drain, with the reasons. */
    final List<String> awaited;

    final StopDecision stop;

    /**
     * @param machineProcesses number of processes on its machine, whichever server manages them
     * @param runs number of paragraphs that the server runs
     * @param rest time until the server also gives away what is in use; negative after that
     */
    Drain(
        int notes,
        int processes,
        int machineProcesses,
        int runs,
        Duration rest,
        List<String> awaited,
        StopDecision stop) {
      this.stop = stop;
      this.notes = notes;
      this.processes = processes;
      this.machineProcesses = machineProcesses;
      this.runs = runs;
      this.rest = rest;
      this.awaited = awaited;
    }
  }
}
