// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The files of the notes in a shared storage. A file is named by id and path. Thread safe. */
public interface FileStore {

  /** The file of a note that has to follow a move or the removal. Immutable. */
  final class Move {
    private final String noteId;
    private final List<String> from;
    private final Optional<String> to;

    public Move(String noteId, List<String> places, Optional<String> to) {
      this.noteId = noteId;
      this.from =
          places.stream().filter(p -> !to.equals(Optional.of(p))).collect(Collectors.toList());
      this.to = to;
    }

    public String noteId() {
      return noteId;
    }

    /** Where the file is, unless it has followed already. The oldest place comes first. */
    public List<String> from() {
      return from;
    }

    /** Empty if the note was removed. */
    public Optional<String> to() {
      return to;
    }
  }

  /** Returns the paths by note id. A file that is moved or replaced meanwhile can be missing. */
  Map<String, String> list() throws IOException;

  /** As {@link #list}, but also with the ids in a second storage. */
  Set<String> ids() throws IOException;

  /**
   * @throws IOException if the storage does not answer the question
   */
  boolean exists(String noteId, String path) throws IOException;

  /** Puts a missing file back if a save has left its whole text. No save may be in progress. */
  default void finishSave(String noteId, String path) throws IOException {}

  /** True if the storage from which notes are read is no directory of this machine. */
  default boolean isRemote() {
    return false;
  }

  /** Checks that a note can have a file at the path. The exception has a message for the user. */
  void requireName(String noteId, String path) throws IOException;

  /** True if all storages are directories, in which the module itself writes the files. */
  boolean areFenced();

  /**
   * Moves or deletes a file. Can be repeated.
   *
   * @param session under which this server has claimed the note
   * @return false if the file of a removed note was not found, or may be left
   */
  boolean move(String session, Move move) throws IOException;

  /** Adds completed moves to the history of the storage, if it has one. Never throws. */
  void record(List<Move> moves);
}
