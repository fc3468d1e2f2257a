// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A fault of a schedule, with its time, duration and targets. Immutable. */
final class Fault {

  /** Whether the affected servers remain available. */
  enum Weight {
    /** The affected servers do not count towards a majority during the fault. */
    HEAVY,
    /** All servers continue, but calls can be slow or fail. */
    LIGHT
  }

  enum Kind {
    KILL(Weight.HEAVY, 4, "kill -9 of a server, then a restart"),
    STOP(Weight.HEAVY, 1, "SIGTERM to a server, then a restart"),
    PAUSE(Weight.HEAVY, 6, "SIGSTOP of a server, then SIGCONT"),
    SUSPEND(
        Weight.HEAVY,
        5,
        "the machine of a server is suspended, with its processes, clock and links"),
    KILL_UNSEEN(Weight.HEAVY, 5, "interpreter processes are killed while their manager is paused"),
    CUT(Weight.HEAVY, 5, "a minority of the servers is cut off in both directions"),
    CUT_LEADER(Weight.HEAVY, 5, "the leader is cut off from all other servers"),
    DEAF(Weight.HEAVY, 3, "a server can send to the others, but receives nothing"),
    MUTE(Weight.HEAVY, 3, "a server receives from the others, but cannot send"),
    REJECT(Weight.HEAVY, 4, "a firewall resets all connections of a server to the others"),
    PAIR(Weight.LIGHT, 4, "two servers cannot reach each other, but all others"),
    RESET(Weight.LIGHT, 5, "all connections between two followers are reset"),
    LOSS(Weight.LIGHT, 4, "some packets from and to a server are lost"),
    DELAY(Weight.LIGHT, 3, "packets from a server are delayed"),
    NARROW(Weight.LIGHT, 2, "a server has little bandwidth to send"),
    FULL_DISK(Weight.HEAVY, 2, "the disk with the metadata of a server is full"),
    DAMAGE(Weight.HEAVY, 2, "kill -9, damage to a file of the log or a snapshot, restart"),
    EMPTY_DISK(
        Weight.HEAVY,
        2,
        "a follower loses its disk while the leader is cut off, so there is no majority"),
    FLIP_SEGMENTS(Weight.HEAVY, 4, "kill -9, flipped bits in segments of notes, restart"),
    LOSE_SEGMENT(Weight.HEAVY, 4, "kill -9, deletion of a segment of a note, restart"),
    MOVE_FOLDER(Weight.LIGHT, 4, "a folder is renamed, moved, trashed and restored during edits"),
    KILL_PROCESS(Weight.LIGHT, 5, "kill -9 of an interpreter process"),
    PAUSE_PROCESS(Weight.LIGHT, 1, "SIGSTOP of an interpreter process, then SIGCONT"),
    UNPLUG(Weight.HEAVY, 6, "a machine with its processes is off the network, also for clients"),
    POWER_OFF(Weight.HEAVY, 3, "a machine loses power, and boots again"),
    HANG_FSYNC(Weight.HEAVY, 4, "no fsync on a machine returns"),
    SLOW_FSYNC(Weight.LIGHT, 3, "each fsync on a machine is delayed"),
    KILL_PYTHON(Weight.LIGHT, 1, "kill -9 of Python, while the JVM of its interpreter lives"),
    EAT_MEMORY(Weight.LIGHT, 1, "a Python paragraph allocates more memory than its machine has");

    private static final Set<Kind> OF_SEGMENTS = EnumSet.of(FLIP_SEGMENTS, LOSE_SEGMENT);

    final Weight weight;
    final int frequency;
    final String meaning;

    Kind(Weight weight, int frequency, String meaning) {
      this.weight = weight;
      this.frequency = frequency;
      this.meaning = meaning;
    }

    /** Returns true if the servers must run on machines of {@code dev/machine.sh}. */
    boolean needsMachines() {
      return EnumSet.of(UNPLUG, POWER_OFF, HANG_FSYNC, SLOW_FSYNC, KILL_PYTHON, EAT_MEMORY)
          .contains(this);
    }

    /** Returns true if a server can lose acknowledged data that are on its disk. */
    boolean losesData() {
      return this == DAMAGE || this == EMPTY_DISK || OF_SEGMENTS.contains(this);
    }
  }

  final long atMillis;
  final long forMillis;
  final Kind kind;

  /**
   * Numbers of the affected servers, from 1. 0 stands for the servers that {@link Targets} chooses
   * when the fault begins.
   */
  final List<Integer> servers;

  /** A random number for the details of the fault, such as the file and the bit to damage. */
  final long choice;

  Fault(long atMillis, long forMillis, Kind kind, List<Integer> servers, long choice) {
    this.atMillis = atMillis;
    this.forMillis = forMillis;
    this.kind = kind;
    this.servers = List.copyOf(servers);
    this.choice = choice;
  }

  long endMillis() {
    return atMillis + forMillis;
  }

  boolean heavy() {
    return kind.weight == Weight.HEAVY;
  }

  private String zero() {
    switch (kind) {
      case KILL_UNSEEN:
        return "[manager";
      case UNPLUG:
      case POWER_OFF:
        return "[process";
      case RESET:
        return "[followers";
      default:
        return "[leader";
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Fault && toString().equals(other.toString());
  }

  @Override
  public int hashCode() {
    return Objects.hash(toString());
  }

  @Override
  public String toString() {
    return String.format(
        "%6.1f s  %-13s %-7s for %4.1f s  (%d)",
        atMillis / 1_000.0,
        kind,
        servers.toString().replace("[0", zero()),
        forMillis / 1_000.0,
        choice);
  }
}
