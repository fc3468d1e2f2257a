// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.ImportedFile;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Finds the files of this server that differ from the file which another server has imported with
 * the same id. Users can edit a note in between, so the metadata has the checksums of the imported
 * files until all servers have finished. For one thread.
 */
@TouchesZeppelin("import notes from the former storage")
final class ImportConflicts {

  private static final int DELETED_TOGETHER = 1_000;

  private final Metadata metadata;
  private final String server;
  private final OwnNotebookRepo storage;
  private final FormerNotes former;

  ImportConflicts(Metadata metadata, String server, OwnNotebookRepo storage, FormerNotes former) {
    this.metadata = metadata;
    this.server = server;
    this.storage = storage;
    this.former = former;
  }

  /**
   * Call this before the notes are saved.
   *
   * @param notes by id
   */
  void record(Map<String, FormerNotes.Content> notes) throws IOException {
    List<Command> commands = new ArrayList<>();
    notes.forEach(
        (noteId, content) ->
            commands.add(Schema.IMPORTED_NOTES.put(noteId, new ImportedFile(server, content.sum))));
    notes.values().forEach(content -> commands.addAll(content.records));
    commit(commands);
  }

  /** Deletes the checksums. */
  void forget() throws IOException {
    List<Command> commands =
        Blocking.await(metadata.rows(Schema.IMPORTED_NOTES)).stream()
            .map(row -> Schema.IMPORTED_NOTES.remove(row.id()))
            .collect(Collectors.toList());
    for (List<Command> part : Lists.partition(commands, DELETED_TOGETHER)) {
      commit(part);
    }
  }

  private void commit(List<Command> commands) throws IOException {
    if (!commands.isEmpty()) {
      Result result = Blocking.await(metadata.commit(commands));
      if (result.getCode() != ResultCode.OK) {
        throw new IOException("The checksums of notes cannot be stored: " + result.getMessage());
      }
    }
  }

  /** Returns whether the cluster has a note with this id that is not from this server. */
  boolean isFromAnother(String noteId) {
    return metadata.local().has(Schema.PATHS, noteId)
        && imported(noteId).filter(file -> file.server().equals(server)).isEmpty();
  }

  boolean hasChecksum(String noteId) {
    return imported(noteId).isPresent();
  }

  private Optional<ImportedFile> imported(String noteId) {
    return metadata.local().value(Schema.IMPORTED_NOTES, noteId);
  }

  /**
   * Compares a file with the note {@link #isFromAnother from another server}. The history must be
   * open.
   *
   * @return the sentence for the report; empty if the cluster has everything
   * @throws IOException if the cluster's note cannot be read now
   */
  Optional<String> compare(NoteInfo info) throws IOException {
    String noteId = info.getId();
    String file = former.file(noteId);
    FormerNotes.Content own;
    try {
      own = former.read(info);
    } catch (IOException | RuntimeException | Error e) {
      // The message can contain the text of the note.
      return Optional.of(
          NotebookDirectory.finding(
              file,
              "the file cannot be read, and the cluster has another note with this id. Repair it. "
                  + NotebookDirectory.IMPORT));
    }
    if (!isEqual(noteId, own)) {
      return Optional.of(
          NotebookDirectory.finding(
              file,
              "the cluster has another note with this id"
                  + imported(noteId).map(other -> ", from " + other.server()).orElse("")
                  + ". "
                  + NotebookDirectory.IMPORT
                  + " to get it with a new id"));
    }
    List<GitHistory.Version> versions = former.versions(noteId);
    if (versions.isEmpty()
        || storage.revisionIds(noteId).contains(versions.get(versions.size() - 1).id())) {
      return Optional.empty();
    }
    return Optional.of(
        file
            + ": the cluster has the same note from another server, but not all of these revisions."
            + " They stay in the Git repository of this server, where 'git log' shows them.");
  }

  private boolean isEqual(String noteId, FormerNotes.Content own) throws IOException {
    Optional<ImportedFile> other = imported(noteId);
    if (other.isPresent()) {
      return other.get().checksum().equals(own.sum);
    }
    // The import is complete, or an earlier release has imported the note.
    if (own.note.isEmpty()) {
      return false;
    }
    Note present = storage.get(noteId, own.path(), AuthenticationInfo.ANONYMOUS);
    return Objects.equals(own.note.get().toJson(), present.toJson());
  }
}
