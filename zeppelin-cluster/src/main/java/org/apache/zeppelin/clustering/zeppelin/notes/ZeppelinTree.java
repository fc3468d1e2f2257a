// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.tree.LocalTree;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list and the folders of Zeppelin's {@code NoteManager}. Nothing else changes them: when
 * Zeppelin adds or saves a note, the note has the path from this list. Any thread may call.
 */
@TouchesZeppelin("let this server's list of notes follow the tree")
public final class ZeppelinTree implements LocalTree {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinTree.class);

  /**
   * Set while Zeppelin's own code runs for this class; true when it has called the storage. Static,
   * because the list changes before the hooks can reach this object.
   */
  private static final ThreadLocal<Boolean> STORAGE_CALLED = new ThreadLocal<>();

  private final NoteManager notes;
  private final ZeppelinRelease zeppelin;
  private final Listener listener;

  /** Receives the changes of the list. Must not block. */
  @FunctionalInterface
  public interface Listener {
    void changed(List<String> moved, List<String> removed);
  }

  public ZeppelinTree(NoteManager notes, ZeppelinRelease zeppelin, Listener listener) {
    this.notes = notes;
    this.zeppelin = zeppelin;
    this.listener = listener;
  }

  /** True while the calling thread runs Zeppelin's own code on behalf of this class. */
  public static boolean isInside() {
    return STORAGE_CALLED.get() != null;
  }

  /** Called before Zeppelin writes to its storage. Returns true if it must not. */
  public static boolean skipsStorage() {
    if (isInside()) {
      STORAGE_CALLED.set(true);
    }
    return isInside();
  }

  /** Returns whether the action has called the storage. */
  private static boolean inside(OwnerAction action) throws IOException {
    STORAGE_CALLED.set(false);
    try {
      action.run();
      return STORAGE_CALLED.get();
    } finally {
      STORAGE_CALLED.remove();
    }
  }

  @Override
  public Map<String, String> paths() {
    return notes.getNotesInfo();
  }

  /** Path of the note; empty when the list has no such note. */
  public Optional<String> path(String noteId) {
    return Optional.ofNullable(paths().get(noteId));
  }

  public boolean has(String noteId) {
    return paths().containsKey(noteId);
  }

  /** Id of the note at that path. */
  public Optional<String> noteAt(String path) {
    return node(path).map(NoteManager.NoteNode::getNoteId);
  }

  /** The notes in a folder and below. */
  public List<NoteManager.NoteNode> in(String folder) {
    return folder(folder).map(NoteManager.Folder::getNoteNodeRecursively).orElse(List.of());
  }

  private Optional<NoteManager.Folder> folder(String path) {
    Optional<NoteManager.Folder> folder = Optional.of(notes.getOrCreateFolder("/"));
    for (String name : Splitter.on('/').omitEmptyStrings().split(NoteTree.folder(path))) {
      folder = folder.map(parent -> parent.getFolder(name));
    }
    return folder;
  }

  private Optional<NoteManager.NoteNode> node(String path) {
    String normal = NoteTree.normal(path);
    return folder(parent(normal)).map(folder -> folder.getNote(name(normal)));
  }

  static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  @Override
  public void apply(Map<String, Optional<String>> changes) {
    List<String> moved = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    changes.forEach(
        (noteId, path) -> {
          if (has(noteId) && !path.equals(path(noteId))) {
            (path.isEmpty() ? removed : moved).add(noteId);
          }
        });
    // Removals come first, because other notes can get their paths.
    removed.forEach(noteId -> change(noteId, () -> remove(noteId)));
    changes.forEach(
        (noteId, path) -> path.ifPresent(wanted -> change(noteId, () -> put(noteId, wanted))));
    listener.changed(moved, removed);
  }

  private synchronized void change(String noteId, OwnerAction change) {
    try {
      inside(change);
    } catch (IOException | RuntimeException e) {
      LOGGER.error("List of notes does not follow the tree note={}", noteId, e);
    }
  }

  private void remove(String noteId) throws IOException {
    String path = paths().get(noteId);
    notes.removeNote(noteId, AuthenticationInfo.ANONYMOUS);
    folder(parent(path)).ifPresent(ZeppelinTree::prune);
  }

  /** Other threads look notes up meanwhile, so a note leaves its former folder last. */
  private void put(String noteId, String path) throws IOException {
    Optional<String> other = noteAt(path);
    if (other.filter(noteId::equals).isPresent()) {
      paths().put(noteId, path);
      return;
    }
    if (other.isPresent()) {
      // It gets its new path later in the same change.
      put(other.get(), path + " (" + other.get() + ")");
    }
    Optional<NoteManager.NoteNode> present =
        path(noteId).flatMap(this::node).filter(node -> node.getNoteId().equals(noteId));
    if (present.isEmpty()) {
      zeppelin.add(notes, new NoteInfo(noteId, path));
      return;
    }
    NoteManager.Folder former = present.get().getParent();
    present.get().setNotePath(path);
    NoteManager.Folder folder = notes.getOrCreateFolder(parent(path));
    present.get().setParent(folder);
    folder.getNotes().put(name(path), present.get());
    former.removeNote(name(paths().put(noteId, path)));
    prune(former);
  }

  private static void prune(NoteManager.Folder folder) {
    if (folder.getParent() != null
        && folder.getNotes().isEmpty()
        && folder.getFolders().isEmpty()) {
      folder.getParent().getFolders().remove(folder.getName(), folder);
      prune(folder.getParent());
    }
  }

  /**
   * Gives a note in memory its path from the list.
   *
   * @throws IOException if the note was removed, with a message for the user
   */
  synchronized String place(Note note) throws IOException {
    String path = paths().get(note.getId());
    if (path == null || note.isRemoved()) {
      throw removed(note);
    }
    note.setPath(path);
    return path;
  }

  /** Makes a new note the one in memory. The list has its path already. */
  synchronized void add(Note note, AuthenticationInfo user) throws IOException {
    String path = place(note);
    notes.getOrCreateFolder(parent(path)).removeNote(name(path));
    inside(() -> notes.addNote(note, user));
  }

  /**
   * Does what Zeppelin does in memory when it saves a note.
   *
   * @return whether Zeppelin would write the note
   */
  synchronized boolean save(Note note, AuthenticationInfo user) throws IOException {
    place(note);
    return inside(() -> notes.saveNote(note, user));
  }

  /** The error for a note that must not be saved any more. */
  public static IOException removed(Note note) {
    return new IOException(
        "Note "
            + note.getPath()
            + " was not saved: it was removed, or loaded again from the storage. Reload the page"
            + " to see the saved version");
  }
}
