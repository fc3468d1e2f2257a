// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.Advice;
import org.apache.commons.vfs2.FileObject;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.storage.ConfigStorage;

/** Advice for the storages of notes and of the configuration, and for the cache of notes. */
final class StorageHooks {

  private StorageHooks() {}

  static final class Folder {
    /** After this, Zeppelin creates a Git repository in the folder if there is none. */
    @Advice.OnMethodExit
    static void exit(
        @Advice.This NotebookRepo storage,
        @Advice.FieldValue("rootNotebookFolder") String folder,
        @Advice.FieldValue("rootNotebookFileObject") FileObject root)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.storages().opens(storage, folder, root);
      }
    }
  }

  static final class Configuration {
    @Advice.OnMethodExit
    static void exit(@Advice.Return(readOnly = false) ConfigStorage storage) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        storage = cluster.storages().configurationOpened(storage);
      }
    }
  }

  static final class Opened {
    @Advice.OnMethodExit
    static void exit(@Advice.FieldValue("repos") List<NotebookRepo> storages) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.storages().opened(storages);
      }
    }
  }

  static final class Listed {
    /** The result of a storage's list has only one of the files with the same id. */
    @Advice.OnMethodExit
    static void exit(@Advice.This NoteInfo file) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.storages().lists(file);
      }
    }
  }

  static final class Read {
    /** Zeppelin's method does not close the file until the thread ends. */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Note[] enter(
        @Advice.This NotebookRepo storage,
        @Advice.FieldValue("rootNotebookFileObject") FileObject folder,
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) String notePath)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null
          ? null
          : new Note[] {cluster.storages().read(storage, folder, noteId, notePath)};
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter Note[] read, @Advice.Return(readOnly = false) Note result) {
      if (read != null) {
        result = read[0];
      }
    }
  }

  static final class Loadable {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(0) String noteId) throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.storages().requireLoadable(noteId);
      }
    }
  }

  static final class Identity {
    /**
     * Zeppelin would save a copied note under the id in its text, which is that of another note.
     */
    @Advice.OnMethodExit
    static void exit(@Advice.Argument(0) String noteId, @Advice.Return Note note) {
      if (note != null && ClusterHooks.cluster() != null) {
        note.setId(noteId);
      }
    }
  }

  static final class Evict {
    /** Zeppelin would remove the least recently used note, even while its paragraphs run. */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.This Map<String, Note> inMemory) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return false;
      }
      cluster.storages().evict(inMemory);
      return true;
    }
  }

  static final class Sync {
    /** Zeppelin would do that at its start, on each server, with notes that can be out of date. */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      return ClusterHooks.cluster() != null;
    }
  }
}
