// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Calls from the hooks about notes and the tree of notes. Any thread may call. */
@TouchesZeppelin("name what woven code passes on")
public interface ClusterNotes {

  /** The field of a stored note that has the personalised paragraphs of all users. */
  String PERSONAL_FIELD = "clusterPersonal";

  /**
   * Adds a note to this server's list if another server has added it a moment ago.
   *
   * @return false if Zeppelin must not find the note for the request of the calling thread
   */
  boolean findNote(String noteId);

  /**
   * Takes over a user's reload of an open note. Zeppelin then answers with the note in memory.
   *
   * @return false if Zeppelin must reload the note itself
   */
  boolean reloads(String noteId);

  /** Whether this server's list has the note. */
  boolean isListed(String noteId);

  /**
   * True while the calling thread updates Zeppelin's memory for the module. Zeppelin then runs its
   * own code, instead of the methods below. Their exceptions have messages for the user.
   */
  boolean isFollowing();

  /** Called before Zeppelin writes to its storage. Returns true if it must not. */
  boolean skipsStorage();

  void addNote(Note note, AuthenticationInfo subject) throws IOException;

  void saveNote(Note note, AuthenticationInfo subject) throws IOException;

  /** Called before a note gets this configuration. Can change the schedule in it. */
  void configures(Note note, Map<String, Object> config) throws IOException;

  /** Called before Zeppelin changes the name of a note in memory. */
  void rename(Note note, String name) throws IOException;

  void moveNote(String noteId, String path, AuthenticationInfo subject) throws IOException;

  void removeNote(String noteId) throws IOException;

  void moveFolder(String from, String to, AuthenticationInfo subject) throws IOException;

  /** Moves all notes out of the trash. */
  void restoreAll(AuthenticationInfo subject) throws IOException;

  /** Returns the result of {@code NoteManager.removeFolder}. */
  List<?> removeFolder(String folder, AuthenticationInfo subject) throws IOException;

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

  /** Called before a note is converted to JSON. The result is run afterwards. */
  Runnable serializes(Note note);

  /** Returns the JSON to use instead of Zeppelin's. It differs only for a storage. */
  String serialized(Note note, String json);

  /** Called before Zeppelin parses a note. Throws if the module needs only the text. */
  void parses(String json);

  /** Called when Zeppelin has made a note from this JSON. */
  void parsed(Note note, String json);

  /**
   * True if this thread's request for a completion must not change the paragraph: its page has the
   * script of the module, or its user's changes need a confirmation.
   */
  boolean completesInCopy();

  /**
   * Called when Zeppelin has parsed a file that a user imports.
   *
   * @throws IOException if the note is too large, with a message for the user
   */
  void imports(Note note) throws IOException;

  /** True if the note would be too large with the output that a running paragraph has so far. */
  boolean lacksRoom(Paragraph paragraph, List<InterpreterResultMessage> output);

  /**
   * Returns the JSON of an answer that contains a whole note or a paragraph.
   *
   * @param gson that of Zeppelin's websocket; null for an answer of the REST API
   */
  String json(Object gson, Object answer);

  /** Called before Zeppelin or the module uses a paragraph of a personalised note. */
  void foundPersonalised(Note note, Paragraph paragraph);

  /** Returns the group of the same interpreter setting for the user of the present message. */
  InterpreterGroup groupOfSender(Note note, InterpreterGroup other);

  /** Returns true if the progress of a paragraph is not for all users, and has been sent. */
  boolean narrowsProgress(Paragraph paragraph, int percent);

  /** True if the copy of the paragraph for its user has a job, and so a status of its own. */
  boolean keepsUserStatus(Paragraph shared);

  /**
   * Called before Zeppelin resets the paragraphs of a note that it has parsed.
   *
   * @return what to do afterwards; null for nothing
   */
  Runnable reads(Note note);

  /** True while the calling thread reads a note in order to continue its running paragraphs. */
  boolean keepsRunning();
}
