// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Test;

/**
 * Simulates servers that stop, start, lose a disk, vote and replicate in random order. While at
 * most one disk is empty at a time, each leader must have all acknowledged entries, and each term
 * at most one leader.
 */
public class EmptiedVoterInterleavingTest {

  private static final int STEPS = 80;

  private static final class Server {
    final String id;
    boolean up = true;
    boolean former = true;
    boolean waits;
    boolean leads;
    int term;
    String votedFor;

    /** The entries, each with its term and a number. */
    List<String> log = new ArrayList<>();

    Server(String id) {
      this.id = id;
    }
  }

  /** A simulated cluster, which checks the guarantees at each election. */
  private static final class Cluster {
    final Random random;
    final boolean guarded;
    final List<Server> servers;
    final Membership members;
    final Map<Integer, String> leaders = new HashMap<>();
    List<String> acknowledged = new ArrayList<>();
    Server emptied;
    int entries;
    String fault = "";

    Cluster(int size, long seed, boolean guarded) {
      this.random = new Random(seed);
      this.guarded = guarded;
      this.servers =
          IntStream.range(0, size).mapToObj(i -> new Server("s" + i)).collect(Collectors.toList());
      this.members =
          Membership.of(servers.stream().map(s -> s.id).collect(Collectors.toList()), List.of());
      // All servers get an entry first: a new server looks like one whose disk was emptied.
      while (!servers.get(0).leads) {
        stand(servers.get(0));
      }
      replicate(servers.get(0), servers);
    }

    String run() {
      for (int step = 0; step < STEPS && fault.isEmpty(); step++) {
        Server server = servers.get(random.nextInt(servers.size()));
        switch (random.nextInt(6)) {
          case 0:
            stop(server);
            break;
          case 1:
            start(server);
            break;
          case 2:
            empty(server);
            break;
          case 3:
            stand(server);
            break;
          default:
            replicate(
                server,
                servers.stream().filter(s -> random.nextBoolean()).collect(Collectors.toList()));
        }
      }
      return fault;
    }

    private void stop(Server server) {
      server.up = false;
      server.leads = false;
    }

    private void empty(Server server) {
      if (!server.up && emptied == null) {
        emptied = server;
        server.former = false;
        server.waits = false;
        server.term = 0;
        server.votedFor = null;
        server.log = new ArrayList<>();
      }
    }

    private void start(Server server) {
      if (server.up) {
        return;
      }
      // A start takes so long that a leader without a majority has stepped down.
      int last = Collections.max(leaders.keySet());
      servers.forEach(s -> s.leads &= s.term == last);
      if (!server.former) {
        List<PeerStatus> told =
            servers.stream()
                .filter(s -> s.up && random.nextBoolean())
                .map(s -> told(s))
                .collect(Collectors.toList());
        server.waits =
            guarded && StartupDecision.of(server.id, false, told) == StartupDecision.JOIN;
      }
      server.former = true;
      server.up = true;
    }

    private PeerStatus told(Server server) {
      return new PeerStatus(
          server.id,
          server.waits ? Membership.of(List.of(), List.of(server.id)) : members,
          server.leads ? server.term : PeerStatus.NOT_LEADING,
          0,
          !server.log.isEmpty(),
          ClusterIdentity.NONE,
          DiskState.WORKING);
    }

    private void stand(Server candidate) {
      if (!candidate.up || candidate.waits || candidate.leads) {
        return;
      }
      candidate.term++;
      candidate.votedFor = candidate.id;
      long votes = 1 + servers.stream().filter(s -> s != candidate && votes(s, candidate)).count();
      if (votes < members.majority()) {
        return;
      }
      String other = leaders.put(candidate.term, candidate.id);
      if (other != null) {
        fault = other + " and " + candidate.id + " lead in term " + candidate.term;
      }
      if (!candidate.log.containsAll(acknowledged)) {
        fault = candidate.id + " leads with " + candidate.log + ", acknowledged: " + acknowledged;
      }
      candidate.leads = true;
    }

    private boolean votes(Server voter, Server candidate) {
      boolean asked = voter.up && !voter.waits && random.nextInt(4) > 0;
      boolean allowed =
          VoteGuard.mayVote(
              voter.log.isEmpty(), candidate.log.isEmpty(), candidate.id.equals(voter.votedFor));
      if (!asked || guarded && !allowed) {
        return false;
      }
      if (candidate.term > voter.term) {
        voter.term = candidate.term;
        voter.votedFor = null;
        voter.leads = false;
      }
      boolean free = voter.votedFor == null || voter.votedFor.equals(candidate.id);
      boolean granted = candidate.term == voter.term && free && !isBehind(candidate, voter);
      voter.votedFor = granted ? candidate.id : voter.votedFor;
      return granted;
    }

    private static boolean isBehind(Server candidate, Server voter) {
      int ours = lastTerm(voter);
      int theirs = lastTerm(candidate);
      return theirs < ours || theirs == ours && candidate.log.size() < voter.log.size();
    }

    private static int lastTerm(Server server) {
      return server.log.isEmpty()
          ? 0
          : Integer.parseInt(server.log.get(server.log.size() - 1).split("-")[0]);
    }

    private void replicate(Server leader, List<Server> reached) {
      if (!leader.leads) {
        return;
      }
      leader.log.add(leader.term + "-" + entries++);
      int copies = 1;
      for (Server server : reached) {
        if (server != leader && server.up && server.term <= leader.term) {
          server.term = leader.term;
          server.leads = false;
          server.waits = false;
          server.log = new ArrayList<>(leader.log);
          copies++;
        }
      }
      if (copies >= members.majority()) {
        acknowledged = new ArrayList<>(leader.log);
        // Only now does the emptied server have all its acknowledged entries again.
        emptied = emptied != null && emptied.log.equals(leader.log) ? null : emptied;
      }
    }
  }

  @Test
  public void acknowledgedEntriesAreNeverLost() {
    for (int size : new int[] {3, 5, 7}) {
      for (long seed = 0; seed < 20_000; seed++) {
        assertEquals(size + " servers, seed " + seed, "", new Cluster(size, seed, true).run());
      }
    }
  }

  @Test
  public void theSimulationFindsFaultsIfAnEmptiedServerVotes() {
    long found = 0;
    for (long seed = 0; seed < 20_000; seed++) {
      found += new Cluster(3, seed, false).run().isEmpty() ? 0 : 1;
    }
    assertTrue("faults found: " + found, found > 10);
  }
}
