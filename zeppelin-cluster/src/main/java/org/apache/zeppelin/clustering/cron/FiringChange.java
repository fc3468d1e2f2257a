// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;

/** Creates the changes that a firing makes to the metadata. Pure functions. */
public final class FiringChange {

  /**
   * A firing is dropped if it is at least this much older than another one, like a misfire in
   * Quartz.
   */
  static final long LATE_MILLIS = 60_000;

  private FiringChange() {}

  /** Assigns the firing to this server. */
  static FiringEntry take(Optional<FiringEntry> entry, long time, String server, String session) {
    return decide(entry, time)
        .setRunMillis(time)
        .setRunner(server)
        .setRunnerSession(session)
        .setBegun(false);
  }

  /** Leaves a firing that this server has taken, but not begun, to the next owner of the note. */
  static FiringEntry leave(FiringEntry taken) {
    return takeOver(taken, "", "");
  }

  /** Assigns to this server a firing that another server had taken. */
  static FiringEntry takeOver(FiringEntry left, String server, String session) {
    return new FiringEntry(left).setRunner(server).setRunnerSession(session);
  }

  /** Skips the firing. What runs in the note continues. */
  static FiringEntry skip(Optional<FiringEntry> entry, long time) {
    return decide(entry, time);
  }

  /** Makes the firings up to this undecided one too late, without a decision about them. */
  static FiringEntry passOver(Optional<FiringEntry> before, long time) {
    FiringEntry entry = before.map(FiringEntry::new).orElseGet(() -> new FiringEntry(0, List.of()));
    TreeSet<Long> decided = new TreeSet<>(entry.getDecidedMillis());
    return entry
        .setLateMillis(time)
        .setDecidedMillis(new ArrayList<>(decided.tailSet(time, false)));
  }

  /** Marks the run as begun. Commit this before the first paragraph goes to an interpreter. */
  static FiringEntry begin(FiringEntry taken) {
    return new FiringEntry(taken).setBegun(true);
  }

  /** Marks the run as ended. */
  static FiringEntry end(FiringEntry run) {
    return new FiringEntry(run.getLateMillis(), run.getDecidedMillis());
  }

  /**
   * Opens the firings again that a decision by a clock that was ahead has passed over. The firings
   * that the entry names stay decided.
   */
  static FiringEntry heal(FiringEntry entry, long nowMillis) {
    return entry.getLateMillis() > nowMillis
        ? new FiringEntry(entry).setLateMillis(nowMillis - LATE_MILLIS)
        : entry;
  }

  /**
   * True if the time was set back after it had passed this firing.
   *
   * @param entry from just before the firing was taken, or later
   */
  public static boolean passesAgain(FiringEntry entry, long time) {
    long late = entry.getLateMillis();
    // Only a healed entry names a firing this far ahead.
    return entry.getDecidedMillis().stream()
            .anyMatch(t -> t - LATE_MILLIS >= time && t - LATE_MILLIS > late)
        || (entry.getRunMillis() != time && time <= late);
  }

  private static FiringEntry decide(Optional<FiringEntry> before, long time) {
    FiringEntry entry = before.map(FiringEntry::new).orElseGet(() -> new FiringEntry(0, List.of()));
    long late = Math.max(entry.getLateMillis(), time - LATE_MILLIS);
    TreeSet<Long> decided = new TreeSet<>(entry.getDecidedMillis());
    decided.add(time);
    return entry
        .setLateMillis(late)
        .setDecidedMillis(new ArrayList<>(decided.tailSet(late, false)));
  }

  /**
   * @param version version of the entry that was changed; 0 if there was none
   */
  static List<Command> commands(String noteId, String session, long version, FiringEntry changed) {
    return List.of(
        EntryCommands.requireSession(session), Schema.FIRINGS.set(noteId, version, changed));
  }
}
