// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/**
 * Writes all notes and their permissions to a directory, in the form that Zeppelin has them in its
 * installation directory. A backup into the same directory writes only what has changed. Any thread
 * may call.
 */
final class NoteBackup {

  private static final String NOTES = "notebook";
  private static final String PERMISSIONS = "notebook-authorization.json";

  /** For a note that is being removed. Zeppelin would make a note without an entry public. */
  private static final List<String> NOBODY = List.of("nobody: the backup has no permissions");

  private static final PermissionEntry DENIED = new PermissionEntry(NOBODY, NOBODY, NOBODY, NOBODY);

  /** A note that is saved during the backup may need another attempt. */
  private static final int ATTEMPTS = 5;

  private final Metadata metadata;
  private final NoteExport.Texts texts;
  private final long freeMinBytes;
  private final DurableFiles disk = new DurableFiles();
  private final ReentrantLock running = new ReentrantLock();

  /**
   * @param freeMinBytes free disk space that is reserved for other data
   */
  NoteBackup(Metadata metadata, NoteExport.Texts texts, long freeMinBytes) {
    this.metadata = metadata;
    this.texts = texts;
    this.freeMinBytes = freeMinBytes;
  }

  /**
   * Returns when the directory has all notes that were saved before the call.
   *
   * @throws IOException if the backup is not complete, with a message for the user
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if no majority is reachable
   */
  void write(Path directory) throws IOException {
    ExportDirectory notes = new ExportDirectory(directory.resolve(NOTES), freeMinBytes);
    if (!running.tryLock()) {
      throw new IOException("Another backup is running on this server. Try again later");
    }
    try (NoteExport copies =
        new NoteExport(metadata, notes, texts, System::nanoTime, System::currentTimeMillis)) {
      String problem = "";
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        MetadataView view = latest();
        notes.open(view.get(Keys.NOTE_STORE).orElseThrow().getValue().getStore().getId());
        // First, so that no note is ever restored without them: it would be public.
        writePermissions(directory, view, notes.notes());
        problem = copies.copyAll(view);
        if (problem.isEmpty()) {
          return;
        }
      }
      throw new IOException(problem);
    } catch (IOException e) {
      throw new IOException("The backup is not complete: " + e.getMessage(), e);
    } finally {
      running.unlock();
    }
  }

  private MetadataView latest() throws IOException {
    if (Blocking.await(metadata.get(Keys.NOTE_STORE)).isEmpty()) {
      throw new IOException("the cluster has no notes yet");
    }
    return metadata.local();
  }

  /**
   * Writes the file that Zeppelin reads at its start.
   *
   * @param present notes in the directory. Some were removed from the cluster, and their files are
   *     still there if this server is lost before the end of the backup
   */
  private void writePermissions(Path directory, MetadataView view, Set<String> present)
      throws IOException {
    Map<String, Map<String, List<String>>> permissions = new TreeMap<>();
    Set<String> noteIds = new HashSet<>(NotePaths.paths(view.list(Keys.PATH_PREFIX)).keySet());
    noteIds.addAll(present);
    for (String noteId : noteIds) {
      PermissionEntry names =
          view.get(Keys.permission(noteId))
              .map(entry -> entry.getValue().getPermission())
              .orElse(DENIED);
      permissions.put(
          noteId,
          Map.of(
              "owners", names.getOwners(),
              "readers", names.getReaders(),
              "writers", names.getWriters(),
              "runners", names.getRunners()));
    }
    String json = new Gson().toJson(Map.of("authInfo", permissions));
    Path configuration = directory.resolve("conf");
    disk.createDirectory(configuration);
    Path unfinished = configuration.resolve(PERMISSIONS + ".new");
    disk.write(unfinished, json.getBytes(StandardCharsets.UTF_8));
    disk.move(unfinished, configuration.resolve(PERMISSIONS));
  }
}
