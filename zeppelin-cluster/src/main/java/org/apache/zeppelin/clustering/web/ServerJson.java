// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.servers.RemainingWork;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.StopDecision;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;

/** A server in the answer to {@code GET /api/cluster/servers}. The fields are written as JSON. */
final class ServerJson {
  final String id;
  final String host;

  /** Of the web interface; 0 if the server has never joined. */
  final int port;

  final String state;

  /** "voter" or "listener"; null for a server that was removed from the members but still runs. */
  final String role;

  final boolean leader;

  /** ISO-8601 in UTC, by the server's own clock; null if unknown. */
  final String startTime;

  /** ISO-8601 in UTC, by the leader's clock; null if unknown. */
  final String heartbeat;

  /** Thousandths of a core. */
  final long cpuCapacity;

  final long cpuUsed;

  /** Bytes. */
  final long memoryCapacity;

  final long memoryUsed;
  final int processes;

  /** How the drain treats interpreter processes, "stay" or "restart"; null without a drain. */
  final String drain;

  /** Work that remains on the server; null if the server is not drained. */
  final Remaining left;

  /** Whether the server can be stopped now; null if it does not answer. */
  final Stop stop;

  /** The operations that keep failing on the server; null if there are none. */
  final Set<String> failing;

  /** On the disk of the server; null if unknown. */
  final Notes notes;

  /**
   * @param running the servers that answer
   */
  ServerJson(
      ServerView server,
      List<ServerView> running,
      Membership members,
      RemainingWork work,
      List<ServerLoad> loads) {
    Load load = server.load().orElseGet(() -> new Load(0, 0, 0, 0));
    this.id = server.id();
    this.host = server.host();
    this.port = server.webPort();
    this.state = server.state().name();
    this.role = members.votes(id) ? "voter" : members.contains(id) ? "listener" : null;
    this.leader = server.leader();
    this.startTime = ClusterApi.time(server.startTimeMillis());
    this.heartbeat = ClusterApi.time(server.heartbeatMillis());
    this.cpuCapacity = load.getCpuCapacity();
    this.cpuUsed = load.getCpuUsed();
    this.memoryCapacity = load.getMemoryCapacity();
    this.memoryUsed = load.getMemoryUsed();
    this.processes = server.processes();
    this.drain = server.drain().map(kind -> kind.name().toLowerCase(Locale.ROOT)).orElse(null);
    this.left =
        drain == null
            ? null
            : new Remaining(work.notes(id), work.processes(id), server.runs(), awaited(id, loads));
    this.stop =
        running.contains(server)
            ? new Stop(StopDecision.of(id, running, members, work, each -> each))
            : null;
    this.failing =
        load.isSetFailing()
            ? load.getFailing().stream()
                .map(FailingOperation::getOperation)
                .collect(Collectors.toCollection(TreeSet::new))
            : null;
    this.notes = load.isSetNotes() ? new Notes(load.getNotes()) : null;
  }

  static List<String> awaited(String server, List<ServerLoad> loads) {
    return loads.stream()
        .filter(load -> load.getServer().equals(server))
        .flatMap(
            load -> Stream.concat(RemainingWork.unsavedNotes(load.getLoad()), busyProcesses(load)))
        .sorted()
        .collect(Collectors.toList());
  }

  private static Stream<String> busyProcesses(ServerLoad load) {
    if (!load.isSetDetails() || !load.getDetails().isSetProcesses()) {
      return Stream.empty();
    }
    return load.getDetails().getProcesses().entrySet().stream()
        .filter(process -> process.getValue().isSetAwaitedWork())
        .map(process -> process.getKey() + " (" + process.getValue().getAwaitedWork() + ")");
  }

  /** See {@link StopDecision}. */
  static final class Stop {
    final String verdict;
    final String reason;

    Stop(StopDecision decision) {
      this.verdict = decision.verdict().name().toLowerCase(Locale.ROOT);
      this.reason = decision.reason();
    }
  }

  /** State of the notes on the disk of a server. */
  static final class Notes {
    final boolean complete;
    final int incompleteNotes;
    final int lostNotes;
    final int damagedSegments;

    /** Null if unknown. */
    final Integer notesToImport;

    /** Null unless the disk refuses saves. */
    final Long missingBytes;

    Notes(NoteCopies copies) {
      this.complete = copies.isComplete();
      this.incompleteNotes = copies.getIncompleteNotes();
      this.lostNotes = copies.getLostNotes();
      this.damagedSegments = copies.getDamagedSegments();
      this.notesToImport = copies.isSetNotesToImport() ? copies.getNotesToImport() : null;
      this.missingBytes = copies.isSetMissingBytes() ? copies.getMissingBytes() : null;
    }
  }

  /** Work that remains on a drained server. */
  static final class Remaining {
    final int notes;
    final int processes;
    final int runs;

    /** The notes and processes that delay the drain, with the reasons; null if there are none. */
    final List<String> awaited;

    /**
     * @param notes number of notes that the server owns
     * @param processes number of processes that it manages
     * @param runs number of paragraphs that it runs
     */
    Remaining(int notes, int processes, int runs, List<String> awaited) {
      this.notes = notes;
      this.processes = processes;
      this.runs = runs;
      this.awaited = awaited.isEmpty() ? null : awaited;
    }
  }
}
