// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.threads.Action;

/**
 * Writes the notes with their revisions, permissions, interpreter settings and credentials to a
 * directory, in the form that Zeppelin has them in its installation directory, and the {@link
 * BackupMetadata}. Then it reads all files again. A backup into the same directory writes only what
 * has changed. Any thread may call.
 */
public final class NoteBackup {

  static final String NOTES = "notebook";
  static final String CONF = "conf";
  private static final String HISTORY = NOTES + "/" + HistoryBackup.FOLDER + "/";

  /** A note that is saved during the backup may need another attempt. */
  private static final int ATTEMPTS = 5;

  private final NoteSource source;
  private final FileNames names;
  private final ToLongFunction<Path> reserve;
  private final LongSupplier wallMillis;
  private final DurableFiles disk = new DurableFiles();
  private final ReentrantLock running = new ReentrantLock();
  private volatile String progress = "";

  /**
   * @param reserve gives the free disk space that a backup into a directory must leave
   */
  public NoteBackup(
      NoteSource source, FileNames names, ToLongFunction<Path> reserve, LongSupplier wallMillis) {
    this.names = names;
    this.source = source;
    this.reserve = reserve;
    this.wallMillis = wallMillis;
  }

  /**
   * Returns when the directory has everything that was saved before the call and is not lost.
   *
   * @param known what the source is known to lack, as clauses
   * @return what the backup lacks because it is lost or the heap was full, as clauses; empty if it
   *     is complete
   * @throws IOException if another attempt can give more, with a message for the user
   * @throws org.apache.zeppelin.clustering.metadata.MetadataException if no majority is reachable
   */
  public List<String> write(Path directory, CredentialsFile credentials, List<String> known)
      throws IOException {
    if (!running.tryLock()) {
      throw new IOException("Another backup is running on this server. Try again later");
    }
    try {
      return new Run(directory, credentials).write(known);
    } catch (IOException e) {
      throw new IOException("The backup is not complete: " + e.getMessage(), e);
    } finally {
      progress = "";
      running.unlock();
    }
  }

  /** The step of the running backup, for people. Empty if no backup is running. */
  public String progress() {
    return progress;
  }

  /** One backup. */
  private final class Run {
    private final Path directory;
    private final CredentialsFile credentials;
    private final long freeMinBytes;
    private final ExportDirectory notes;

    /** The checksums of the notes in the directory, by id. */
    private final Map<String, String> texts = new HashMap<>();

    /** Ids of the notes whose files did not match their checksums. */
    private final Set<String> damaged = new HashSet<>();

    // Results of the last attempt.
    private final Map<String, String> files = new HashMap<>();
    private final List<String> lacks = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    private boolean last;

    private Run(Path directory, CredentialsFile credentials) {
      this.directory = directory;
      this.credentials = credentials;
      this.freeMinBytes = reserve.applyAsLong(directory);
      this.notes = new ExportDirectory(directory.resolve(NOTES), freeMinBytes, names, disk);
    }

    private List<String> write(List<String> known) throws IOException {
      progress = "Preparing the backup";
      MetadataView view = source.latest();
      // A recovered cluster can lack what a backup of the previous one has.
      open(store(view).value().getId() + RecoveryMark.suffix(view));
      attempt(view);
      for (int attempt = 2; attempt <= ATTEMPTS && !problems.isEmpty(); attempt++) {
        view = source.latest();
        last = attempt == ATTEMPTS;
        attempt(view);
      }
      if (!new ImportOrder(store(view)).isComplete()) {
        (source.isStopped() ? lacks : problems)
            .add("the import of the notes has not ended, so it has only the imported ones");
      }
      if (!problems.isEmpty()) {
        throw new IOException(
            (problems.size() > 1 ? problems.size() + " errors, the first is " : "")
                + problems.get(0));
      }
      lacks.addAll(0, known);
      new BackupManifest(wallMillis.getAsLong(), lacks, files).write(directory);
      return lacks;
    }

    private Row<StoreEntry> store(MetadataView view) throws IOException {
      return view.row(Schema.NOTE_STORE)
          .orElseThrow(() -> new IOException("the cluster has no notes yet"));
    }

    private void open(String store) throws IOException {
      for (String name : BackupConf.FILES) {
        Path file = directory.resolve(CONF).resolve(name);
        if (Files.exists(file) && !ExportDirectory.isCopyOf(directory.resolve(NOTES), store)) {
          throw new IOException(
              directory
                  + " has the files of another cluster or Zeppelin, such as a backup from before a"
                  + " restore. Nothing was written. Use another directory");
        }
      }
      notes.open(store);
      disk.createDirectory(directory.resolve(CONF));
      Map<String, String> previous =
          BackupManifest.read(directory).map(manifest -> manifest.files).orElse(Map.of());
      previous.forEach(
          (name, sum) -> {
            if (NoteFiles.isNote(name)) {
              texts.put(NoteFiles.noteId(name), sum);
            }
          });
      new BackupManifest(0, List.of(), previous).write(directory);
    }

