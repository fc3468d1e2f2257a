// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.List;

/** The notes in this server's Zeppelin. Any thread may call. */
public interface LocalNotes {

  /** True if the note exists. Asks the leader if the list of notes lacks it. */
  boolean exists(String noteId) throws IOException;

  /** True if this server's list of notes has the note. Does not block. */
  boolean listed(String noteId);

  /**
   * Returns when the list of notes has followed the log up to the index.
   *
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if that takes too long
   */
  void followed(long index);

  /** Reads the note from the storage again, because another server may have changed it. */
  void reload(String noteId) throws IOException;

  /** Call this before each request. If the note could not be loaded at its claim, tries again. */
  default void retryLoad(String noteId) throws IOException {}

  /**
   * Reads a note that has no owner from the storage again, for a request that changes nothing.
   *
   * @return false if only an owner can answer: the note cannot be read, or has runs to continue
   */
  boolean readUnowned(String noteId);

  /** Removes a note that this server does not own from memory. Nothing can save that object. */
  void forget(String noteId);

  /** Estimates the memory of a note that this server owns, in bytes. */
  long bytes(String noteId);

  /** Sets the path of the note in memory to the path in the list of notes. */
  void place(String noteId) throws IOException;

  /**
   * Continues what ran in the note on a former owner that may have been lost. Call this when this
   * server has become the owner. Can take as long as taking over an interpreter process.
   *
   * @throws IOException if the note cannot be read
   */
  void recover(String noteId) throws IOException;

  /** True if something runs in the note according to the storage, possibly without an owner. */
  boolean leftRunning(String noteId) throws IOException;

  /** Saves the note as it is in memory. Does not read it from the storage. */
  void save(String noteId) throws IOException;

  /** True while nothing in the note runs or waits to run, and its history is not being purged. */
  boolean idle(String noteId);

  /** Like {@link #idle}, but also true for a run that this server has left to the next owner. */
  default boolean canLeave(String noteId) {
    return idle(noteId);
  }

  /** True if the code of the note only waits for its home, as it can on any other owner. */
  default boolean waitsForHome(String noteId) {
    return false;
  }

  /**
   * True while no browser shows the note on this server, nothing in it runs, and the storage has
   * all of its content.
   */
  boolean quiet(String noteId);

  /** True between the paragraphs of {@code z.run}, which Zeppelin starts one after another. */
  default boolean hasJustRun(String noteId) {
    return false;
  }

  /** Shows an error dialog to all users who have used a note through this server. */
  void warn(String sentence);

  /** Shows a short notice to the same users. */
  void tell(String sentence);

  /** The browsers connected to this server that show the note from this server. */
  List<LocalBrowser> viewers(String noteId);
}
