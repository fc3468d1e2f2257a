// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;

/**
 * Decides the next step for one note. The caller takes it, reads the files again, and asks again.
 * So a step that has failed in silence, or has come late, is just another state. Pure.
 *
 * <p>A file is overwritten or removed only if this lineage has written it, or has its text.
 */
final class CopyRule {

  /** Who has written a file. */
  enum Origin {
    OURS,
    /** This cluster, from a state that this server has not applied yet. */
    NEWER,
    /** This cluster before a rollback of its disks, a clone of it, or another cluster. */
    OTHER_LINEAGE,
    OUTSIDE,
    /** Anybody, but it has no text to lose. */
    EMPTY;

    /** Whether the cluster may never have had the text. */
    boolean isForeign() {
      return this == OTHER_LINEAGE || this == OUTSIDE;
    }
  }

  enum Action {
    /** This server is behind, and must not act. */
    WAIT,
    /** Write the note to its place. */
    WRITE,
    REMOVE,
    /** Both have changed, or the file is damaged. Add its text as another note, and record it. */
    KEEP,
    /** Record a file whose text the cluster has, so that the next steps can replace it. */
    ACCEPT,
    /** Only the file has changed, or is new. It stays until a reload takes it. */
    LEAVE,
    /** The file has the note, and no other file is to be removed. */
    AGREE,
    /** The note is gone, and so are its files. */
    FORGET
  }

  /** A file with the id of the note. */
  static final class File {
    final String place;
    final String digest;
    final Origin origin;

    /** The digest of the text that the cluster would store for it, if that is known. */
    final String asNote;

    /** True if it is known to be no note, so that no reload can take it. */
    final boolean damaged;

    File(String place, String digest, Origin origin) {
      this(place, digest, origin, digest, false);
    }

    File(String place, String digest, Origin origin, String asNote, boolean damaged) {
      this.place = place;
      this.digest = digest;
      this.origin = origin;
      this.asNote = asNote;
      this.damaged = damaged;
    }
  }

  /** The note as the cluster has it. */
  static final class Wanted {
    final String place;
    final String digest;

    Wanted(String place, String digest) {
      this.place = place;
      this.digest = digest;
    }
  }

  /** An action with its file; null for WAIT, WRITE and FORGET. */
  static final class Move {
    final Action action;
    final File file;

    private Move(Action action, File file) {
      this.action = action;
      this.file = file;
    }
  }

  private final Optional<Wanted> note;
  private final Optional<CopyRecord> record;
  private final List<File> files;

  private CopyRule(Optional<Wanted> note, Optional<CopyRecord> record, List<File> files) {
    this.note = note;
    this.record = record;
    this.files = files;
  }

  /**
   * @param note empty if the cluster has none with this id
   * @param files those that exist at the places of note and record, and any others that are known
   */
  static Move next(Optional<Wanted> note, Optional<CopyRecord> record, List<File> files) {
    CopyRule rule = new CopyRule(note, record, files);
    if (rule.first(file -> file.origin == Origin.NEWER).isPresent()) {
      return new Move(Action.WAIT, null);
    }
    return note.isPresent() ? rule.ofPresent(note.get()) : rule.ofAbsent();
  }

  private Move ofPresent(Wanted wanted) {
    boolean sameText = record.filter(last -> last.text.equals(wanted.digest)).isPresent();
    boolean unchanged = sameText && record.get().place.equals(wanted.place);
    Optional<File> outside = first(file -> isAtHome(file) && !isKnown(file)).or(this::moved);
    if (outside.isPresent()) {
      Action both = isKnown(outside.get()) ? Action.ACCEPT : Action.KEEP;
      boolean broken = outside.get().damaged && isAtHome(outside.get());
      // A reload would give the text the permissions of this lineage, which can be outdated.
      boolean apart = outside.get().origin == Origin.OTHER_LINEAGE && both == Action.KEEP;
      return new Move(unchanged && !broken && !apart ? Action.LEAVE : both, outside.get());
    }
    Optional<File> current =
        first(
            file ->
                file.place.equals(wanted.place)
                    && (hasText(file) || (sameText && isRecorded(file))));
    if (current.isEmpty()) {
      return new Move(Action.WRITE, null);
    }
    return first(file -> !file.place.equals(wanted.place) && isRemovable(file))
        .map(file -> new Move(Action.REMOVE, file))
        .orElse(new Move(Action.AGREE, current.get()));
  }

  private Move ofAbsent() {
    Optional<File> removable = first(this::isRemovable);
    if (removable.isPresent()) {
      return new Move(isKnown(removable.get()) ? Action.REMOVE : Action.KEEP, removable.get());
    }
    return record.isEmpty() && !files.isEmpty()
        ? new Move(Action.LEAVE, files.get(0))
        : new Move(Action.FORGET, null);
  }

  /** Another program has moved the file. While there is one at home, it has only made a copy. */
  private Optional<File> moved() {
    return first(this::isAtHome).isPresent()
        ? Optional.empty()
        : first(file -> file.origin.isForeign());
  }

  private boolean isRemovable(File file) {
    return file.origin == Origin.OURS || isAtHome(file);
  }

  private boolean isAtHome(File file) {
    return note.filter(wanted -> wanted.place.equals(file.place)).isPresent()
        || record.filter(last -> last.place.equals(file.place)).isPresent();
  }

  private boolean isKnown(File file) {
    return !file.origin.isForeign() || isRecorded(file) || hasText(file);
  }

  private boolean isRecorded(File file) {
    return record.filter(last -> last.file.equals(file.digest)).isPresent();
  }

  private boolean hasText(File file) {
    return note.filter(n -> n.digest.equals(file.digest) || n.digest.equals(file.asNote))
        .isPresent();
  }

  private Optional<File> first(Predicate<File> wanted) {
    return files.stream().filter(wanted).findFirst();
  }
}
