// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;

/** Lists the hooks for notes, search and the job manager page. They are part of {@link Hooks}. */
final class NoteHooks {

  private static final String STRING = "java.lang.String";
  private static final String SUBJECT = "org.apache.zeppelin.user.AuthenticationInfo";
  private static final String CONTEXT = "org.apache.zeppelin.service.ServiceContext";
  private static final String CALLBACK = "org.apache.zeppelin.service.ServiceCallback";

  private NoteHooks() {}

  static void addTo(List<Hook> hooks) {
    notes(hooks);
    SharedStateHooks.addTo(hooks);
    jobs(hooks);
    search(hooks);
  }

  private static void notes(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("save a job before it begins")
            .in("service.NotebookService")
            .method("runParagraph")
            .advice("NotebookHooks$Request"));

    hooks.add(
        Hook.forPurpose("show the status of its own job in the personalised copy of a paragraph")
            .in("notebook.Paragraph")
            .method("setStatusToUserParagraph")
            .advice("NotebookHooks$UserStatus"));
    hooks.add(
        Hook.forPurpose("know what ran and waited in a note whose owner was lost")
            .in("notebook.Note")
            .method("postProcessParagraphs", new String[0])
            .advice("NotebookHooks$Read"));
    hooks.add(
        Hook.forPurpose("execute each change of a page once")
            .in("notebook.Note")
            .method("toJson", new String[0])
            .advice("NotebookHooks$Serialize"));
    hooks.add(
        Hook.forPurpose("give a clone no receipts of pages")
            .in("notebook.Note")
            .method("setInfo", "java.util.Map")
            .advice("NotebookHooks$CloneInfo"));
    for (String parser : List.of("notebook.Note", "notebook.GsonNoteParser")) {
      hooks.add(
          Hook.forPurpose("keep the personalised paragraphs of a note for its next owner")
              .in(parser)
              .method("fromJson", STRING, STRING)
              .advice("NotebookHooks$Parse"));
    }
    hooks.add(
        Hook.forPurpose("complete code without changing its paragraph")
            .in("notebook.Note")
            .method("completion", STRING, STRING, "int", SUBJECT)
            .advice("NotebookHooks$Complete"));
    hooks.add(
        Hook.forPurpose("queue the jobs of a note in their order")
            .in("notebook.Paragraph")
            .method("execute", STRING, "boolean")
            .advice("NotebookHooks$Submit"));
    hooks.add(
        Hook.forPurpose("run a job with the angular variables of its start")
            .in("notebook.Paragraph")
            .method("extractVariablesFromAngularRegistry")
            .advice("NotebookHooks$Variables"));
    hooks.add(
        Hook.forPurpose("cancel the jobs of a paragraph, and the run that waits for them")
            .in("notebook.Paragraph")
            .method("jobAbort", new String[0])
            .advice("NotebookHooks$Abort"));
    hooks.add(
        Hook.forPurpose("run a whole note as state of the cluster (REST)")
            .in("notebook.Note")
            .method("runAll", SUBJECT, "boolean", "boolean", "java.util.Map")
            .advice("NotebookHooks$RunAll"));
    hooks.add(
        Hook.forPurpose("run a whole note as state of the cluster (browser)")
            .in("service.NotebookService")
            .method("runAllParagraphs", STRING, "java.util.List", CONTEXT, CALLBACK)
            .advice("NotebookHooks$RunPage"));
    hooks.add(
        Hook.forPurpose("start the run of a page before its receipt")
            .in("socket.NotebookServer")
            .method("runAllParagraphs")
            .advice("NotebookHooks$StartPage"));
    hooks.add(
        Hook.forPurpose("save what z.run and z.runNote start before they return")
            .in("socket.NotebookServer")
            .method("runParagraphs", STRING, "java.util.List", "java.util.List", STRING)
            .advice("NotebookHooks$RunCalled"));
    hooks.add(
        Hook.forPurpose("find a note that another server has just added")
            .in("notebook.NoteManager")
            .methodFrom("getNote", STRING)
            .advice("TreeHooks$Find"));
    hooks.add(
        Hook.forPurpose("find a note that another server has just added")
            .in("notebook.NoteManager")
            .methodFrom("processNote", STRING, "boolean")
            .advice("TreeHooks$Find"));
    for (String read : List.of("getNote", "processNote")) {
      hooks.add(
          Hook.forPurpose("do not replace a note in memory while something uses it")
              .in("notebook.NoteManager")
              .methodFrom(read, STRING, "boolean")
              .advice("NotebookHooks$ReadAgain"));
    }
    hooks.add(
        Hook.forPurpose("know a note that another server has just added")
            .whereThere()
            .in("notebook.Notebook")
            .method("containsNoteById", STRING)
            .advice("TreeHooks$Find"));
    for (String change : List.of("AddNote", "MoveNote", "RemoveNote", "RemoveFolder")) {
      String method = Character.toLowerCase(change.charAt(0)) + change.substring(1);
      hooks.add(
          Hook.forPurpose("commit a change of the tree of notes (" + method + ")")
              .in("notebook.NoteManager")
              .method(method)
              .advice("TreeHooks$" + change));
    }
    hooks.add(
        Hook.forPurpose("commit the new name of a note")
            .in("notebook.Note")
            .method("setName", STRING)
            .advice("TreeHooks$Rename"));
    hooks.add(
        Hook.forPurpose("restore all notes in one change")
            .in("notebook.Notebook")
            .method("restoreAll", SUBJECT)
            .advice("TreeHooks$RestoreAll"));
    for (String filter : List.of("Function", "Predicate")) {
      hooks.add(
          Hook.forPurpose("list paths and permissions of one moment (" + filter + ")")
              .whereThere()
              .in("notebook.Notebook")
              .method("getNotesInfo", "java.util.function." + filter)
              .advice("TreeHooks$ListNotes"));
    }
    hooks.add(
        Hook.forPurpose("keep the notes of a folder when another one gets its path")
            .in("notebook.Notebook")
            .method("moveFolder", STRING, STRING, SUBJECT)
            .advice("TreeHooks$MoveFolder"));
    hooks.add(
        Hook.forPurpose("remove a folder before the permissions of its notes")
            .whereThere()
            .in("notebook.NoteManager")
            .method("getNoteInfoRecursively", STRING)
            .advice("TreeHooks$Doomed"));
    hooks.add(
        Hook.forPurpose("save a note at its present path")
            .in("notebook.NoteManager")
            .method("saveNote", "org.apache.zeppelin.notebook.Note", SUBJECT)
            .advice("TreeHooks$SaveNote"));
    hooks.add(
        Hook.forPurpose("restart no interpreter for all users when a note is removed")
            .in("interpreter.InterpreterSettingManager")
            .method("onNoteRemove", "org.apache.zeppelin.notebook.Note", SUBJECT)
            .advice("SettingHooks$NoteRemoved"));
    hooks.add(
        Hook.forPurpose("list notes while another thread adds some")
            .whereThere()
            .in("notebook.NoteManager")
            .method("init", new String[0])
            .advice("NotebookHooks$Listed"));
    hooks.add(
        Hook.forPurpose("list a folder while another thread adds to it")
            .in("notebook.NoteManager$Folder")
            .method(Hook.CONSTRUCTOR)
            .advice("NotebookHooks$InFolder"));

