// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.notes.saves.LoadedNote;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/**
 * A note in the memory of its owner. Its writes enter the production classes in the order of calls
 * that {@code NoteGateway} and {@code OwnNotebookRepo} have.
 */
final class OpenNote implements LoadedNote, SimulatedParagraph.Note {

  final String id;
  final NoteText text;
  final JobList jobs;

  private final StorageServer server;
  private final StoragePromises promises;
  private boolean dropped;

  OpenNote(String id, NoteText text, StorageServer server, StoragePromises promises) {
    this.id = id;
    this.text = text;
    this.server = server;
    this.promises = promises;
    jobs = new JobList(text.jobs);
  }

  @Override
  public void save() throws IOException {
    Runnable jobsSaved = jobs.saveBegins();
    Runnable succeeded = server.contexts.current().saveBegins(this);
    server.saver.save(
        id,
        this,
        () ->
            server
                .notes
                .writer()
                .write(id, claim -> server.storage.save(id, claim, () -> serialize(claim))));
    succeeded.run();
    jobsSaved.run();
  }

  private byte[] serialize(long claim) throws IOException {
    if (dropped) {
      throw new IOException("the note was loaded again");
    }
    Runnable end = server.contexts.serializes(this);
    try {
      text.jobs = jobs.toSave();
      byte[] bytes = text.bytes();
      promises.note(id).serialized(bytes, claim);
      return bytes;
    } finally {
      end.run();
    }
  }

  void saveLater() {
    server.saver.changed(id);
  }

  /** Adds a revision, unless the last one has the same text. */
  void revise(Consumer<StoredRevision> added) throws IOException {
    server
        .notes
        .writer()
        .write(
            id,
            claim -> server.storage.checkpoint(id, claim, "", Optional.empty()).ifPresent(added));
  }

  /** Nothing can save this object afterwards. */
  void drop() {
    dropped = true;
  }

  @Override
  public boolean isOwned() {
    return !dropped && server.notes.owners().owns(id);
  }

  @Override
  public boolean isKept() {
    return !dropped && server.notes.owners().keeps(id);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public Object identity() {
    return this;
  }

  @Override
  public boolean isRemoved() {
    return dropped;
  }

  @Override
  public Object state() {
    // Each change adds to one of these.
    return text.changes.size() + text.doubled.size() + text.ends.size();
  }

  @Override
  public Optional<Editable> paragraph(String paragraphId) {
    return Optional.empty();
  }

  @Override
  public String receipts() {
    return text.receipts;
  }

  @Override
  public void setReceipts(String receipts) {
    text.receipts = receipts;
  }
}
