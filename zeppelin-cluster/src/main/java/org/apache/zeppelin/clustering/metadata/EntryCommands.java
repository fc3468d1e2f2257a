// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.RequireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;

/** Creates the commands that belong to no single {@link Table}. */
public final class EntryCommands {

  private EntryCommands() {}

  /** Requires that the session is open. Must be the first command of a request. */
  public static Command requireSession(String session) {
    return Command.requireSession(new RequireSessionCommand(session));
  }

  /** Keeps a new note in the tree. Commit this with its first save. */
  public static Command stored(String noteId) {
    return Command.tree(new TreeCommand(TreeStep.STORED, noteId));
  }

  /**
   * Gives a note the path at which a storage has it, unless this version of its path has changed.
   *
   * @param path null if the storage lacks the note
   */
  public static Command found(String noteId, long version, String path) {
    return Command.tree(new TreeCommand(TreeStep.FOUND, noteId).setPath(path).setVersion(version));
  }
}
