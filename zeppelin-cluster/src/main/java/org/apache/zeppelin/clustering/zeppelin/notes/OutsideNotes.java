// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.remote.CopiedNotes;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.notebook.Note;

/** Reads the notes for the copy in a remote storage, and takes texts from there. Thread-safe. */
@TouchesZeppelin("keep a copy of the notes in a remote storage")
public final class OutsideNotes implements CopiedNotes {

  private final Metadata metadata;
  private final OwnStorage disks;
  private final OwnNotebookRepo storage;
  private final FileImport imports;
  private final Member member;

  /** The other parts of this server. */
  public interface Member {
    NoteClaimer claimer();

    /** See {@link FirstPermissions#ofCopiedFile}. */
    Permission ofFile(String noteId, boolean hadPermissions);

    /** See {@link FirstPermissions#ofSecondText}. */
    Permission ofSecondText(String noteId, String original, boolean locked);

    void schedule(String noteId) throws IOException;

    void savePermissions(boolean doubted) throws IOException;
  }

  public OutsideNotes(
      Metadata metadata,
      OwnStorage disks,
      OwnNotebookRepo storage,
      FileImport imports,
      Member member) {
    this.metadata = metadata;
    this.disks = disks;
    this.storage = storage;
    this.imports = imports;
    this.member = member;
  }

  @Override
  public Streamed text(String noteId, ContentEntry pointer) throws IOException {
    return disks.stream(noteId, pointer);
  }

  @Override
  public Optional<String> asNote(String noteId, String path, String file) throws IOException {
    Optional<Note> note = parse(noteId, path, file);
    return note.isEmpty()
        ? Optional.empty()
        : Optional.of(new String(NoteBytes.of(note.get(), UTF_8), UTF_8));
  }

  private Optional<Note> parse(String noteId, String path, String file) throws IOException {
    try {
      return Optional.of(
          NoteLoads.load(noteId, file.length(), () -> imports.parseAsItIs(noteId, path, file)));
    } catch (UnloadableNoteException e) {
      if (!e.isLasting()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  @Override
  public void add(String noteId, String path, String text, boolean hadPermissions)
      throws IOException {
    if (StorageChange.wasRemoved(metadata.local(), noteId)) {
      throw new IOException("the note was removed");
    }
    add(imports.parseAsItIs(noteId, path, text), () -> member.ofFile(noteId, hadPermissions));
    member.schedule(noteId);
  }

  /** The claim proves that the permissions are decided on the present state. */
  private void add(Note note, Supplier<Permission> permission) throws IOException {
    String noteId = note.getId();
    member
        .claimer()
        .whileUnused(
            List.of(noteId),
            claimed -> {
              if (metadata.local().notes().path(noteId).isEmpty()) {
                storage.add(new NewNote(noteId, note.getPath(), permission.get().entry()), note);
              }
            });
    if (!metadata.latest().has(Schema.PATHS, noteId)) {
      throw new IOException("another server is adding the note " + noteId);
    }
  }

  @Override
  public void keep(String noteId, String path, String file, String original, boolean locked)
      throws IOException {
    Optional<Note> parsed = parse(noteId, path, file);
    Map<String, Object> damaged = Map.of("paragraphs", List.of(Map.of("text", file)));
    Note note =
        parsed.isPresent()
            ? parsed.get()
            : imports.parseAsItIs(noteId, path, new Gson().toJson(damaged));
    note.getConfig().remove("cron");
    add(note, () -> member.ofSecondText(noteId, original, locked));
  }

  @Override
  public boolean hasText(String noteId, String file) throws IOException {
    return imports.hasText(noteId, file);
  }

  @Override
  public boolean replace(String noteId, String text, String digest) throws IOException {
    return imports.reload(noteId, text, digest);
  }

  @Override
  public void savePermissions(boolean doubted) throws IOException {
    member.savePermissions(doubted);
  }
}
