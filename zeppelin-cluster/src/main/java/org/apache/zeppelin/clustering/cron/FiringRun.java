// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;

/**
 * A run of a scheduled note that this server has taken. Hold its monitor to read or change its
 * state.
 */
final class FiringRun {

  private final String noteId;
  private final String session;
  private final long time;
  private long version;
  private FiringEntry entry;
  private boolean ended;

  FiringRun(String noteId, String session, long version, FiringEntry entry) {
    this.noteId = noteId;
    this.session = session;
    this.time = entry.getRunMillis();
    this.version = version;
    this.entry = entry;
  }

  String noteId() {
    return noteId;
  }

  String session() {
    return session;
  }

  /** Scheduled time of the firing. */
  long time() {
    return time;
  }

  long version() {
    return version;
  }

  FiringEntry entry() {
    return entry;
  }

  void changed(long newVersion, FiringEntry changed) {
    version = newVersion;
    entry = changed;
  }

  /** True when the last change of the entry is on its way. No other change may overtake it. */
  boolean hasEnded() {
    return ended;
  }

  void end() {
    ended = true;
  }

  @Override
  public String toString() {
    return "note=" + noteId + " scheduled=" + time;
  }
}
