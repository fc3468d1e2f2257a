// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Calls from the hooks about notes and the tree of notes. Any thread may call. */
@TouchesZeppelin("name what woven code passes on")
public interface ClusterNotes {

  /** Adds a note to this server's list if the storage has it and the list does not. */
  void findNote(NoteManager notes, NotebookRepo storage, String noteId) throws IOException;

  /** False while something runs in this server's copy of the note. */
  boolean mayReload(String noteId);

  /** Whether this server's list has the note. */
  boolean isListed(String noteId);

  /**
   * Called before the calling thread changes the tree of notes. Calls can be nested.
   *
   * @param method name of the method of {@code NoteManager} or {@code Notebook} that is about to
   *     run
   * @param arguments null for a method of {@code Notebook}, which calls methods of {@code
   *     NoteManager}
   * @return true if {@link #treeChangeEnds} must be called afterwards
   * @throws IOException if the tree cannot be changed now
   */
  boolean treeChangeBegins(String method, Object[] arguments) throws IOException;

  /**
   * Called when the calling thread has finished a change of the tree.
   *
   * @param arguments null for a method of {@code Notebook}
   * @param failure why the change is incomplete; null when it is complete
   */
  void treeChangeEnds(String method, Object[] arguments, Throwable failure);

  /**
   * Moves a folder of notes, instead of Zeppelin.
   *
   * @throws IOException if the folder was not moved; the message is for the user
   */
  void moveFolder(String from, String to, AuthenticationInfo subject) throws IOException;

  /**
   * Called before the calling thread saves a note. The path of the note does not change until
   * {@link #saveEnds}.
   *
   * @return true if {@link #saveEnds} must be called afterwards
   * @throws IOException if the note cannot be saved; the message is for the user
   */
  boolean saveBegins(Note note, AuthenticationInfo subject) throws IOException;

  /**
   * Called when the calling thread has saved the note or failed to save it.
   *
   * @param completed false if it failed
   * @throws IOException if the note was not saved after all; the message is for the user
   */
  void saveEnds(Note note, boolean completed) throws IOException;

  /**
   * Called before the calling thread moves or removes notes in the storage.
   *
   * @throws IOException if other servers may be changing the tree
   */
  void requireTree() throws IOException;

  /**
   * True while the calling thread repeats a change of another server. The storage already contains
   * that change.
   */
  boolean storageIsAhead();

  /**
   * Called before a note is written to the storage.
   *
   * @throws IOException if this server does not own the note
   */
  void requireOwned(String noteId) throws IOException;

  /**
   * True while this server's copy of the note may be newer than the storage. Zeppelin must not
   * unload the note then.
   */
  boolean keepsLoaded(String noteId);
}
