// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.commons.vfs2.FileObject;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.storage.ConfigStorage;

/** Calls from the hooks about the storages of notes. Any thread may call. */
@TouchesZeppelin("name what woven code passes on about storages")
public interface ClusterStorages {

  /**
   * Called when a storage has found its folder. Other servers may open the same folder at the same
   * time.
   *
   * @param folder a path or a URI
   * @param root the same folder
   */
  void opens(NotebookRepo storage, String folder, FileObject root) throws IOException;

  /**
   * Called when Zeppelin has opened the storage of its configuration, before it reads a file.
   *
   * @return the storage that Zeppelin must use
   */
  ConfigStorage configurationOpened(ConfigStorage storage);

  /** Called before Zeppelin writes helium.json. The result is closed afterwards. */
  Closeable writesHelium() throws IOException;

  /**
   * Called when Zeppelin has opened its storages. Replaces them by the disks of the servers.
   *
   * @param storages can be changed
   */
  void opened(List<NotebookRepo> storages);

  /** Called for each note that Zeppelin or a storage lists. Must be fast. */
  void lists(NoteInfo file);

  /** Called before Zeppelin reads a note. Fails if its owner could not load it. */
  void requireLoadable(String noteId) throws IOException;

  /**
   * Reads a note from the storage and closes its file.
   *
   * @param folder the root folder of the storage
   * @throws IOException if the note does not exist or is damaged
   */
  Note read(NotebookRepo storage, FileObject folder, String noteId, String notePath)
      throws IOException;

  /**
   * Called when a note was read or created. Removes other notes from memory if there are too many.
   *
   * @param inMemory notes by id, the least recently used first
   */
  void evict(Map<String, Note> inMemory);
}
