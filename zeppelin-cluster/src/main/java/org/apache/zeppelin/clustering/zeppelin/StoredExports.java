// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.zeppelin.notes.ExportBody;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;

/**
 * Exports a note from its storage if it cannot be loaded, or if Zeppelin's copies of its text could
 * exhaust the heap. Any thread may call.
 */
@TouchesZeppelin("be the storage of notes")
final class StoredExports implements RestGateway.Exports {

  private final ClusterServices services;
  private final SharedStorages shared;
  private final JoinedMember joined;

  StoredExports(ClusterServices services, SharedStorages shared, JoinedMember joined) {
    this.services = services;
    this.shared = shared;
    this.joined = joined;
  }

  @Override
  public Optional<BodyParts> body(String noteId) throws IOException {
    ZeppelinNotes notes = joined.await().localNotes();
    if (!notes.listed(noteId)
        || (length(noteId) <= HeapRoom.OWN.maxCopiedBytes()
            && notes.inMemory(noteId).isPresent())) {
      return Optional.empty();
    }
    try {
      return stored(noteId);
    } catch (IOException | MetadataException e) {
      if (notes.inMemory(noteId).isEmpty()) {
        throw e;
      }
      // Users need a copy most when the storage fails.
      return Optional.empty();
    }
  }

  private Optional<BodyParts> stored(String noteId) throws IOException {
    joined.await().saver().flush(noteId);
    Path directory = services.settings().config().get(Settings.DIR);
    if (services.storage().isPresent()) {
      return Optional.of(new ExportBody(services.storage().get().stream(noteId), UTF_8, directory));
    }
    Streamed file =
        shared.stream(noteId)
            .orElseThrow(
                () ->
                    new IOException(
                        "The note cannot be loaded. Ask an administrator for its file in the storage"));
    return Optional.of(new ExportBody(file, shared.encoding(), directory));
  }

  private long length(String noteId) throws IOException {
    return services.storage().isPresent()
        ? services.storage().get().length(noteId)
        : shared.stream(noteId).map(Streamed::length).orElse(0L);
  }
}
