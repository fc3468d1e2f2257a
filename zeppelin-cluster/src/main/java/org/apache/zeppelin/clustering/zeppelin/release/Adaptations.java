// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.List;

/**
 * Lists what differs between builds of Zeppelin. {@link ZeppelinRelease} uses these members, and
 * the check at the start requires those of the chosen forms. The release in a comment is the first
 * one with the newer form; a vendor's build can have it earlier.
 */
final class Adaptations {

  private static final String STRING = "java.lang.String";
  private static final String OWN = "org.apache.zeppelin.clustering.";
  private static final String HERE = OWN + "zeppelin.release.";
  private static final String NOTEBOOK = "org.apache.zeppelin.notebook.";
  private static final String NOTES = NOTEBOOK + "NoteManager";

  private static final String TO_CONFIGURE = "read Zeppelin's settings";
  private static final String CONFIGURATION = "org.apache.zeppelin.conf.ZeppelinConfiguration";
  static final NamedMember LOAD = new NamedMember(TO_CONFIGURE, CONFIGURATION, "load");
  static final NamedMember CREATE = new NamedMember(TO_CONFIGURE, CONFIGURATION, "create");

  private static final String TO_SCHEDULE = "run scheduled notes without a request for notes";
  static final NamedMember SERVICES =
      NamedMember.field(
          TO_SCHEDULE, "org.apache.zeppelin.server.ZeppelinServer", "sharedServiceLocator");

  private static final String TO_ADD = "make a note known that the storage has";
  private static final String ADD = "addOrUpdateNoteNode";
  static final NamedMember TREE = NamedMember.field(TO_ADD, NOTES, "noteTree");
  static final NamedMember ADD_TO_TREE =
      new NamedMember(TO_ADD, NOTES, ADD, NOTES + "$NoteTree", NOTEBOOK + "NoteInfo", "boolean");
  static final NamedMember ADD_INFO = new NamedMember(TO_ADD, NOTES, ADD, NOTEBOOK + "NoteInfo");
  static final NamedMember ADD_NOTE = new NamedMember(TO_ADD, NOTES, ADD, NOTEBOOK + "Note");

  private static final String TO_READ = "read a note from the storage";
  static final String PROCESSOR = NOTEBOOK + "Notebook$NoteProcessor";
  static final NamedMember PROCESS =
      new NamedMember(TO_READ, NOTES, "processNote", STRING, "boolean", PROCESSOR);
  static final NamedMember PROCESS_COMPLETE =
      new NamedMember(TO_READ, NOTEBOOK + "Notebook", "processNote", STRING, PROCESSOR);

  private static final String TO_DROP = "free the memory of a note that another server may change";
  static final NamedMember CACHE = NamedMember.field(TO_DROP, NOTES, "noteCache");
  static final NamedMember DROP =
      new NamedMember(TO_DROP, NOTES + "$NoteCache", "removeNote", STRING);
  static final NamedMember NODE = new NamedMember(TO_DROP, NOTES, "getNoteNode", STRING);
  static final NamedMember NOTE_OF_NODE = NamedMember.field(TO_DROP, NOTES + "$NoteNode", "note");

  private static final String TO_PARSE = "read an old revision of a note";
  static final NamedMember PARSER =
      new NamedMember(TO_PARSE, NOTEBOOK + "repo.NotebookRepo", "getNoteParser");
  static final NamedMember PARSE =
      new NamedMember(TO_PARSE, NOTEBOOK + "NoteParser", "fromJson", STRING, STRING);
  static final NamedMember PARSE_STATIC =
      new NamedMember(TO_PARSE, NOTEBOOK + "Note", "fromJson", STRING, STRING);

  private static final String TO_SAVE = "write the file of permissions";
  private static final String PERMISSIONS = NOTEBOOK + "AuthorizationService";
  static final NamedMember SAVE = new NamedMember(TO_SAVE, PERMISSIONS, "saveNoteAuth");
  static final NamedMember SAVE_FOR_NOTE =
      new NamedMember(
          TO_SAVE,
          PERMISSIONS,
          "saveNoteAuth",
          STRING,
          "org.apache.zeppelin.user.AuthenticationInfo");

  private static final String TO_SEARCH = "search the notes of all servers";
  private static final String SEARCH = "org.apache.zeppelin.search.SearchService";
  static final NamedMember INDEX_NOTE =
      new NamedMember(TO_SEARCH, SEARCH, "updateNoteIndex", STRING);
  static final NamedMember INDEX_PARAGRAPH =
      new NamedMember(TO_SEARCH, SEARCH, "updateParagraphIndex", STRING, STRING);
  static final NamedMember REMOVE_FROM_INDEX =
      new NamedMember(TO_SEARCH, SEARCH, "deleteNoteIndex", STRING);
  static final NamedMember QUERY_READABLE =
      new NamedMember(TO_SEARCH, SEARCH, "query", STRING, "java.util.function.Predicate");
  static final NamedMember QUERY = new NamedMember(TO_SEARCH, SEARCH, "query", STRING);

  private static final String TO_DISCONNECT = "close what is open to a process that has ended";
  private static final String REMOTE =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess";
  static final NamedMember CLOSE = new NamedMember(TO_DISCONNECT, REMOTE, "close");
  static final NamedMember SHUTDOWN = new NamedMember(TO_DISCONNECT, REMOTE, "shutdown");

  static final NamedMember ADD_REPOSITORY =
      new NamedMember(
          "look for dependencies in the repositories of the cluster",
          "org.apache.zeppelin.interpreter.InterpreterSettingManager",
          "addRepository",
          "org.apache.zeppelin.dep.Repository");

