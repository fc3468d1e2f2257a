// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.LocalTree;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.notes.wire.TreeOperation;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changes of other servers to this server's tree of notes. It calls Zeppelin's own methods,
 * because each release keeps the tree differently. The storage is not written, because it has the
 * changes already.
 */
@TouchesZeppelin("repeat in this server's tree of notes what another server did")
public final class ZeppelinTree implements LocalTree {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinTree.class);
  private static final int MORE_LOOKS = 3;
  private static final long LOOK_PAUSE_MILLIS = 50;

  private final NoteManager notes;
  private final NotebookRepo storage;
  private final ZeppelinRelease zeppelin;
  private final Predicate<String> inUse;
  private final Predicate<String> unsaved;
  private final Runnable changed;
  private final Consumer<Collection<String>> moved;
  private final Runnable compareLater;
  private final NewNotes newNotes;
  private final ThreadFlag following = new ThreadFlag();

  /**
   * @param inUse whether only this server's memory has the current copy of a note
   * @param unsaved whether the owner of a note that the storage lacks is still saving it
   * @param changed called when the list of notes has changed
   * @param moved called with the ids of notes whose folder another server has moved
   * @param compareLater calls {@link #reread} again after a moment
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public ZeppelinTree(
      NoteManager notes,
      NotebookRepo storage,
      ZeppelinRelease zeppelin,
      Predicate<String> inUse,
      Predicate<String> unsaved,
      Runnable changed,
      Consumer<Collection<String>> moved,
      Runnable compareLater,
      LongSupplier nanoTicker) {
    this.notes = notes;
    this.storage = storage;
    this.zeppelin = zeppelin;
    this.inUse = inUse;
    this.unsaved = unsaved;
    this.changed = changed;
    this.moved = moved;
    this.compareLater = compareLater;
    this.newNotes = new NewNotes(nanoTicker);
  }

  /** True while the calling thread applies changes of another server. */
  public boolean following() {
    return following.isSet();
  }

  /** Id of the note at that path. */
  public Optional<String> noteAt(String path) {
    return notes.getNotesInfo().entrySet().stream()
        .filter(note -> note.getValue().equals(path))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether there is a note at that path. */
  boolean isTaken(String path) {
    return notes.containsNote(path);
  }

  /** Path of the note; empty when the list has no such note. */
  public Optional<String> path(String noteId) {
    return Optional.ofNullable(notes.getNotesInfo().get(noteId));
  }

  /** Ids of the notes whose paths a method of {@code NoteManager} changes. */
  public Collection<String> changes(String method, Object[] arguments) {
    String subject = arguments.length == 0 ? "" : String.valueOf(arguments[0]);
    switch (method) {
      case "moveNote":
      case "removeNote":
        return List.of(subject);
      case "moveFolder":
      case "removeFolder":
        return in(subject);
      default:
        return List.of();
    }
  }

  /** Ids of the notes in the folder and below. */
  public Collection<String> in(String folder) {
    return FolderMove.of(notes.getNotesInfo(), folder, "/").paths().keySet();
  }

  /** Call this when Zeppelin has added the note to the list, and before it writes the file. */
  void added(String noteId) {
    newNotes.add(noteId);
  }

  /** Call this when this server has saved the note. */
  public void saved(String noteId) {
    newNotes.saved(noteId);
  }

  public boolean has(String noteId) {
    return notes.getNotesInfo().containsKey(noteId);
  }

  @Override
  public void follow(List<TreeChange> changes) {
    for (TreeChange change : changes) {
      try {
        following.run(() -> follow(change));
      } catch (IOException | RuntimeException e) {
        LOGGER.warn("Change of the tree of notes not applied: {}", change, e);
      }
    }
    changed.run();
  }

  private void follow(TreeChange change) throws IOException {
    String subject = change.getSubject();
    boolean known = notes.getNotesInfo().containsKey(subject);
    switch (change.getOperation()) {
      case ADD_NOTE:
        added(subject);
        if (!known) {
          zeppelin.add(notes, new NoteInfo(subject, change.getPath()));
        }
        break;
      case MOVE_NOTE:
        if (!known) {
          zeppelin.add(notes, new NoteInfo(subject, change.getPath()));
        } else if (!change.getPath().equals(notes.getNotesInfo().get(subject))) {
          move(subject, change.getPath());
        }
        break;
      case REMOVE_NOTE:
        if (known) {
          notes.removeNote(subject, AuthenticationInfo.ANONYMOUS);
        }
        break;
      case MOVE_FOLDER:
        notes.moveFolder(subject, change.getPath(), AuthenticationInfo.ANONYMOUS);
        moved.accept(in(change.getPath()));
        break;
      case REMOVE_FOLDER:
        notes.removeFolder(subject, AuthenticationInfo.ANONYMOUS);
        break;
      case REREAD:
        // The whole tree is compared with the storage after this thread has finished.
        break;
      default:
        throw new IOException("This release does not support the change: " + change);
    }
  }

  private void move(String noteId, String path) throws IOException {
    if (inUse.test(noteId)) {
      notes.moveNote(noteId, path, AuthenticationInfo.ANONYMOUS);
    } else {
      // To move a note, Zeppelin since 0.11 reads it from the storage.
      notes.removeNote(noteId, AuthenticationInfo.ANONYMOUS);
      zeppelin.add(notes, new NoteInfo(noteId, path));
    }
  }

  @Override
  public void showChanges() {
    changed.run();
  }

  @Override
  public void reread(Check right) throws IOException {
    Map<String, NoteInfo> stored = storage.list(AuthenticationInfo.ANONYMOUS);
    Set<String> gone = new HashSet<>(notes.getNotesInfo().keySet());
    gone.removeAll(stored.keySet());
    Set<String> beingSaved = forgetSaved(gone);
    if (gone.removeIf(noteId -> beingSaved.contains(noteId) || unsaved.test(noteId))) {
      // Zeppelin lists a new note before it writes the file.
      compareLater.run();
    }
    // A folder that is not mounted is empty.
    right.require();
    // Removals come first, because a removed note may have had the path of another one.
    List<TreeChange> changes =
        gone.stream()
            .map(noteId -> step(TreeOperation.REMOVE_NOTE, noteId, null))
            .collect(Collectors.toList());
    Map<String, String> present = new HashMap<>(notes.getNotesInfo());
    present.keySet().retainAll(stored.keySet());
    Map<String, String> wanted = new HashMap<>();
    stored.values().forEach(note -> wanted.put(note.getId(), note.getPath()));
    for (MoveOrder.Move move : MoveOrder.of(present, wanted)) {
      changes.add(step(TreeOperation.MOVE_NOTE, move.noteId(), move.path()));
    }
    follow(changes);
  }

  /**
   * Reduces the set to notes that are really missing in the storage. When Zeppelin saves a note, it
   * deletes the old file before it renames the new one, so a single listing may lack an existing
   * note.
   *
   * @return the new notes that were not saved when a listing began. It may lack them even if they
   *     are saved before it ends
   */
  private Set<String> forgetSaved(Set<String> missing) throws IOException {
    Set<String> beingSaved = new HashSet<>();
    for (int look = 1; look <= MORE_LOOKS && !missing.isEmpty(); look++) {
      try {
        TimeUnit.MILLISECONDS.sleep(LOOK_PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("Interrupted while the storage was listed", e);
      }
      missing.stream().filter(newNotes::contains).forEach(beingSaved::add);
      missing.removeAll(storage.list(AuthenticationInfo.ANONYMOUS).keySet());
    }
    return beingSaved;
  }

  /**
   * The change that a method of Zeppelin's {@code NoteManager} makes; empty when it does not change
   * the tree.
   */
  public static Optional<TreeChange> step(String method, Object[] arguments) {
    switch (method) {
      case "addNote":
        Note note = (Note) arguments[0];
        return Optional.of(step(TreeOperation.ADD_NOTE, note.getId(), note.getPath()));
      case "moveNote":
        return Optional.of(
            step(TreeOperation.MOVE_NOTE, (String) arguments[0], (String) arguments[1]));
      case "removeNote":
        return Optional.of(step(TreeOperation.REMOVE_NOTE, (String) arguments[0], null));
      case "moveFolder":
        return Optional.of(
            step(TreeOperation.MOVE_FOLDER, (String) arguments[0], (String) arguments[1]));
      case "removeFolder":
        return Optional.of(step(TreeOperation.REMOVE_FOLDER, (String) arguments[0], null));
      default:
        return Optional.empty();
    }
  }

  private static TreeChange step(TreeOperation operation, String subject, String path) {
    TreeChange change = new TreeChange(operation, subject);
    return path == null ? change : change.setPath(path);
  }
}
