// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PurgeEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.segments.TextReader;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;

/**
 * Brings removed notes back, or deletes them for good. The state machine adds a note to {@link
 * Schema#REMOVED_NOTES} in the commit of its removal. Callers check the rights.
 *
 * <p>Any thread may call. A parameter {@code claim} is the log index of this server's claim on the
 * note's id.
 */
public final class RecycleBin {
  private final Metadata metadata;
  private final NoteTexts texts;
  private final NoteCommitter committer;
  private final NoteCreation creation;
  private final long keptMillis;

  RecycleBin(
      Metadata metadata,
      NoteTexts texts,
      NoteCommitter committer,
      NoteCreation creation,
      long keptMillis) {
    this.metadata = metadata;
    this.texts = texts;
    this.committer = committer;
    this.creation = creation;
    this.keptMillis = keptMillis;
  }

  /** How long a removed note stays; 0 if a removal is final. */
  public long keptMillis() {
    return keptMillis;
  }

  /** The path that a note gets back, unless it is taken. It is never in the trash. */
  public static String path(RemovedEntry note) {
    return note.getPath().replaceFirst("^(/~Trash)+/", "/");
  }

  /**
   * Adds the note to the tree with its permissions and its history, in one commit.
   *
   * @throws IOException if it is not certain that the note is back; the message is a clause
   */
  public void restore(Row<RemovedEntry> removed, long claim) throws IOException {
    String noteId = removed.id();
    RemovedEntry note = removed.value();
    if (Pointers.keptVersion(metadata.local(), noteId) != removed.version()) {
      throw new IOException("another request has just changed it. Try again");
    }
    creation.add(
        new NewNote(noteId, path(note), note.getPermission())
            .with(List.of(Schema.REMOVED_NOTES.require(noteId, removed.version()))),
        claim,
        StoppedText.of(Pointers.read(texts.reader(noteId), note.getContent())));
  }

  /** As {@link #delete}, and each server also deletes the traces of the note in its other data. */
  public boolean purge(Row<RemovedEntry> removed) {
    return commit(
        List.of(
            Schema.REMOVED_NOTES.remove(removed.id(), removed.version()),
            Schema.PURGE.put(new PurgeEntry())));
  }

  /** Each server then deletes the files of the note. Returns false if the row has changed. */
  boolean delete(Row<RemovedEntry> removed) {
    return commit(List.of(Schema.REMOVED_NOTES.remove(removed.id(), removed.version())));
  }

  /** Moves the patch into a segment, because every server has the row in its heap. */
  void fold(Row<RemovedEntry> removed, long claim) throws IOException {
    String noteId = removed.id();
    ContentEntry pointer = removed.value().getContent();
    Staging staging = new Staging(committer, noteId, claim);
    StoredText base = texts.read(noteId, Pointers.target(pointer.getNote()));
    StoredText text = new TextChain(staging).addTo(base, Pointers.text(pointer, base.bytes()));
    ContentEntry folded = Pointers.withLists(Pointers.to(text.refs().get(0)), pointer);
    List<Command> with = staging.conditions();
    with.add(Schema.NOTE_CLAIMS.require(noteId, claim));
    with.add(
        Schema.REMOVED_NOTES.set(
            noteId, removed.version(), removed.value().deepCopy().setContent(folded)));
    commit(with);
  }

  /** Adds a removed note of a backup, unless the cluster has a note with its id. */
  public void importFrom(HistoryBackup backup, String noteId, long claim) throws IOException {
    if (Pointers.kept(metadata.local(), noteId).isPresent()) {
      return;
    }
    RemovedEntry note = backup.removed().get(noteId);
    TextReader reader = backup.reader(noteId);
    Staging staging = new Staging(committer, noteId, claim);
    ContentEntry copy =
        new TextChain(staging)
            .copy(reader, Pointers.readLists(reader, note.getContent()), note.getContent());
    List<Command> with = staging.conditions();
    with.add(Schema.NOTE_CLAIMS.require(noteId, claim));
    with.add(Schema.REMOVED_NOTES.set(noteId, 0, note.deepCopy().setContent(copy)));
    if (!commit(with)) {
      throw new IOException(
          "the removed note " + noteId + " was not imported, because the servers have changed");
    }
  }

  private boolean commit(List<Command> commands) {
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK && result.getCode() != ResultCode.CONFLICT) {
      throw new MetadataException(result.getMessage());
    }
    return result.getCode() == ResultCode.OK;
  }
}
