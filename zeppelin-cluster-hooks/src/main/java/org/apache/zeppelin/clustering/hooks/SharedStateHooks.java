// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;

/** Lists the hooks for storages of notes and Helium packages. They are part of {@link Hooks}. */
final class SharedStateHooks {

  private static final String STRING = "java.lang.String";

  private SharedStateHooks() {}

  static void addTo(List<Hook> hooks) {
    storages(hooks);
    helium(hooks);
  }

  private static void storages(List<Hook> hooks) {
    String both = "notebook.repo.NotebookRepoSync";
    String subject = "org.apache.zeppelin.user.AuthenticationInfo";
    String repo = "org.apache.zeppelin.notebook.repo.NotebookRepo";
    hooks.add(
        Hook.forPurpose("make the Git repository of notes once")
            .in("notebook.repo.VFSNotebookRepo")
            .method("setNotebookDirectory", STRING)
            .advice("StorageHooks$Folder"));
    hooks.add(
        Hook.forPurpose("keep a copy of the configuration, and share its directory")
            .in("storage.ConfigStorage")
            .method("createConfigStorage")
            .advice("StorageHooks$Configuration"));
    hooks.add(
        Hook.forPurpose("keep notes on the disks of the servers")
            .in(both)
            .methodFrom("init", "org.apache.zeppelin.conf.ZeppelinConfiguration")
            .advice("StorageHooks$Opened"));
    hooks.add(
        Hook.forPurpose("close the file of a note after reading")
            .in("notebook.repo.VFSNotebookRepo")
            .method("get", STRING, STRING, subject)
            .advice("StorageHooks$Read"));
    hooks.add(
        Hook.forPurpose("have the storage refuse notes from a server that was replaced")
            .in("notebook.repo.VFSNotebookRepo")
            .method("save", "org.apache.zeppelin.notebook.Note", subject)
            .advice("StorageHooks$Write"));
    hooks.add(
        Hook.forPurpose("read an old revision without touching the files of notes")
            .in("notebook.repo.GitNotebookRepo")
            .method("get", STRING, STRING, STRING, subject)
            .advice("StorageHooks$Revision"));
    hooks.add(
        Hook.forPurpose("commit a note to Git without comparing all other notes")
            .in("notebook.repo.GitNotebookRepo")
            .method("checkpoint", STRING, STRING, STRING, subject)
            .advice("StorageHooks$Checkpoint"));
    hooks.add(
        Hook.forPurpose("save a restored revision once, like any other text")
            .in("notebook.repo.GitNotebookRepo")
            .method("setNoteRevision", STRING, STRING, STRING, subject)
            .advice("StorageHooks$Revert"));
    for (String method : List.of("get", "revisionHistory", "setNoteRevision", "checkpoint")) {
      hooks.add(
          Hook.forPurpose("find a file that has not followed its note yet (" + method + ")")
              .in(both)
              .methodFrom(method, STRING, STRING)
              .advice("StorageHooks$Place"));
    }
    hooks.add(
        Hook.forPurpose("give a note the id under which it is stored")
            .in(both)
            .method("get", STRING, STRING, subject)
            .advice("StorageHooks$Identity"));

    hooks.add(
        Hook.forPurpose("compare two storages as a member only")
            .in(both)
            .method("sync", "int", "int", subject)
            .advice("StorageHooks$Sync"));
    hooks.add(
        Hook.forPurpose("copy no note between two storages that a server has open")
            .in(both)
            .method("pushNotes", subject, "java.util.List", repo, repo)
            .advice("StorageHooks$Copy"));
    hooks.add(
        Hook.forPurpose("remove no new note from the second storage")
            .in(both)
            .method("deleteNotes", subject, "java.util.List", repo)
            .advice("StorageHooks$Remove"));
  }

  private static void helium(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("know the Helium packages of this server")
            .in("helium.Helium")
            .method(Hook.CONSTRUCTOR)
            .advice("HeliumHooks$Made"));
    hooks.add(
        Hook.forPurpose("change Helium packages on every server")
            .in("helium.Helium")
            .method("saveConfig", new String[0])
            .advice("HeliumHooks$Saved"));
  }
}
