// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.imports;

import java.util.Optional;
import java.util.stream.Stream;

/** What a note has received from a file, and a later file may therefore replace. Immutable. */
public final class NoteOrigin {
  /** The key in the field {@code info} of a note. */
  public static final String KEY = "clusterImport";

  /** The format of the file that has added or last replaced the note. The names are stored. */
  public enum FileFormat {
    /** A user has created the note. */
    NONE,
    /** One of {@link #ZPLN} and {@link #JSON}: the request has not named the format. */
    UNKNOWN,
    ZPLN,
    JSON,
    IPYNB;

    boolean isForeign() {
      return this == JSON || this == IPYNB;
    }
  }

  final FileFormat format;
  private final String schedule;

  /** A hash of the path of the file, which stays when a user moves the note; empty if unknown. */
  private final String place;

  /** Describes a file with this format and schedule. */
  public NoteOrigin(FileFormat format, NoteSchedule schedule) {
    this(format, "", schedule.toString());
  }

  private NoteOrigin(FileFormat format, String place, String schedule) {
    this.place = place;
    this.format = format;
    this.schedule = schedule;
  }

  /** Reads a result of {@link #text}. Empty for other texts, and in a clone of the note. */
  public static Optional<NoteOrigin> parse(String noteId, String text) {
    String[] parts = text.split(" ", 4);
    return Stream.of(FileFormat.values())
        .filter(
            each -> parts.length == 4 && parts[0].equals(noteId) && parts[1].equals(each.name()))
        .map(each -> new NoteOrigin(each, parts[2], parts[3]))
        .findFirst();
  }

  /** Returns the value for {@link #KEY}. */
  public String text(String noteId) {
    return noteId + " " + format + " " + place + " " + schedule;
  }

  NoteOrigin with(FileFormat other, String path) {
    return new NoteOrigin(other, Integer.toHexString(path.hashCode()), schedule);
  }

  NoteOrigin with(NoteSchedule other) {
    return new NoteOrigin(format, place, other.toString());
  }

  boolean mayBeAt(String path) {
    return place.isEmpty() || place.equals(with(format, path).place);
  }

  boolean hasSet(NoteSchedule present) {
    return schedule.equals(present.toString());
  }
}
