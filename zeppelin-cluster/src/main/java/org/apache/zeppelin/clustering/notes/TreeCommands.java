// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.notes.wire.TreeChanges;
import org.apache.zeppelin.clustering.notes.wire.TreeOperation;

/** Creates the metadata commands that lock, change and unlock the tree of notes. */
final class TreeCommands {

  static final String LOCK = Keys.LOCK_PREFIX + "notes";
  static final String TOPIC = "notes/tree";

  /** Has the version of {@link #LOCK} until the holder of the lock begins to change paths. */
  private static final String PATHS_KEPT = Keys.LOCK_PREFIX + "paths-kept";

  /** Prefix of the keys of paths that are reserved for new notes. */
  static final String RESERVATIONS = LOCK + "/";

  /** Makes all other servers compare their trees with the storage. */
  static final List<TreeChange> COMPARE_ALL = List.of(new TreeChange(TreeOperation.REREAD, ""));

  private TreeCommands() {}

  /**
   * Acquires the lock of the tree.
   *
   * @param version 0 if no server holds the lock, otherwise the version of the entry to replace
   */
  static List<Command> lock(String server, String session, long version) {
    EntryValue holder = EntryValue.lock(new LockEntry(server, session));
    return List.of(
        EntryCommands.requireSession(session),
        EntryCommands.set(LOCK, version, holder, session),
        EntryCommands.remove(PATHS_KEPT),
        EntryCommands.set(PATHS_KEPT, 0, holder, session));
  }

  /** Returns the version of the lock of the tree, if its holder may be changing paths. */
  static Optional<Long> changingPaths(MetadataView view) {
    long kept = EntryCommands.version(view.get(PATHS_KEPT));
    return view.get(LOCK).map(Entry::getVersion).filter(lock -> lock != kept);
  }

  /** Tells future owners of notes that the holder of this version of the lock changes paths. */
  static List<Command> changePaths(String session, long version) {
    return under(session, List.of(EntryCommands.remove(PATHS_KEPT, version)));
  }

  /** The key of a reserved path. Contains a hash, because paths can be longer than keys. */
  static String reservation(String path) {
    return RESERVATIONS + UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8));
  }

  /** Reserves a path for a new note, if no server holds the lock of the tree. */
  static List<Command> reserve(String server, String session, String reservation) {
    EntryValue holder = EntryValue.lock(new LockEntry(server, session));
    return List.of(
        EntryCommands.requireAbsent(LOCK), EntryCommands.set(reservation, 0, holder, session));
  }

  /** Adds the condition that the session is open. */
  static List<Command> under(String session, List<Command> commands) {
    List<Command> all = new ArrayList<>();
    all.add(EntryCommands.requireSession(session));
    all.addAll(commands);
    return all;
  }

  /** Publishes the changes and releases the lock of the tree in one request. */
  static List<Command> done(String server, String session, long version, List<TreeChange> changes) {
    List<Command> commands = new ArrayList<>();
    commands.add(EntryCommands.requireSession(session));
    if (!changes.isEmpty()) {
      commands.add(publish(server, changes));
    }
    for (TreeChange change : changes) {
      if (change.getOperation() == TreeOperation.REMOVE_NOTE) {
        // A removed note has no owner.
        commands.add(EntryCommands.remove(Keys.note(change.getSubject())));
      }
    }
    commands.add(EntryCommands.remove(LOCK, version));
    commands.add(EntryCommands.remove(PATHS_KEPT));
    return commands;
  }

  static Command publish(String server, List<TreeChange> changes) {
    byte[] payload = Codec.encode(new TreeChanges(server, changes));
    return Command.publish(new PublishCommand().setTopic(TOPIC).setPayload(payload));
  }
}
