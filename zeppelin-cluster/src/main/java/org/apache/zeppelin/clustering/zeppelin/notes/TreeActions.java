// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.wire.TreeRefusal;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.TreeRefusedException;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.exception.NotePathAlreadyExistsException;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, saves, moves and removes notes instead of Zeppelin's {@code NoteManager}. Any thread may
 * call. The methods throw an {@link IOException} with a message for the user.
 */
@TouchesZeppelin("commit changes of the tree of notes")
public final class TreeActions {

  private static final Logger LOGGER = LoggerFactory.getLogger(TreeActions.class);

  private static final String TRASH = "/" + NoteManager.TRASH_FOLDER + "/";

  /** Suffix that Zeppelin adds to a name that the trash already has. */
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern(" yyyy-MM-dd HH:mm:ss");

  private final ZeppelinTree local;
  private final ClusterTree tree;
  private final NotebookRepo storage;
  private final NoteSaver saver;
  private final Member member;

  /** The other parts of this server. */
  public interface Member {
    /** Returns a note in memory; empty unless this server owns it and can read it. */
    Optional<Note> owned(String noteId) throws IOException;

    /** Saves as Zeppelin does, so that schedule, jobs and search follow. */
    void save(Note note, AuthenticationInfo user) throws IOException;

    /** Returns the permissions of a note that the calling thread creates or clones. */
    Permission firstPermission(AuthenticationInfo user);

    /** Gives the storage what the first save of a draft commits. */
    void addDraft(NewNote note) throws IOException;

    /** Returns the names that must own a note; empty if the user may change any note. */
    Optional<Set<String>> actor(AuthenticationInfo user);

    /** Fails while no note can be removed. */
    void requireRemovable() throws IOException;
  }

  public TreeActions(
      ZeppelinTree local, ClusterTree tree, NotebookRepo storage, NoteSaver saver, Member member) {

    this.local = local;
    this.tree = tree;
    this.storage = storage;
    this.saver = saver;
    this.member = member;
  }

  /** Adds a user's new note as a draft. Its first save creates it. */
  public void add(Note note, AuthenticationInfo user) throws IOException {
    NewNote first = new NewNote(note.getId(), note.getPath(), member.firstPermission(user).entry());
    add(note, user, first.createdBy(user.getUser()).with(ParagraphUsers.ofNew(note.getId(), user)));
  }

  /**
   * The same, for a note with other permissions, or with a history. Returns the log index of its
   * claim.
   */
  public long add(Note note, AuthenticationInfo user, NewNote first) throws IOException {
    String path = NoteTree.normal(note.getPath());
    StoragePath.requireNote(path);
    try {
      return tree.add(
          note.getId(),
          path,
          () -> {
            member.addDraft(first);
            local.add(note, user);
          });
    } catch (TreeRefusedException e) {
      throw aboutNote(note.getId(), e);
    }
  }

  /**
   * Writes a note. Zeppelin would do that under one lock for all notes.
   *
   * @return whether the note was written
   */
  public boolean save(Note note, AuthenticationInfo user) throws IOException {
    if (!local.save(note, user)) {
      return false;
    }
    saver.save(note.getId(), note, () -> storage.save(note, user));
    return true;
  }

  public void moveNote(String noteId, String to, AuthenticationInfo user) throws IOException {
    Optional<String> previous = local.path(noteId);
    move(noteId, to);
    try {
      Optional<Note> note = member.owned(noteId);
      // The text of a note contains its name.
      if (note.isPresent()
          && !previous
              .map(ZeppelinTree::name)
              .equals(Optional.of(ZeppelinTree.name(local.place(note.get()))))) {
        member.save(note.get(), user);
      }
    } catch (IOException e) {
      LOGGER.warn("Note not saved after its move note={}", noteId, e);
    }
  }

  /** Called before Zeppelin changes the name of a note in memory, which it then saves. */
  public void rename(Note note, String name) throws IOException {
    Optional<String> present = local.path(note.getId());
    if (present.isPresent() && name != null && !name.equals(note.getName())) {
      String path = ZeppelinTree.parent(present.get()) + ZeppelinTree.name(name);
      if (!path.equals(present.get())) {
        move(note.getId(), path);
      }
    }
  }

