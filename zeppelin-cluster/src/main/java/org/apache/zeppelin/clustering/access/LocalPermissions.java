// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.io.IOException;
import java.util.Optional;

/**
 * The store for permissions of this server's Zeppelin, in memory and in a file. The cluster does
 * not use it for decisions. It is kept up to date so that Zeppelin can run without the cluster
 * module later. Calls of {@link #follow} and {@link #save} do not overlap.
 */
public interface LocalPermissions {

  /**
   * Replaces the permissions of a note with the committed ones.
   *
   * @param permission empty if the note was removed
   */
  void follow(String noteId, Optional<Permission> permission) throws IOException;

  /** Refreshes the list of notes. Called soon after one or more calls of {@link #follow}. */
  void show();

  /**
   * Writes the permissions of all notes to the file. Called some time after one or more calls of
   * {@link #follow}, and when this server stops.
   */
  void save() throws IOException;
}
