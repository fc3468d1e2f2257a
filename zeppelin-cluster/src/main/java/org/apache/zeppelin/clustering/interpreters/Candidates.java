// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.interpreters.placement.Candidate;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementRequest;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterView;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.Load;

/** Collects load, limits and processes of the servers as input for the placement. */
final class Candidates {

  private final Servers servers;

  Candidates(Servers servers) {
    this.servers = servers;
  }

  PlacementRequest request(GroupRequest request) {
    String scope =
        request.scopes().own.isEmpty()
            ? request.interpreterGroupId()
            : request.scopes().widestFirst().get(0);
    return new PlacementRequest(
        request.settingName(),
        request.userName(),
        request.labels(),
        servers.id(),
        scope,
        request.scopes().policy);
  }

  /** True if one of the servers has an unused warm process, or one that is ending. */
  boolean haveSpareProcess(Set<String> ids) {
    MetadataView view = servers.view().metadata();
    return view.rows(Schema.PROCESSES).stream()
        .filter(entry -> ids.contains(entry.value().getManager()))
        .anyMatch(
            entry ->
                WarmProcesses.isUnused(view, entry)
                    || entry.value().getState() == ProcessState.STOPPING);
  }

  /**
   * All servers, with the load that they last reported to the leader.
   *
   * @param homes see {@link Homes#machines}
   */
  List<Candidate> present(GroupRequest request, List<String> homes) {
    ClusterView now = servers.view();
    // The metadata counts by manager. These processes count for another server, or for none.
    Map<String, String> machines = new HashMap<>();
    now.servers()
        .forEach(server -> server.guests().forEach(group -> machines.put(group, server.id())));
    ChosenServers.of(now.metadata())
        .forEach((group, chosen) -> machines.put(group, chosen.getServer()));
    // The claim for this start does not count as a process.
    machines.put(request.interpreterGroupId(), "");
    List<ProcessEntry> later = laterClaims(now.metadata(), request);
    Map<ProcessEntry, String> moved = new HashMap<>();
    machines.forEach(
        (group, machine) ->
            now.metadata()
                .row(Schema.PROCESSES, group)
                .ifPresent(entry -> moved.put(entry.value(), machine)));

    return now.servers().stream()
        .map(server -> candidate(server, now.metadata(), request, moved, later, homes))
        .collect(Collectors.toList());
  }

  private static List<ProcessEntry> laterClaims(MetadataView view, GroupRequest request) {
    Optional<Row<ProcessEntry>> own = view.row(Schema.PROCESSES, request.interpreterGroupId());
    return view.rows(Schema.PROCESSES).stream()
        .filter(entry -> own.isPresent() && ProcessCommands.precedes(own.get(), entry))
        .map(Row::value)
        .filter(process -> process.getState() == ProcessState.STARTING)
        .collect(Collectors.toList());
  }

  /**
   * True if the start belongs to a scheduled run, and another such run of the user has a process,
   * which ends with it. A run with a later claim does not count: both could wait for each other.
   */
  boolean canAwaitOtherRun(GroupRequest request) {
    Optional<String> own = isolatedRun(request.interpreterGroupId());
    if (own.isEmpty()) {
      return false;
    }
    MetadataView view = servers.view().metadata();
    Set<String> excluded = new HashSet<>(Set.of(own.get()));
    laterClaims(view, request)
        .forEach(claim -> isolatedRun(claim.getInterpreterGroupId()).ifPresent(excluded::add));
    return view.rows(Schema.PROCESSES).stream()
        .map(Row::value)
        .filter(process -> process.getUserName().equals(request.userName()))
        .flatMap(process -> isolatedRun(process.getInterpreterGroupId()).stream())
        .anyMatch(run -> !excluded.contains(run));
  }

  /** Zeppelin puts the note and the start time of such a run at the end of a group's id. */
  private static Optional<String> isolatedRun(String group) {
    int at = group.lastIndexOf("-isolated-");
    return at < 0 ? Optional.empty() : Optional.of(group.substring(at));
  }

  /** A wait for capacity or for a download is no failure, but this one would only end in one. */
  void reportUnready(GroupRequest request, List<Candidate> present, String reason) {
    List<Candidate> online = new ArrayList<>(present);
    online.removeIf(
        each -> each.state() != ServerState.ONLINE || !each.labels().containsAll(request.labels()));
    if (!online.isEmpty()
        && online.stream().noneMatch(each -> each.notReady().isEmpty() || each.isSoonReady())) {
      servers.operations().begin(Operations.Kind.START, request.settingName()).failed(reason);
    }
  }

  private static String notReady(Load load, String settingId) {
    return load.isSetNotReady() ? load.getNotReady().getOrDefault(settingId, "") : "";
  }

  private Candidate candidate(
      ServerView server,
      MetadataView now,
      GroupRequest request,
      Map<ProcessEntry, String> moved,
      List<ProcessEntry> later,
      List<String> homes) {
    String user = request.userName();
    int all = now.processes(server.id());
    int ofUser = now.processes(server.id(), user);
    for (Map.Entry<ProcessEntry, String> move : moved.entrySet()) {
      ProcessEntry process = move.getKey();
      int change =
          (move.getValue().equals(server.id()) ? 1 : 0)
              - (process.getManager().equals(server.id()) ? 1 : 0);
      all += change;
      ofUser += process.getUserName().equals(user) ? change : 0;
    }
    // Later claims without a chosen server do not count, so that starts do not refuse each other.
    // Those of other servers may have gone ahead here, so they count for the limit of the server.
    for (ProcessEntry claim : later) {
      if (!moved.containsKey(claim) && claim.getManager().equals(server.id())) {
        all -= server.id().equals(servers.id()) ? 1 : 0;
        ofUser -= claim.getUserName().equals(user) ? 1 : 0;
      }
    }
    Load load = server.load().orElseGet(() -> new Load(0, 0, 0, 0));
    // A real start does not wait for a warm-up, which has begun below the threshold.
    long cpu =
        WarmUps.occupies(now, server.host())
            ? Math.min(load.getCpuUsed(), load.getCpuCapacity() / 2)
            : load.getCpuUsed();
    int home = homes.indexOf(Membership.host(server.id()));
    return new Candidate(
        server,
        new Load(load.getCpuCapacity(), cpu, load.getMemoryCapacity(), load.getMemoryUsed()),
        all,
        ofUser,
        notReady(load, request.settingId()),
        home < 0 ? Candidate.WITHOUT_FILES : home);
  }
}
