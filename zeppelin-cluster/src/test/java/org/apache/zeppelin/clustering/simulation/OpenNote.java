// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/**
 * A note in the memory of its owner. All writes of the simulation enter the production classes
 * here, in the order of calls that {@code NoteGateway}, {@code PageTurn} and {@code
 * OwnNotebookRepo} have.
 */
final class OpenNote {

  final String id;
  final NoteText text;
  final JobList jobs;
  final SimulatedJobs queue;
  private final StorageServer server;
  private final StoragePromises promises;
  private boolean dropped;

  OpenNote(String id, NoteText text, StorageServer server, StoragePromises promises) {
    this.id = id;
    this.text = text;
    this.server = server;
    this.promises = promises;
    jobs = new JobList(text.jobs);
    queue = new SimulatedJobs(this, promises.jobs);
  }

  /** Returns when the note is saved. */
  void save() throws IOException {
    Runnable jobsSaved = jobs.saveBegins();
    server.saver.save(
        id,
        this,
        () ->
            server
                .notes
                .writer()
                .write(
                    id,
                    (session, claim) -> server.storage.save(id, claim, () -> serialize(claim))));
    jobsSaved.run();
  }

  private byte[] serialize(long claim) throws IOException {
    if (dropped) {
      throw new IOException("the note was loaded again");
    }
    text.jobs = jobs.toSave();
    byte[] bytes = text.bytes();
    promises.note(id).serialized(bytes, claim);
    return bytes;
  }

  /** Saves the note in the background. The receipt runs if a page would be told of success. */
  void saveLater(Runnable receipt) {
    server.saver.changed(id);
    server.saver.whenSaved(
        id,
        kept -> {
          if (kept && isOwned()) {
            receipt.run();
          }
        });
  }

  /** Adds a revision, unless the last one has the same text. */
  void revise(Consumer<StoredRevision> added) throws IOException {
    server.saver.flush(id);
    server
        .notes
        .writer()
        .write(
            id,
            (session, claim) ->
                server.storage.checkpoint(id, claim, "", Optional.empty()).ifPresent(added));
  }

  /** Nothing can save this object afterwards. */
  void drop() {
    dropped = true;
  }

  boolean isOwned() {
    return !dropped && server.notes.owners().owns(id);
  }

  /** Unlike {@link #isOwned}, also true while the lease has lapsed. */
  boolean isKept() {
    return !dropped && server.notes.owners().keeps(id);
  }
}
