// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;

/** The cluster's side of the copy. All texts are JSON. Thread-safe; methods block. */
public interface CopiedNotes {

  Streamed text(String noteId, ContentEntry pointer) throws IOException;

  /** Returns the text that the cluster would store for a file; empty if the file is no note. */
  Optional<String> asNote(String noteId, String path, String file) throws IOException;

  /**
   * Adds a note that another program has put into the storage. Does nothing if it exists.
   *
   * @param hadPermissions true if it must not become public for the lack of them
   */
  void add(String noteId, String path, String text, boolean hadPermissions) throws IOException;

  /**
   * Adds any text as a note without a schedule. Does nothing if it exists.
   *
   * @param original the note whose permissions it gets; if that is gone, it is locked
   * @param locked true if the text can have had other permissions
   */
  void keep(String noteId, String path, String file, String original, boolean locked)
      throws IOException;

  /** Whether the note differs from the file only in what Zeppelin or an import has filled in. */
  boolean hasText(String noteId, String file) throws IOException;

  /**
   * Replaces the text of a note, and keeps the previous one as a version.
   *
   * @param digest of the previous text, see {@link Stamp#digest}
   * @return false if the note has another text, or is in use
   */
  boolean replace(String noteId, String text, String digest) throws IOException;

  /**
   * Returns when Zeppelin's file has all permissions that this server has applied.
   *
   * @param doubted true if another server or cluster can have written a shared file since
   */
  void savePermissions(boolean doubted) throws IOException;
}
