// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Access to the scheduled notes of this server's Zeppelin. Thread safe. */
public interface LocalCron {

  /** True if the note exists and is not in the trash. */
  boolean present(String noteId);

  /**
   * Makes this server the owner of the note if nobody owns it. If this server is the owner, it
   * keeps the note until {@link #end}.
   *
   * @param certain read the latest committed owner, not this server's copy
   * @return the other server that owns the note; empty if this server owns it
   * @throws IOException if this server cannot read the owner
   */
  Optional<String> use(String noteId, boolean certain) throws IOException;

  /** True while this server owns the note. It can lose a note that it uses. */
  boolean owns(String noteId);

  /** Ends the use, so that this server can release the note. */
  void end(String noteId);

  /**
   * Returns why the note must not run for that time; empty if it must. Only the owner of the note
   * can be certain: other servers may not have received a change of the schedule yet.
   */
  Optional<String> refusal(String noteId, long scheduledMillis) throws IOException;

  /**
   * True if the schedule is due at that time. Does not block.
   *
   * @param cron null for no schedule
   */
  boolean has(String cron, long scheduledMillis);

  /** The last firing after the first time, up to and including the second. Does not block. */
  OptionalLong lastFiring(String cron, long afterMillis, long untilMillis);

  /**
   * The cron expression of each note that runs when it is due. Does not block.
   *
   * @return empty until this server has begun to fire. Afterwards, it may still read schedules
   */
  Optional<Map<String, String>> activeSchedules();

  /**
   * True if the stored note has a schedule that would be active once it is read, or if the note
   * cannot be read now. Blocks.
   */
  boolean hasStoredSchedule(String noteId);

  /** True while something runs in the note on this server. */
  boolean busy(String noteId) throws IOException;

  /** True if the cluster has a record of a run for this firing, present or ended. */
  boolean hasStarted(String noteId, long scheduledMillis);

  /** True when this server has begun to stop, so that a new run would fail. */
  boolean isStopping();

  /** Runs the note as its schedule does. Returns when the run has ended. */
  void run(String noteId, long scheduledMillis);

  /** Records a firing that was skipped because the note was still running. Does not block. */
  void skipped(String noteId, long scheduledMillis);

  /**
   * Records a firing that no server has decided in time. Several servers can report the same one.
   * Does not block.
   */
  void missed(String noteId, long scheduledMillis);

  /**
   * Sets the schedule of the note on this server.
   *
   * @param cron null if the note has no schedule any more
   */
  void schedule(String noteId, String cron);

  /** Sets schedules from the stored notes. Called when changes of them may have been missed. */
  void scheduleAll();
}
