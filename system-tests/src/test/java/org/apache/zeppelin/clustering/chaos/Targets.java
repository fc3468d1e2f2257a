// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Chooses the servers that a fault affects, by their roles when it begins. */
final class Targets {

  private final TestServers servers;
  private final Api api;
  private final Leader leader;

  Targets(TestServers servers, Api api, Leader leader) {
    this.servers = servers;
    this.api = api;
    this.leader = leader;
  }

  /** Returns the affected servers; empty if no server has the role that the fault needs. */
  Set<Integer> hit(Fault fault) throws IOException, InterruptedException {
    if (fault.kind == Fault.Kind.KILL_UNSEEN) {
      List<Integer> all = managers();
      return all.isEmpty() ? Set.of() : Set.of(all.get((int) (fault.choice % all.size())));
    }
    if (fault.kind == Fault.Kind.RESET) {
      List<Integer> followers = new ArrayList<>(servers.all());
      leader.number().ifPresent(followers::remove);
      Collections.rotate(followers, (int) fault.choice);
      return new TreeSet<>(followers.subList(0, 2));
    }
    if (fault.kind == Fault.Kind.EMPTY_DISK) {
      return leaderAndFollower(fault.choice);
    }
    if (fault.kind == Fault.Kind.MOVE_FOLDER) {
      // It would be unknown whether an unavailable server executes the move.
      List<Integer> present = new ArrayList<>(servers.all());
      present.removeAll(servers.away());
      // The remainder of the choice determines the folder.
      return Set.of(present.get((int) (fault.choice / servers.count() % present.size())));
    }
    boolean machine = fault.kind == Fault.Kind.UNPLUG || fault.kind == Fault.Kind.POWER_OFF;
    if (machine && fault.servers.equals(List.of(0))) {
      // The machine with the process of the clients' runs. Without one, that of the leader.
      for (int n : servers.all()) {
        if (servers.processes().launchedBy(servers.id(n)).containsValue(RunClients.GROUP)) {
          return Set.of(n);
        }
      }
    }
    return fault.servers.equals(List.of(0))
        ? leader.number().map(Set::of).orElse(Set.of())
        : new TreeSet<>(fault.servers);
  }

  /** Returns the leader and then a follower; empty without a leader. */
  private Set<Integer> leaderAndFollower(long choice) throws InterruptedException {
    Set<Integer> hit = new LinkedHashSet<>();
    Optional<Integer> leads = leader.number();
    if (leads.isPresent()) {
      List<Integer> followers = new ArrayList<>(servers.all());
      followers.remove(leads.get());
      hit.add(leads.get());
      hit.add(followers.get((int) (choice % followers.size())));
    }
    return hit;
  }

  /** Returns as many of the other servers as can lack a committed entry. */
  static List<Integer> behind(List<Integer> all, List<Integer> leaderAndFollower) {
    List<Integer> others = new ArrayList<>(all);
    others.removeAll(leaderAndFollower);
    return others.subList(0, (all.size() - 1) / 2);
  }

  /** Returns the available servers that manage interpreter processes. */
  private List<Integer> managers() throws InterruptedException {
    List<Integer> found = new ArrayList<>();
    for (int n : servers.all()) {
      if (!servers.away().contains(n) && !managed(n).isEmpty()) {
        found.add(n);
      }
    }
    return found;
  }

  /** Returns the pids of the processes that the server manages. */
  List<String> managed(int server) throws InterruptedException {
    List<String> pids = new ArrayList<>();
    List<JsonObject> named = api.list(server, "/cluster/processes");
    if (named != null) {
      for (JsonObject each : named) {
        if (each.get("server").getAsString().equals(servers.id(server))
            && each.get("pid").getAsLong() > 0) {
          pids.add(each.get("pid").getAsString());
        }
      }
    }
    return pids;
  }
}
