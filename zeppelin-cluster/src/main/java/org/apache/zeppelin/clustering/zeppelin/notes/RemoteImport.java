// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.storage.remote.RemoteFiles;
import org.apache.zeppelin.clustering.storage.remote.StoredFiles;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.notebook.NoteInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of the first import that differs if the remote storage becomes the cluster's copy. */
@TouchesZeppelin("keep a copy of the notes in a remote storage")
public final class RemoteImport {

  private static final Logger LOGGER = LoggerFactory.getLogger(RemoteImport.class);
  private static final int READ_TOGETHER = 8;

  private final Metadata metadata;
  private final RemoteFiles files;

  public RemoteImport(Metadata metadata, RemoteFiles files) {
    this.metadata = metadata;
    this.files = files;
  }

  /** False if the cluster has imported its notes without a copy. */
  boolean applies() {
    return RemoteCopy.hasBegun(metadata.latest()) || !NoteImport.isComplete(metadata);
  }

  /**
   * Gives the cluster its copy. Call this before this server is counted, and so before any server
   * imports a note.
   *
   * @param hasBackup true if this server has the files of a backup
   * @return false if the cluster is restored from a backup, and so takes nothing from the storage
   */
  boolean begin(boolean hasBackup) {
    RemoteCopy.begin(metadata, !hasBackup);
    return RemoteCopy.isImported(metadata.latest());
  }

  String read(NoteInfo file) throws IOException {
    return files
        .read(file.getId(), file.getPath())
        .orElseThrow(() -> new NoSuchFileException(file.getPath()));
  }

  /** Fails if the storage does not answer, which says nothing about a file. */
  void requireAnswer() throws IOException {
    files.read(CopyMark.NOTE_ID, "/zeppelin-cluster-check");
  }

  /** Reads all notes, but no more than the limit. Returns the length of those that it has read. */
  public long measure(long limit) {
    AtomicLong bytes = new AtomicLong();
    try {
      List<Map.Entry<String, String>> all = StoredFiles.of(files).places().entries().asList();
      DaemonThreads.forEach(
          "cluster-import-size",
          Lists.partition(all, all.size() / READ_TOGETHER + 1),
          part ->
              part.stream()
                  .takeWhile(any -> bytes.get() <= limit)
                  .forEach(file -> bytes.addAndGet(length(file.getKey(), file.getValue()))));
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Size of the notes not checked before their import reason={}", e.toString());
    }
    return bytes.get();
  }

  private long length(String noteId, String place) {
    try {
      return files.read(noteId, place).map(String::length).orElse(0);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      // The import reports the file.
      return 0;
    }
  }
}