    private void attempt(MetadataView view) throws IOException {
      files.clear();
      lacks.clear();
      problems.clear();
      Map<String, String> paths = new TreeMap<>(NotePaths.paths(view));
      // First, so that no note is ever restored without them: it would be public. The files of
      // removed notes are still there if this server is lost before the end of the backup.
      Set<String> noteIds = new HashSet<>(paths.keySet());
      noteIds.addAll(notes.notes());
      writeConf(BackupConf.PERMISSIONS, BackupConf.permissions(view, noteIds));
      writeSettings(view);
      notes.writePaths(paths);
      files.put(NOTES + "/" + NoteFiles.PATHS, NoteFiles.sum(NoteFiles.json(new TreeMap<>(paths))));
      for (String noteId : notes.notes()) {
        if (!paths.containsKey(noteId)) {
          forNote(noteId, () -> notes.remove(noteId, wallMillis.getAsLong()));
        }
      }
      notes.expire(wallMillis.getAsLong() - NoteExport.REMOVED_MILLIS);
      int number = 0;
      for (Map.Entry<String, String> note : paths.entrySet()) {
        number++;
        progress = "Writing note " + number + " of " + paths.size();
        forNote(note.getKey(), () -> writeText(view, note.getKey(), note.getValue()));
      }
      // The rest takes long, and more notes would be saved meanwhile.
      if (problems.isEmpty() || last) {
        writeConf(BackupMetadata.FILE, BackupMetadata.of(view, credentials));
        writeHistory(view, paths);
        writeVersions(view, paths);
        progress = "Verifying the backup";
        verify();
      }
    }

    /** A failure must not keep other notes from being written. */
    private void forNote(String noteId, Action<IOException> step) {
      try {
        step.run();
      } catch (IOException | RuntimeException e) {
        problems.add("note " + noteId + ": " + e.getMessage());
      } catch (OutOfMemoryError e) {
        // If it stayed a problem, one large note would prevent all backups.
        (last ? lacks : problems)
            .add(
                "Note "
                    + noteId
                    + ": the heap is too small for its text or a revision. Raise -Xmx, and try again");
      }
    }

    private void writeConf(String name, byte[] content) throws IOException {
      disk.replace(directory.resolve(CONF).resolve(name), content);
      files.put(CONF + "/" + name, NoteFiles.sum(content));
    }

    private void writeSettings(MetadataView view) throws IOException {
      for (Map.Entry<String, byte[]> file :
          BackupConf.settings(view, credentials, lacks).entrySet()) {
        writeConf(file.getKey(), file.getValue());
      }
    }

    private void writeText(MetadataView view, String noteId, String path) throws IOException {
      notes.move(noteId, path);
      String file = NOTES + "/" + notes.name(noteId, path);
      if (texts.containsKey(noteId) && notes.committedMillis(noteId).isPresent()) {
        // The text of the last backup stays if the heap is too small for the new one.
        files.put(file, texts.get(noteId));
      }
      Row<ContentEntry> content = content(view, noteId);
      if (!notes.has(noteId, content.modifiedMillis()) || !texts.containsKey(noteId)) {
        ContentEntry pointer = content.value();
        Optional<Streamed> text = exported(noteId, content, pointer);
        if (text.isPresent()) {
          writeFile(noteId, path, text.get(), content.modifiedMillis());
        } else if (!salvage(noteId, path, content)) {
          lacks.add("Note " + path + " (" + noteId + "): no state of it is whole");
          return;
        }
      }
      files.put(file, texts.get(noteId));
    }

    private Row<ContentEntry> content(MetadataView view, String noteId) throws IOException {
      return view.row(Schema.CONTENTS, noteId).orElseThrow(() -> new IOException("it has no text"));
    }

    /** Returns empty if the text is lost. */
    private Optional<Streamed> exported(String noteId, Row<ContentEntry> content, ContentEntry text)
        throws IOException {
      return unlessLost(content, () -> NoteFiles.exported(source, noteId, text));
    }

    private <T> Optional<T> unlessLost(Row<ContentEntry> content, HeapRoom.Load<T> read)
        throws IOException {
      try {
        return Optional.of(read.run());
      } catch (IOException e) {
        if (NoteSalvage.isLost(source, content, e)) {
          return Optional.empty();
        }
        throw e;
      }
    }

    private void writeFile(String noteId, String path, Streamed text, long millis)
        throws IOException {
      texts.put(noteId, notes.write(noteId, path, text, millis));
      damaged.remove(noteId);
    }

