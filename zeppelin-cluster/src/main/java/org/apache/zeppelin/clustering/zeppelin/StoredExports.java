// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.zeppelin.notes.ExportBody;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;

/**
 * Exports a note from its storage if it cannot be loaded, or if Zeppelin's copies of its text could
 * exhaust the heap. Any thread may call.
 */
@TouchesZeppelin("be the storage of notes")
final class StoredExports implements RestGateway.Exports {

  private final OwnStorage storage;
  private final Path directory;
  private final MemberNotes notes;

  StoredExports(OwnStorage storage, Path directory, MemberNotes notes) {
    this.storage = storage;
    this.directory = directory;
    this.notes = notes;
  }

  @Override
  public Optional<BodyParts> body(String noteId) throws IOException {
    if (!notes.local.listed(noteId)
        || (storage.length(noteId) <= HeapRoom.OWN.maxCopiedBytes()
            && notes.local.inMemory(noteId).isPresent())) {
      return Optional.empty();
    }
    try {
      return stored(noteId);
    } catch (IOException | MetadataException e) {
      if (notes.local.inMemory(noteId).isEmpty()) {
        throw e;
      }
      // Users need a copy most when the storage fails.
      return Optional.empty();
    }
  }

  private Optional<BodyParts> stored(String noteId) throws IOException {
    notes.saver.flush(noteId);
    return Optional.of(new ExportBody(storage.stream(noteId), UTF_8, directory));
  }
}
