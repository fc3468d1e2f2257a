// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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

  /** Those that send texts, until their end or a version: a save can precede their change. */
  private final List<Announcement> open = new ArrayList<>();

  /** The authors of the saved changes that no version has. */
  private final Set<Author> authors = new HashSet<>();

  /** A person has started a run, whose result may be in no version. */
  private boolean ranByHand;

  private long claim;
  private long changedNanos;
  private long keptNanos;

  /** One announced change. */
  public static final class Announcement {
    private final VersionCause cause;
    private final Author author;

    public Announcement(VersionCause cause, Author author) {
      this.cause = cause;
      this.author = author;
    }

    public String user() {
      return author.user();
    }

    public boolean isEdit() {
      return cause == VersionCause.EDIT;
    }

    /** See {@link VersionCause#describe}. */
    public StoredRevision version() {
      return cause.describe(user());
    }
  }

  public synchronized void add(Announcement change) {
    if (change.cause != VersionCause.EDIT
        || pending.size() < MAX_EDITS
        || pending.stream().noneMatch(other -> other.author.equals(change.author))) {
      pending.add(change);
      if (change.author.sendsTexts()) {
        open.add(change);
      }
    }
  }

  public synchronized void withdraw(Announcement change) {
    pending.remove(change);
    open.remove(change);
  }

  /** True if a change by this author could replace work of others that is not saved yet. */
  public synchronized boolean endangersUnsaved(Author author) {
    return pending.stream().anyMatch(change -> author.endangers(change.author));
  }

  /** Returns a change that could replace saved texts of others, which no version has. */
  public synchronized Optional<Announcement> overOthers() {
    return open.stream()
        .filter(change -> authors.stream().anyMatch(change.author::endangers))
        .findFirst();
  }

  /** False if each result is from an unattended run, or in a version. */
  public synchronized boolean mayHaveResultsByHand(long claimNow) {
    return ranByHand || claimNow != claim;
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
        .or(() -> changes.stream().filter(change -> anyEdit || runsOverHand(change)).findFirst());
  }

  /** A run replaces the result after its request has ended. */
  private boolean runsOverHand(Announcement change) {
    return ranByHand && change.author.means() == Author.Means.RUN_BY_SCRIPT;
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
      authors.clear();
      // The run of a person who still works may not have ended.
      ranByHand &= changes.stream().anyMatch(change -> change.author.isPerson());
    }
    Stream.concat(changes.stream(), open.stream()).forEach(change -> authors.add(change.author));
    if (kept) {
      // A request that lasts must not cause a version at each key of a colleague.
      open.clear();
    }
    ranByHand |= changes.stream().anyMatch(it -> it.author.means() == Author.Means.RUN_BY_PAGE);
  }
}