  private void move(String noteId, String to) throws IOException {
    String path = NoteTree.normal(to);
    StoragePath.requireMove(local.path(noteId).orElse(path), path);
    try {
      tree.moveNote(noteId, path);
    } catch (TreeRefusedException e) {
      throw aboutNote(noteId, e);
    }
  }

  @SuppressWarnings("ReferenceEquality") // A new claim loads another object.
  public void removeNote(String noteId) throws IOException {
    Optional<Note> note = member.owned(noteId);
    try {
      member.requireRemovable();
      tree.removeNote(noteId);
    } catch (TreeRefusedException e) {
      throw aboutNote(noteId, e);
    } catch (IOException | RuntimeException e) {
      // Zeppelin has marked the note, so that it could not be saved any more.
      if (note.isPresent() && note.get() == member.owned(noteId).orElse(null)) {
        note.get().setRemoved(false);
      }
      throw e;
    }
  }

  private static IOException aboutNote(String noteId, TreeRefusedException refusal) {
    return refusal.reason() == TreeRefusal.PATH_TAKEN
        ? new NotePathAlreadyExistsException("Note '" + refusal.detail() + "' existed")
        : new IOException("There is no note " + noteId, refusal);
  }

  /**
   * Moves a folder. If the new path has notes, the folders are merged; plain Zeppelin would delete
   * those notes.
   */
  public void moveFolder(String from, String to, AuthenticationInfo user) throws IOException {
    String source = NoteTree.folder(from);
    String target = NoteTree.folder(to);
    Map<String, String> paths = new HashMap<>();
    for (NoteManager.NoteNode node : local.in(source)) {
      local
          .path(node.getNoteId())
          .filter(path -> path.startsWith(source))
          .ifPresent(path -> paths.put(node.getNoteId(), target + path.substring(source.length())));
    }
    StoragePath.requireFolderMove(withoutSlash(source), withoutSlash(target), paths.values());
    try {
      try {
        tree.moveFolder(source, target, member.actor(user));
      } catch (TreeRefusedException e) {
        if (e.reason() != TreeRefusal.PATH_TAKEN || !target.startsWith(TRASH)) {
          throw e;
        }
        String other =
            withoutSlash(target) + SUFFIX.format(LocalDateTime.now(ZoneId.systemDefault()));
        tree.moveFolder(source, other, member.actor(user));
      }
    } catch (TreeRefusedException e) {
      refuseFolder(source, e);
    }
  }

  public void restoreAll(AuthenticationInfo user) throws IOException {
    moveFolder(TRASH, "/", user);
  }

  /** Removes a folder, and returns the notes that it had in this server's list. */
  public List<NoteManager.NoteNode> removeFolder(String path, AuthenticationInfo user)
      throws IOException {
    String folder = NoteTree.folder(path);
    member.requireRemovable();
    List<NoteManager.NoteNode> notes = new ArrayList<>(local.in(folder));
    try {
      tree.removeFolder(folder, member.actor(user));
    } catch (TreeRefusedException e) {
      refuseFolder(folder, e);
    }
    notes.removeIf(node -> local.has(node.getNoteId()));
    return notes;
  }

  /** Returns only if the refusal is no error: the trash can be empty. */
  private void refuseFolder(String folder, TreeRefusedException refusal) throws IOException {
    if (refusal.reason() == TreeRefusal.NOT_OWNER) {
      throw NoteRights.notOwner(tree.latest(), folder, Integer.parseInt(refusal.detail()));
    }
    if (refusal.reason() == TreeRefusal.PATH_TAKEN) {
      throw new IOException(
          "Folder "
              + withoutSlash(folder)
              + " was not moved: there is already a note "
              + refusal.detail()
              + ". Rename one of the two notes, then try again");
    }
    if (!folder.equals(TRASH)) {
      throw new IOException("There is no folder " + withoutSlash(folder), refusal);
    }
  }

  private static String withoutSlash(String folder) {
    return folder.substring(0, folder.length() - 1);
  }
}
