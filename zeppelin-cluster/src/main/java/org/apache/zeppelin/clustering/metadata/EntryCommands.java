// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.DeleteCommand;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.RequireEntryCommand;
import org.apache.zeppelin.clustering.metadata.wire.RequireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;

/** Creates the commands that change entries. Version 0 means that the key has no entry. */
public final class EntryCommands {

  private EntryCommands() {}

  /** Returns the version of the entry for the other methods. */
  public static long version(Optional<Entry> entry) {
    return entry.map(Entry::getVersion).orElse(0L);
  }

  /** Requires that the session is open. Must be the first command of a request. */
  public static Command requireSession(String session) {
    return Command.requireSession(new RequireSessionCommand(session));
  }

  /** Requires that the key has no entry. */
  public static Command requireAbsent(String key) {
    return remove(key, 0);
  }

  /** Requires this version of the entry and does not change it. Needs format 3. */
  public static Command requireVersion(String key, long version) {
    return Command.requireEntry(new RequireEntryCommand(key, version));
  }

  /** Replaces this version of the entry. */
  public static Command set(String key, long version, EntryValue value) {
    return set(key, version, value, null);
  }

  /**
   * Replaces this version of the entry.
   *
   * @param session the end of this session deletes the entry; null for no session
   */
  public static Command set(String key, long version, EntryValue value, String session) {
    return Command.compareAndSet(
        new CompareAndSetCommand(key, version).setValue(value).setSession(session));
  }

  /** Deletes this version of the entry. */
  public static Command remove(String key, long version) {
    return Command.compareAndSet(new CompareAndSetCommand(key, version));
  }

  /** Keeps a new note in the tree. Commit this with its first save. Needs format 4. */
  public static Command stored(String noteId) {
    return Command.tree(new TreeCommand(TreeStep.STORED, noteId));
  }

  /**
   * Gives a note the path at which a storage has it, unless this version of its path has changed.
   * Needs format 4.
   *
   * @param path null if the storage lacks the note
   */
  public static Command found(String noteId, long version, String path) {
    return Command.tree(new TreeCommand(TreeStep.FOUND, noteId).setPath(path).setVersion(version));
  }

  /** Deletes the entry in any version, if there is one. */
  public static Command remove(String key) {
    return Command.remove(new DeleteCommand(key));
  }
}
