// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.ClusterTree;
import org.apache.zeppelin.clustering.notes.OpenNotes;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.notes.wire.TreeOperation;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.access.PermissionGateway;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.exception.NotePathAlreadyExistsException;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks the tree of notes while Zeppelin changes it on this server, and publishes the changes to
 * the other servers. Any thread may call.
 */
@TouchesZeppelin("tell the other servers what was done in the tree of notes")
public final class TreeChanges {

  private static final Logger LOGGER = LoggerFactory.getLogger(TreeChanges.class);

  /** Methods that add notes and change nothing else in the tree. */
  private static final Set<String> ADDING =
      Set.of("createNote", "importNote", "cloneNote", "addNote");

  /** Methods that remove notes from the storage, not those that move them to the trash. */
  private static final Set<String> REMOVING =
      Set.of("removeNote", "removeCorruptedNote", "removeFolder", "emptyTrash");

  private final ZeppelinTree localTree;
  private final NoteFinder finder;
  private final ClusterTree tree;
  private final OpenNotes openNotes;
  private final NoteRights rights;
  private final Permissions permissions;
  private final PermissionGateway firstPermissions;
  private final AdoptingTree.Step adopt;
  private final AdoptingTree.Step requireRemovable;
  private final Consumer<String> removed;

  /**
   * @param firstPermissions determines the permissions of new notes
   * @param adopt imports the permissions of notes that the cluster has none for
   * @param requireRemovable fails while no notes can be removed, with a message for the user
   * @param removed called with the id of a note that Zeppelin has removed on this server
   */
  public TreeChanges(
      ZeppelinTree localTree,
      NoteFinder finder,
      ClusterTree tree,
      OpenNotes openNotes,
      NoteRights rights,
      Permissions permissions,
      PermissionGateway firstPermissions,
      AdoptingTree.Step adopt,
      AdoptingTree.Step requireRemovable,
      Consumer<String> removed) {
    this.localTree = localTree;
    this.finder = finder;
    this.tree = tree;
    this.openNotes = openNotes;
    this.rights = rights;
    this.permissions = permissions;
    this.firstPermissions = firstPermissions;
    this.adopt = adopt;
    this.requireRemovable = requireRemovable;
    this.removed = removed;
  }

  /**
   * Locks the tree of notes for a change by the calling thread.
   *
   * @param method of {@code NoteManager}, or of {@code Notebook} if there are no arguments
   * @param arguments null for a method of {@code Notebook}
   * @throws IOException if the tree cannot be changed now, with a message for the user
   */
  public void begin(String method, Object[] arguments) throws IOException {
    if (ADDING.contains(method)) {
      tree.beginAdding();
    } else {
      tree.begin();
    }
    boolean begun = false;
    try {
      if (REMOVING.contains(method)) {
        requireRemovable.run();
      }
      if (method.equals("addNote")) {
        add((Note) arguments[0], (AuthenticationInfo) arguments[1]);
      } else if (arguments != null) {
        Collection<String> notes = localTree.changes(method, arguments);
        check(method, arguments, notes);
        if (!notes.isEmpty()) {
          tree.lockPaths(notes);
        }
        if (REMOVING.contains(method)) {
          finder.removing(notes);
        }
      }
      begun = true;
    } finally {
      if (!begun) {
        tree.end();
      }
    }
  }

  /**
   * Checks the paths of a change. When Zeppelin moves or removes a folder, it changes the storage
   * first, so a path that is not in the list of notes must not reach the storage.
   */
  private void check(String method, Object[] arguments, Collection<String> notes)
      throws IOException {
    if (method.equals("moveNote")) {
      String to = (String) arguments[1];
      StoragePath.requireMove(localTree.path((String) arguments[0]).orElse(to), to);
    } else if (method.equals("moveFolder")) {
      StoragePath.requireFolder((String) arguments[0]);
      StoragePath.requireFolder((String) arguments[1]);
    } else if (method.equals("removeFolder")) {
      String folder = (String) arguments[0];
      StoragePath.requireFolder(folder);
      if (notes.isEmpty() && !folder.equals("/" + NoteManager.TRASH_FOLDER)) {
        throw new IOException("There is no folder " + folder);
      }
      rights.requireOwner(notes, NoteRights.names((AuthenticationInfo) arguments[1]));
    }
  }