    /** Returns false if there is no state. The file of an earlier backup can be the newest one. */
    private boolean salvage(String noteId, String path, Row<ContentEntry> content)
        throws IOException {
      NoteSalvage state = NoteSalvage.of(source, noteId, content);
      long present = damaged.contains(noteId) ? -1 : notes.committedMillis(noteId).orElse(-1);
      if (present >= state.millis()) {
        if (!texts.containsKey(noteId)) {
          Path file = directory.resolve(NOTES).resolve(notes.name(noteId, path));
          texts.put(noteId, BackupManifest.sum(file));
        }
      } else if (state.text().isPresent()) {
        writeFile(
            noteId, path, Streamed.of(NoteFiles.exported(state.text().get())), state.millis());
      } else {
        return false;
      }
      long millis = Math.max(present, state.millis());
      if (millis < content.modifiedMillis()) {
        lacks.add("Note " + path + " (" + noteId + "): " + NoteSalvage.loss(millis));
      }
      return true;
    }

    private void writeHistory(MetadataView view, Map<String, String> paths) throws IOException {
      if (GitExport.isForeign(directory.resolve(NOTES))) {
        lacks.add(
            "Revisions: another program uses the Git repository in "
                + directory.resolve(NOTES)
                + ". Use another directory to get them");
        return;
      }
      GitExport git = new GitExport(directory.resolve(NOTES), freeMinBytes);
      int lacked = lacks.size();
      int failed = problems.size();
      int number = 0;
      for (Map.Entry<String, String> note : paths.entrySet()) {
        number++;
        progress = "Writing the revisions of note " + number + " of " + paths.size();
        forNote(note.getKey(), () -> addRevisions(git, view, note.getKey(), note.getValue()));
      }
      // Otherwise the previous history stays.
      if (problems.size() == failed) {
        git.finish(lacks.size() == lacked)
            .forEach((name, sum) -> files.put(NOTES + "/.git/" + name, sum));
      }
    }

    private void writeVersions(MetadataView view, Map<String, String> paths) throws IOException {
      progress = "Writing automatic versions and removed notes";
      HistoryBackup.Writer history =
          new HistoryBackup.Writer(source, directory.resolve(NOTES), freeMinBytes);
      for (String noteId :
          Sets.union(paths.keySet(), view.versions(Schema.REMOVED_NOTES).keySet())) {
        forNote(
            noteId,
            () -> {
              if (!history.add(view, noteId)) {
                lacks.add(
                    paths.containsKey(noteId)
                        ? "Note "
                            + paths.get(noteId)
                            + " ("
                            + noteId
                            + "): its automatic versions are lost"
                            + remedy(noteId)
                        : "The removed note "
                            + noteId
                            + ": a part of it is lost. An owner can restore it, or run 'zeppelin-cluster removed --purge "
                            + noteId
                            + "'");
              }
            });
      }
      if (problems.isEmpty()) {
        history.finish().forEach((name, sum) -> files.put(HISTORY + name, sum));
      }
    }

    private String remedy(String noteId) {
      return ". To accept that, an owner runs 'zeppelin-cluster history "
          + noteId
          + " --purge lost'";
    }

    private void addRevisions(GitExport git, MetadataView view, String noteId, String path)
        throws IOException {
      Row<ContentEntry> content = content(view, noteId);
      ContentEntry pointer = content.value();
      if (!pointer.isSetRevisions()) {
        return;
      }
      String note = "Note " + path + " (" + noteId + "): ";
      Optional<byte[]> list =
          unlessLost(content, () -> source.read(noteId, pointer.getRevisions()));
      if (list.isEmpty()) {
        lacks.add(note + "its revisions are lost" + remedy(noteId));
        return;
      }
      for (StoredRevision revision : Pointers.revisions(list.get())) {
        Optional<Streamed> text = exported(noteId, content, new ContentEntry(revision.getNote()));
        if (text.isPresent()) {
          git.add(notes.name(noteId, path), revision, text.get());
        } else {
          lacks.add(
              note + "its revision \"" + revision.getMessage() + "\" is lost" + remedy(noteId));
        }
      }
    }

    /** The next attempt writes a damaged file again. */
    private void verify() throws IOException {
      for (String name : new BackupManifest(0, lacks, files).damaged(directory)) {
        problems.add("file " + name + " differs from what was written. Check the disk");
        if (NoteFiles.isNote(name)) {
          texts.remove(NoteFiles.noteId(name));
          damaged.add(NoteFiles.noteId(name));
        } else if (name.startsWith(HISTORY)) {
          Files.deleteIfExists(directory.resolve(name));
        }
      }
    }
  }
}
