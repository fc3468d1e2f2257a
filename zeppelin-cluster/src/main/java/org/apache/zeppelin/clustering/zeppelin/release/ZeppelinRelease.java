// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.search.SearchService;
import org.apache.zeppelin.socket.NotebookSocket;

/** Adapts this module to one release line of Zeppelin. No other code checks the version. */
@TouchesZeppelin("bridge what differs between releases")
public interface ZeppelinRelease {

  /** Name of the line, for example {@code 0.12}. */
  String line();

  /** Zeppelin's settings, as its main method reads them. */
  ZeppelinConfiguration configuration();

  /** The names of files from which this line reads the paths of notes. */
  default FileNames fileNames() {
    return FileNames.PORTABLE;
  }

  /** Starts Zeppelin's scheduler, if this line does not start it with the server. Repeatable. */
  default void startScheduler() {}

  /** Adds a note that the storage already has to Zeppelin's list. */
  void add(NoteManager notes, NoteInfo note) throws IOException;

  /** Returns what {@code NoteManager.removeFolder} returns, for Zeppelin to clean up. */
  default List<Note> removedWithFolder(List<NoteManager.NoteNode> notes) {
    // Later releases do nothing for notes that have left the list.
    return List.of();
  }

  /**
   * Executes an action on a note. The note is read from the storage unless it is in memory.
   *
   * @param reload true to read the note from the storage in any case
   * @throws IOException when the note cannot be read
   */
  <T> T withNote(NoteManager notes, String noteId, boolean reload, NoteUse<T> use)
      throws IOException;

  /**
   * Removes a note from memory, so that its next use reads it from the storage.
   *
   * @return the object that was in memory; empty if there was none
   */
  Optional<Note> drop(NoteManager notes, String noteId);

  /** Keeps the next reader from replacing a parsed note by the stored one during its save. */
  default void keep(Note note) {}

  /**
   * Executes an action on a note that is completely initialised, so that its paragraphs can run.
   *
   * @throws IOException when the note cannot be read
   */
  <T> T withNote(Notebook notebook, String noteId, NoteUse<T> use) throws IOException;

  /**
   * Creates a connection that represents a remote browser. Zeppelin uses it like that of a browser.
   *
   * @param name for logs
   * @param out receives the messages that Zeppelin sends; must neither block nor throw
   */
  NotebookSocket remoteBrowser(String name, Consumer<String> out);

  /**
   * Makes Zeppelin handle the end of a connection. Only called for releases that send messages
   * under a lock.
   */
  default void closed(NotebookSocket socket, int code, String reason) {
    throw new UnsupportedOperationException("Zeppelin " + line() + " sends without a lock");
  }

  /**
   * Reads a note in its stored format.
   *
   * @param storage from which the text was read
   * @throws IOException when the text is damaged
   */
  Note parse(NotebookRepo storage, String noteId, String json) throws IOException;

  /** Writes Zeppelin's file of permissions. */
  void save(AuthorizationService permissions) throws IOException;

  /**
   * Adds a repository in which Zeppelin searches for dependencies. It replaces one with the same
   * id.
   *
   * @param json in the format of Zeppelin's REST API
   */
  void addRepository(InterpreterSettingManager settings, String json) throws IOException;

  /**
   * Writes a note and its paragraphs to Zeppelin's search index. This replaces their former
   * entries.
   *
   * @throws IOException when the index cannot be written
   */
  void index(SearchService index, Note note) throws IOException;

  /**
   * Removes a note and its paragraphs from Zeppelin's search index.
   *
   * @throws IOException when the index cannot be written
   */
  void removeFromIndex(SearchService index, String noteId) throws IOException;

  /** Closes this server's connections to a process. The process keeps running. */
  void disconnect(RemoteInterpreterProcess process);

  /** The JAX-RS filter for the namespace of this line, javax or jakarta. */
  Class<?> restFilter();

  /** The members that this adapter uses by reflection, without those of all releases. */
  List<NamedMember> namedMembers();
}
