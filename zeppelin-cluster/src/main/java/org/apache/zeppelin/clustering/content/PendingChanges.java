// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/**
 * The changes that users have announced for one note, and that no save has yet. They decide whether
 * the next save keeps the text that it replaces. So a version needs no timer: until the next
 * change, the note itself has its text.
 *
 * <p>Thread-safe. Times are those of a monotonic clock.
 */
public final class PendingChanges {
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long WORK_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** Each key is an edit, and saves can fail for long. */
  private static final int MAX_EDITS = 16;

  private final List<Announcement> pending = new ArrayList<>();
  private long claim;
  private long changedNanos;
  private long keptNanos;

  /** One announced change. */
  public static final class Announcement {
    private final VersionCause cause;
    private final String user;

    public Announcement(VersionCause cause, String user) {
      this.cause = cause;
      this.user = user;
    }

    public String user() {
      return user;
    }

    public boolean isEdit() {
      return cause == VersionCause.EDIT;
    }

    /** See {@link VersionCause#describe}. */
    public StoredRevision version() {
      return cause.describe(user);
    }
  }

  public synchronized void add(Announcement change) {
    if (change.cause != VersionCause.EDIT || pending.size() < MAX_EDITS) {
      pending.add(change);
    }
  }

  public synchronized void withdraw(Announcement change) {
    pending.remove(change);
  }

  /**
   * Call this after the text for a save was taken, so that it has no change that the result lacks.
   */
  public synchronized List<Announcement> all() {
    return List.copyOf(pending);
  }

  /** Returns the change that calls for a version. A new claim counts as a pause. */
  public synchronized Optional<Announcement> due(
      List<Announcement> changes, long claimNow, long nanos) {
    boolean anyEdit =
        claimNow != claim || nanos - changedNanos >= PAUSE_NANOS || nanos - keptNanos >= WORK_NANOS;
    return changes.stream()
        .filter(change -> change.cause != VersionCause.EDIT)
        .findFirst()
        .or(() -> anyEdit ? changes.stream().findFirst() : Optional.empty());
  }

  /**
   * @param kept true if the save has kept a version, or was the first one of the note
   */
  public synchronized void saved(
      List<Announcement> changes, boolean kept, long claimNow, long nanos) {
    pending.removeAll(changes);
    if (kept || !changes.isEmpty()) {
      changedNanos = nanos;
    }
    if (kept) {
      claim = claimNow;
      keptNanos = nanos;
    }
  }
}
