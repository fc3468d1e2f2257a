// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jakarta.RestFilter;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.dep.Repository;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Common part of the adapters for 0.12 and later: jakarta, and a configuration that Zeppelin's main
 * method loads and passes on.
 */
@TouchesZeppelin("bridge what differs between releases")
abstract class SinceRelease012 extends SinceRelease011 {

  private static final NamedMember LOAD =
      new NamedMember(
          "read Zeppelin's settings", "org.apache.zeppelin.conf.ZeppelinConfiguration", "load");

  private static final NamedMember ADD_REPOSITORY =
      new NamedMember(
          "look for dependencies in the repositories of the cluster",
          "org.apache.zeppelin.interpreter.InterpreterSettingManager",
          "addRepository",
          "org.apache.zeppelin.dep.Repository");

  private static final String TO_PARSE = "read an old revision of a note";
  private static final NamedMember PARSER =
      new NamedMember(TO_PARSE, "org.apache.zeppelin.notebook.repo.NotebookRepo", "getNoteParser");
  private static final NamedMember PARSE =
      new NamedMember(
          TO_PARSE,
          "org.apache.zeppelin.notebook.NoteParser",
          "fromJson",
          "java.lang.String",
          "java.lang.String");

  private static final String SESSION = "jakarta.websocket.Session";
  private static final NamedMember SOCKET =
      new NamedMember(
          "let browsers of other servers use this server's notes",
          "org.apache.zeppelin.socket.NotebookSocket",
          "<init>",
          SESSION,
          "java.util.Map");

  @Override
  public final ZeppelinConfiguration configuration() {
    try {
      return (ZeppelinConfiguration) LOAD.call(null);
    } catch (InvocationTargetException e) {
      throw new StartRefusedException("Zeppelin's settings cannot be read: " + e.getCause());
    }
  }

  @Override
  public final void addRepository(InterpreterSettingManager settings, String json)
      throws IOException {
    try {
      ADD_REPOSITORY.call(settings, Repository.fromJson(json));
    } catch (InvocationTargetException e) {
      throw new IOException("The repository cannot be added: " + e.getCause().getMessage(), e);
    }
  }

  @Override
  public final Note parse(NotebookRepo storage, String noteId, String json) throws IOException {
    // Zeppelin lets a user remove a note if the error message says that the note is corrupted.
    return result(noteId, () -> PARSE.call(PARSER.call(storage), noteId, json));
  }

  @Override
  public final Class<?> restFilter() {
    return RestFilter.class;
  }

  @Override
  public final NotebookSocket remoteBrowser(String name, Consumer<String> out) {
    return remoteBrowser(SOCKET, SESSION, name, out);
  }

  /**
   * @param add members by which the release adds a note to its list
   */
  static List<NamedMember> membersWith(NamedMember... add) {
    List<NamedMember> members = new ArrayList<>(List.of(add));
    members.addAll(
        List.of(
            CLOSE,
            PROCESS,
            PROCESS_COMPLETE,
            CACHE,
            DROP,
            SAVE,
            SOCKET,
            LOAD,
            INDEX_NOTE,
            REMOVE_FROM_INDEX,
            INDEX_PARAGRAPH,
            ADD_REPOSITORY,
            PARSER,
            PARSE));
    return List.copyOf(members);
  }
}