  /** After 0.12.1; it has no older form. */
  static final NamedMember VALIDATE_CONF =
      new NamedMember(
          "refuse the stored variables of %conf that Zeppelin refuses",
          "org.apache.zeppelin.interpreter.ConfInterpreter",
          "validateUpdatedProperties",
          "java.util.Properties");

  static final String TO_SHOW = "show the output of a running paragraph";
  private static final String LISTENER = REMOTE + "Listener";
  private static final String TYPE = "org.apache.zeppelin.interpreter.InterpreterResult$Type";
  static final NamedMember APPEND_FOR_USER =
      new NamedMember(
          TO_SHOW, LISTENER, "onParagraphOutputAppend", STRING, STRING, "int", STRING, STRING);
  static final NamedMember UPDATE_FOR_USER =
      new NamedMember(
          TO_SHOW,
          LISTENER,
          "onParagraphOutputUpdated",
          STRING,
          STRING,
          "int",
          STRING,
          TYPE,
          STRING);
  static final NamedMember CLEAR_FOR_USER =
      new NamedMember(TO_SHOW, LISTENER, "onParagraphOutputClear", STRING, STRING, STRING);
  static final NamedMember APPEND =
      new NamedMember(TO_SHOW, LISTENER, "onOutputAppend", STRING, STRING, "int", STRING);
  static final NamedMember UPDATE =
      new NamedMember(TO_SHOW, LISTENER, "onOutputUpdated", STRING, STRING, "int", TYPE, STRING);
  static final NamedMember CLEAR =
      new NamedMember(TO_SHOW, LISTENER, "onOutputClear", STRING, STRING);

  /** Until 0.12.1; it has no newer form. */
  static final NamedMember PACKAGES_FILE =
      new NamedMember("replicate Helium's packages", CONFIGURATION, "getHeliumConfPath");

  private static final String TO_CONNECT = "let browsers of other servers use this server's notes";
  private static final String SOCKET = "org.apache.zeppelin.socket.NotebookSocket";
  static final NamedMember JAKARTA_SOCKET =
      new NamedMember(TO_CONNECT, SOCKET, "<init>", "jakarta.websocket.Session", "java.util.Map");
  static final NamedMember JAVAX_SOCKET =
      new NamedMember(TO_CONNECT, SOCKET, "<init>", "javax.websocket.Session", "java.util.Map");
  static final NamedMember SESSION = NamedMember.field(TO_CONNECT, SOCKET, "session");
  static final NamedMember JETTY_SESSION = NamedMember.field(TO_CONNECT, SOCKET, "connection");

  /** Since 0.12.1; it has no older form. */
  static final NamedMember CONTENT_TYPES =
      new NamedMember(
          "refuse the content types that Zeppelin refuses",
          "org.apache.zeppelin.rest.filter.AllowedContentTypeFilter",
          "<init>");

  private static final NamedMember JAKARTA_FILTER = NamedMember.own(OWN + "jakarta.RestFilter");
  private static final NamedMember JAVAX_FILTER = NamedMember.own(OWN + "javax.RestFilter");
  private static final NamedMember JAKARTA_HANDLER = NamedMember.own(OWN + "jakarta.WebHandler");
  private static final NamedMember JAVAX_HANDLER = NamedMember.own(OWN + "javax.WebHandler");
  private static final NamedMember JETTY_SOCKET = NamedMember.own(HERE + "RemoteBrowserSocket010");
  private static final NamedMember UNCACHED = NamedMember.own(HERE + "UncachedNotes");
  private static final NamedMember REPOSITORIES = NamedMember.own(HERE + "RepositoryProperties");
  private static final NamedMember PACKAGES =
      NamedMember.own(OWN + "zeppelin.settings.ZeppelinHelium");

  /** These classes of the module link only against some builds. */
  static final List<NamedMember> OWN_CLASSES =
      List.of(
          JAKARTA_FILTER,
          JAVAX_FILTER,
          JAKARTA_HANDLER,
          JAVAX_HANDLER,
          JETTY_SOCKET,
          UNCACHED,
          REPOSITORIES,
          PACKAGES);

  static final List<Adaptation> ALL =
      List.of(
          // 0.10.1
          Adaptation.of(CLOSE).or(SHUTDOWN),
          // 0.11.0
          Adaptation.of(SAVE).or(SAVE_FOR_NOTE),
          Adaptation.of(
                  PROCESS,
                  PROCESS_COMPLETE,
                  CACHE,
                  DROP,
                  INDEX_NOTE,
                  INDEX_PARAGRAPH,
                  REMOVE_FROM_INDEX)
              .or(UNCACHED, NODE, NOTE_OF_NODE),
          // 0.12.0
          Adaptation.of(LOAD).or(CREATE),
          Adaptation.of(PARSER, PARSE).or(PARSE_STATIC),
          // 0.12.1
          Adaptation.of(ADD_REPOSITORY).or(REPOSITORIES),
          Adaptation.of(JAKARTA_SOCKET, SESSION, JAKARTA_FILTER, JAKARTA_HANDLER)
              .or(JAVAX_SOCKET, SESSION, JAVAX_FILTER, JAVAX_HANDLER)
              .or(JETTY_SESSION, JETTY_SOCKET, JAVAX_FILTER, JAVAX_HANDLER),
          // After 0.12.1
          Adaptation.of(ADD_TO_TREE, TREE).or(ADD_INFO).or(ADD_NOTE),
          Adaptation.of(APPEND_FOR_USER, UPDATE_FOR_USER, CLEAR_FOR_USER).or(APPEND, UPDATE, CLEAR),
          Adaptation.of(PACKAGES_FILE, PACKAGES).or(),
          Adaptation.of(QUERY_READABLE).or(QUERY));

  private Adaptations() {}
}
