// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.DiskState.Level;
import org.apache.zeppelin.clustering.metadata.Membership;

/**
 * Decides whether a disk of this server hangs, and whether the cluster works better without this
 * server. Time passes only by {@link #tick}, so a pause of the JVM is no wait for a disk. Thread
 * safe.
 *
 * <p>Ratis answers heartbeats without the disk, so a leader with a hanging disk would stay the
 * leader and commit nothing. Such a server withdraws from Raft and ends its session, if a majority
 * of the voters has written three times faster meanwhile. It takes part again when its disk works,
 * or when the others have no majority without it.
 */
final class DiskDecision {
  /** Writes in time after which a disk works again, so that one lucky write moves no work back. */
  private static final int GOOD_WRITES = 3;

  /** The disks of another server are better if they are this many times faster. */
  private static final int FASTER = 3;

  private final String self;
  private final long timeoutMillis;
  private final Map<String, Disk> disks = new TreeMap<>();
  private final Map<String, DiskState> others = new HashMap<>();

  /** Servers that have reported much faster disks during the present wait of this one. */
  private final Set<String> better = new HashSet<>();

  private volatile DiskState own = DiskState.WORKING;

  DiskDecision(String self, long timeoutMillis) {
    this.self = self;
    this.timeoutMillis = timeoutMillis;
  }

  synchronized void writeBegins(String content, String directory) {
    disks.computeIfAbsent(content, any -> new Disk(content, directory)).writing = true;
  }

  synchronized void writeEnds(String content) {
    Disk disk = disks.get(content);
    if (disk.presentMillis < timeoutMillis && disk.writesToRecover > 0) {
      disk.writesToRecover--;
    }
    boolean slow = disk.presentMillis >= timeoutMillis / 2;
    disk.contraryWrites = slow == disk.sick ? 0 : disk.contraryWrites + 1;
    if (disk.contraryWrites == GOOD_WRITES) {
      disk.sick = slow;
      disk.contraryWrites = 0;
    }
    disk.lastMillis = disk.presentMillis;
    disk.presentMillis = 0;
    disk.writing = false;
  }

  /** An early report proves nothing: all disks may have stopped at the same moment. */
  synchronized void reported(String server, DiskState state) {
    others.put(server, state);
    if (own.level() != Level.OK && state.waitMillis() < own.waitMillis() / FASTER) {
      better.add(server);
    } else {
      better.remove(server);
    }
  }

  /**
   * @param millis time since the last call, without pauses of the JVM
   * @param missing members that do not answer
   */
  synchronized void tick(long millis, Membership members, List<String> missing) {
    others.keySet().removeIf(server -> missing.contains(server) || !members.contains(server));
    disks.values().forEach(disk -> disk.pass(millis));
    DiskState worst =
        disks.values().stream()
            .map(Disk::state)
            .max(Comparator.comparing(DiskState::level).thenComparingLong(DiskState::waitMillis))
            .orElse(DiskState.WORKING);
    if (worst.waitMillis() < timeoutMillis / 2) {
      better.clear();
    }
    List<String> successors = working(members);
    if (!own.withdrawn()) {
      successors.retainAll(better);
    }
    // Only a write that is waiting shows that the disk has not recovered together with the others.
    own =
        disks.values().stream()
            .filter(
                disk -> disk.sick && (own.withdrawn() || disk.presentMillis >= timeoutMillis / 2))
            .findFirst()
            .filter(disk -> successors.size() >= members.majority())
            .map(
                disk ->
                    new DiskState(
                        Level.WITHDRAWN, worst.waitMillis(), disk.content, disk.directory))
            .orElse(worst);
  }

  /** The other voters that answer and have no hanging disk. */
  synchronized List<String> working(Membership members) {
    List<String> working = new ArrayList<>(members.voters());
    working.removeIf(server -> !others.containsKey(server) || others.get(server).hangs());
    return working;
  }

  DiskState own() {
    return own;
  }

  synchronized boolean hangs(String content) {
    Disk disk = disks.get(content);
    return disk != null && (disk.state().hangs() || (disk.sick && own.withdrawn()));
  }

  /** The slow and hanging disks of this server and of those that answer, by server. */
  synchronized Map<String, DiskState> troubled() {
    Map<String, DiskState> all = new HashMap<>(others);
    all.put(self, own);
    all.values().removeIf(state -> state.level() == Level.OK);
    return all;
  }

  private final class Disk {
    private final String content;
    private final String directory;
    private boolean writing;
    private long presentMillis;
    private long lastMillis;
    private int writesToRecover;

    /**
     * From one write that hangs, or several slow ones in a row, until several fast ones in a row.
     */
    private boolean sick;

    private int contraryWrites;

    private Disk(String content, String directory) {
      this.content = content;
      this.directory = directory;
    }

    private void pass(long millis) {
      presentMillis += writing ? millis : 0;
      if (presentMillis >= timeoutMillis) {
        writesToRecover = GOOD_WRITES;
        sick = true;
      }
    }

    private DiskState state() {
      long millis = Math.max(presentMillis, lastMillis);
      Level inTime = millis < timeoutMillis / 2 ? Level.OK : Level.SLOW;
      return new DiskState(
          writesToRecover > 0 ? Level.HANGING : inTime, millis, content, directory);
    }
  }
}
