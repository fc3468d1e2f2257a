// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists, moves and removes the paths of notes in the metadata. Only a thread that holds the lock of
 * the tree of notes changes them. Any thread may list them.
 *
 * <p>A change starts from a linearizable read. This server's copy of the metadata can lack a note
 * that its owner has just saved.
 */
final class NotePaths {

  private static final Logger LOG = LoggerFactory.getLogger(NotePaths.class);

  /** A request may have 10,000 commands. */
  private static final int NOTES_PER_REQUEST = 3_000;

  private final Metadata metadata;

  /** The notes of the former storage of this server. Empty until it has listed them. */
  private volatile Optional<Collection<String>> former = Optional.empty();

  NotePaths(Metadata metadata) {
    this.metadata = metadata;
  }

  /**
   * The paths of all notes by note id. Without a majority, as far as this server has applied the
   * log.
   */
  Map<String, String> list() {
    List<Entry> entries;
    try {
      entries = Blocking.await(metadata.list(Keys.PATH_PREFIX));
    } catch (MetadataException e) {
      // Zeppelin lists the notes while it starts. The tree is compared when this server joins.
      LOG.info(
          "No majority, listing notes from this server's copy of the metadata reason={}",
          e.getMessage());
      entries = metadata.local().list(Keys.PATH_PREFIX);
    }
    return paths(entries);
  }

  /**
   * The paths by note id.
   *
   * @param entries those of {@link Keys#PATH_PREFIX}
   */
  static Map<String, String> paths(List<Entry> entries) {
    Map<String, String> paths = new HashMap<>();
    entries.forEach(entry -> paths.put(noteId(entry), path(entry)));
    return paths;
  }

  /** Call this before notes of another storage are saved. */
  void imports(Collection<String> noteIds) {
    former = Optional.of(List.copyOf(noteIds));
  }

  /** Adds the number of notes that this server still has to import, if it is known. */
  NoteCopies withImport(NoteCopies state) {
    MetadataView view = metadata.local();
    if (view.get(Keys.NOTE_STORE)
        .filter(entry -> !new ImportOrder(entry).includes(metadata.serverId()))
        .isPresent()) {
      return state.setNotesToImport(0);
    }
    // A note gets its path when its import is complete.
    former.ifPresent(
        notes ->
            state.setNotesToImport(
                (int)
                    notes.stream()
                        .filter(id -> view.read(Keys.path(id), Entry::getVersion).isEmpty())
                        .count()));
    return state;
  }

  private static String noteId(Entry entry) {
    return entry.getKey().substring(Keys.PATH_PREFIX.length());
  }

  private static String path(Entry entry) {
    return entry.getValue().getPath().getPath();
  }

  void move(String noteId, String path, List<Command> requireLock) throws IOException {
    // A new note gets its path with its first save.
    if (await(metadata.get(Keys.path(noteId))).isPresent()) {
      commit(List.of(put(noteId, path)), requireLock);
    }
  }

  /** Moves all notes of a folder and its subfolders. */
  void moveFolder(String folder, String to, List<Command> requireLock) throws IOException {
    changeFolder(
        folder,
        requireLock,
        entry -> List.of(put(noteId(entry), to + path(entry).substring(folder.length()))));
  }

  void remove(String noteId, List<Command> requireLock) throws IOException {
    commit(removal(noteId), requireLock);
  }

  /** Removes all notes of a folder and its subfolders. */
  void removeFolder(String folder, List<Command> requireLock) throws IOException {
    changeFolder(folder, requireLock, entry -> removal(noteId(entry)));
  }

  private static Command put(String noteId, String path) {
    return Command.put(new PutCommand(Keys.path(noteId), EntryValue.path(new PathEntry(path))));
  }

  /** Also ends the claim of the owner, who could save the note again as a new one. */
  private static List<Command> removal(String noteId) {
    return List.of(
        EntryCommands.remove(Keys.content(noteId)),
        EntryCommands.remove(Keys.path(noteId)),
        EntryCommands.remove(Keys.note(noteId)));
  }

  private void changeFolder(
      String folder, List<Command> requireLock, Function<Entry, List<Command>> change)
      throws IOException {
    List<Entry> notes = new ArrayList<>(await(metadata.list(Keys.PATH_PREFIX)));
    notes.removeIf(entry -> !path(entry).startsWith(folder + "/"));
    for (int done = 0; done < notes.size(); done += NOTES_PER_REQUEST) {
      List<Command> commands = new ArrayList<>();
      notes.stream().skip(done).limit(NOTES_PER_REQUEST).map(change).forEach(commands::addAll);
      try {
        commit(commands, requireLock);
      } catch (IOException e) {
        if (done == 0) {
          throw e;
        }
        throw new IOException(
            "Only "
                + done
                + " of the "
                + notes.size()
                + " notes in the folder were changed: this server lost its connection to the"
                + " cluster. Repeat the action for the other notes",
            e);
      }
    }
  }

  /**
   * @param requireLock commands that fail if the calling thread has lost the lock of the tree
   */
  private void commit(List<Command> changes, List<Command> requireLock) throws IOException {
    List<Command> commands = new ArrayList<>(requireLock);
    commands.addAll(changes);
    if (await(metadata.commit(commands)).getCode() != ResultCode.OK) {
      throw new IOException(
          "Nothing was changed: this server lost its connection to the cluster. Try again");
    }
  }

  private static <T> T await(CompletableFuture<T> answer) throws IOException {
    try {
      return Blocking.await(answer);
    } catch (MetadataException e) {
      throw new IOException("The list of notes cannot be changed now: " + e.getMessage(), e);
    }
  }
}