    hooks.add(
        Hook.forPurpose("let nobody but its owner write a note")
            .in("notebook.repo.NotebookRepoSync")
            .methodFrom("save", "org.apache.zeppelin.notebook.Note")
            .returning("void")
            .advice("NotebookHooks$Save"));
    hooks.add(
        Hook.forPurpose("keep a note in memory that this server owns")
            .in("notebook.Note")
            .method("unLoad", new String[0])
            .advice("NotebookHooks$Unload"));
    hooks.add(
        Hook.forPurpose("keep a note in memory that this server owns")
            .in("notebook.NoteManager$NoteCache$LRUCache")
            .method("removeEldestEntry", "java.util.Map$Entry")
            .advice("StorageHooks$Evict"));
    hooks.add(
        Hook.forPurpose("leave the file of a removed note to its owner")
            .in("notebook.repo.NotebookRepoSync")
            .method("remove", STRING, STRING, SUBJECT)
            .advice("TreeHooks$RemoveFile"));
  }

  private static void jobs(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("show the jobs of all servers")
            .in("service.JobManagerService")
            .method("getNoteJobInfoByUnixTime", "long", CONTEXT, CALLBACK)
            .advice("JobHooks$Jobs"));
    hooks.add(
        Hook.forPurpose("tell the job manager pages of all servers")
            .in("socket.ConnectionManager")
            .method("broadcast", STRING, "org.apache.zeppelin.common.Message")
            .advice("JobHooks$Broadcast"));
  }

  private static void search(List<Hook> hooks) {
    for (String index : List.of("search.LuceneSearch", "search.EmbeddingSearch")) {
      boolean semantic = index.endsWith("EmbeddingSearch");
      String which = semantic ? " (semantic search)" : "";
      Hook.Builder made = Hook.forPurpose("know the search index of this server" + which);
      Hook.Builder query = Hook.forPurpose("search the notes of all servers" + which);
      if (semantic) {
        made.whereThere();
        query.whereThere();
      }
      hooks.add(
          made.in(index)
              .methodFrom(Hook.CONSTRUCTOR, "org.apache.zeppelin.conf.ZeppelinConfiguration")
              .advice("SearchHooks$Made"));
      hooks.add(query.in(index).methodFrom("query", STRING).advice("SearchHooks$Query"));
    }
    hooks.add(
        Hook.forPurpose("commit several changes of the search index together")
            .in("search.LuceneSearch")
            .method("updateDoc", STRING, STRING, "org.apache.zeppelin.notebook.Paragraph")
            .advice("SearchHooks$Update"));
  }
}
