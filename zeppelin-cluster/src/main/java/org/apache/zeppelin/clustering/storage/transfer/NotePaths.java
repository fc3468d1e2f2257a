// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the paths of the notes in the metadata. Any thread may call. */
public final class NotePaths {

  private static final Logger LOG = LoggerFactory.getLogger(NotePaths.class);

  private final Metadata metadata;

  /** The notes of the former storage of this server. Empty until it has listed them. */
  private volatile Optional<Collection<String>> former = Optional.empty();

  public NotePaths(Metadata metadata) {
    this.metadata = metadata;
  }

  /**
   * The paths of all notes by note id. Without a majority, as far as this server has applied the
   * log.
   */
  public Map<String, String> list() {
    try {
      Blocking.await(metadata.row(Schema.NOTE_STORE));
    } catch (MetadataException e) {
      LOG.info(
          "No majority, listing notes from this server's copy of the metadata reason={}",
          e.getMessage());
    }
    MetadataView view = metadata.local();
    Map<String, String> paths = new HashMap<>();
    if (StorageChange.hasUsableTree(view)) {
      view.notes().forEachStored(paths::put);
    }
    return paths;
  }

  /** The paths by note id, from the entries of {@link Schema#PATHS}. */
  static Map<String, String> paths(MetadataView view) {
    Map<String, String> paths = new HashMap<>();
    for (Row<PathEntry> entry : view.rows(Schema.PATHS)) {
      paths.put(entry.id(), entry.value().getPath());
    }
    return paths;
  }

  /** Call this before notes of another storage are saved. */
  public void imports(Collection<String> noteIds) {
    former = Optional.of(List.copyOf(noteIds));
  }

  /** Adds the number of notes that this server still has to import, if it is known. */
  public NoteCopies withImport(NoteCopies state) {
    MetadataView view = metadata.local();
    if (view.row(Schema.NOTE_STORE)
        .filter(entry -> !new ImportOrder(entry).includes(metadata.serverId()))
        .isPresent()) {
      return state.setNotesToImport(0);
    }
    // A note gets its path when its import is complete.
    former.ifPresent(
        notes ->
            state.setNotesToImport(
                (int) notes.stream().filter(id -> !view.has(Schema.PATHS, id)).count()));
    return state;
  }
}