  private void add(Note note, AuthenticationInfo user) throws IOException {
    StoragePath.requireNote(note.getPath());
    openNotes
        .requests()
        .add(
            tree,
            note.getId(),
            note.getPath(),
            session -> firstPermissions.ofNew(session, note.getId(), user),
            () -> notAdded(note.getId()));
  }

  /**
   * Publishes the calling thread's change to the other servers and unlocks the tree.
   *
   * @param failure null if the change succeeded
   */
  public void end(String method, Object[] arguments, Throwable failure) {
    try {
      if (arguments != null && failure == null) {
        ZeppelinTree.step(method, arguments).ifPresent(this::did);
      } else if (arguments != null) {
        undone(method, arguments, failure);
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("List of notes may differ from the storage after a change method={}", method, e);
    } finally {
      tree.end();
    }
  }

  private void undone(String method, Object[] arguments, Throwable failure) throws IOException {
    if (method.equals("addNote")) {
      notAdded(((Note) arguments[0]).getId());
    }
    if (!(failure instanceof NotePathAlreadyExistsException)) {
      // The change may have reached only the storage or only the list. Without a majority, the
      // storage may not show it yet.
      tree.compareLater();
      notesAdded();
    }
  }

  private void notAdded(String noteId) {
    openNotes.claimer().created(noteId);
    openNotes.releaser().releaseNew(noteId);
    permissions.gone(List.of(noteId));
  }

  /** Records a completed change of the tree, which the other servers repeat. */
  private void did(TreeChange step) {
    tree.did(step);
    if (step.getOperation() == TreeOperation.ADD_NOTE) {
      localTree.added(step.getSubject());
      openNotes.claimer().created(step.getSubject());
    } else if (step.getOperation() == TreeOperation.REMOVE_NOTE) {
      removed.accept(step.getSubject());
    } else if (step.getOperation() == TreeOperation.MOVE_FOLDER) {
      openNotes.moved(localTree.in(step.getPath()));
    }
  }

  /**
   * Compares the list of notes with the storage. Notes in memory do not change.
   *
   * @throws IOException if this failed; the message names no notes, because the user may not see
   *     all of them
   */
  public void rereadNotes() throws IOException {
    tree.begin();
    try {
      localTree.reread(tree::requireRight);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Notes not reloaded from the storage", e);
      throw new IOException(
          "The list of notes was not reloaded, because the storage could not be read. Try again");
    } finally {
      tree.end();
    }
  }

  /**
   * Call this when this server has reloaded its list of notes. The storage may contain new notes,
   * so the other servers reload their lists too.
   */
  public void notesReloaded() throws IOException {
    tree.begin();
    try {
      tree.did(new TreeChange(TreeOperation.REREAD, ""));
      adopt.run();
    } finally {
      tree.end();
    }
  }

  /**
   * Updates the lists of all servers after this server has written notes directly to the storage.
   */
  public void notesAdded() throws IOException {
    tree.begin();
    try {
      // First: the other servers compare their trees even if this one cannot.
      tree.did(new TreeChange(TreeOperation.REREAD, ""));
      localTree.reread(tree::requireRight);
      adopt.run();
    } finally {
      tree.end();
    }
  }

  /** Uses a stored note. */
  @FunctionalInterface
  public interface NoteAction {
    void run(String noteId) throws IOException;
  }

  /**
   * Runs an action for several stored notes at the same time, while no server can open, move or
   * remove them. Skips the notes that a server has open.
   *
   * @return the notes for which this has failed, with the reasons
   */
  Map<String, Exception> whileClosed(Collection<String> noteIds, NoteAction action)
      throws IOException {
    Map<String, Exception> failures = new ConcurrentHashMap<>();
    tree.begin();
    try {
      DaemonThreads.forEach(
          "cluster-closed-notes",
          noteIds,
          noteId -> {
            try {
              openNotes.claimer().whileUnused(noteId, () -> action.run(noteId));
            } catch (IOException | RuntimeException e) {
              failures.put(noteId, e);
            }
          });
    } finally {
      tree.end();
    }
    return failures;
  }

  /**
   * Runs an action on the stored note while no server can open, move or remove the note.
   *
   * @return false if a server has the note open; the action did not run then
   */
  public boolean whileClosed(String noteId, OwnerAction action) throws IOException {
    tree.begin();
    try {
      return openNotes.claimer().whileUnused(noteId, action);
    } finally {
      tree.end();
    }
  }
}
