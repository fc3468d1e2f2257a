// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.collect.ImmutableSetMultimap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last listing of the storage, without what cannot be a note. Thread-safe. */
final class Listing {

  /** Many files can vanish at once, and each asks whether it was moved. */
  private static final long RECENT_MILLIS = 2_000;

  private static final Logger LOG = LoggerFactory.getLogger(Listing.class);

  private final RemoteFiles storage;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private final LongSupplier millis;
  private volatile StoredFiles files;
  private volatile Map<String, String> last = Map.of();
  private volatile long recentUntil = Long.MIN_VALUE;

  Listing(RemoteFiles storage, LongSupplier millis) {
    this.storage = storage;
    this.millis = millis;
    this.files = new StoredFiles(storage, ImmutableSetMultimap.of());
  }

  /** One place for each note id. Does not block. */
  Map<String, String> last() {
    return last;
  }

  Map<String, String> recent() throws IOException {
    return millis.getAsLong() < recentUntil ? last : fresh();
  }

  /** Makes the listing newer than the end of this file, so that it shows where it has moved. */
  void refreshWithout(String noteId, String place) throws IOException {
    if (files.places().containsEntry(noteId, place)) {
      fresh();
    } else {
      recent();
    }
  }

  /**
   * The places of all files with this id.
   *
   * @param newestFirst true to read the files, if there are several
   */
  Set<String> places(String noteId, boolean newestFirst) {
    StoredFiles listed = files;
    Set<String> places = new LinkedHashSet<>();
    if (newestFirst && listed.places().containsKey(noteId)) {
      places.add(listed.newest(noteId));
    }
    places.addAll(listed.places().get(noteId));
    return places;
  }

  Map<String, String> fresh() throws IOException {
    StoredFiles listed = StoredFiles.of(storage);
    listed.outside().forEach(file -> report(file, "it is not in the folder of the notes"));
    Map<String, String> places = new HashMap<>();
    listed
        .places()
        .forEach(
            (noteId, place) -> {
              if (SegmentStore.isNoteId(noteId)) {
                places.put(noteId, place);
              } else {
                report(NotebookDirectory.name(noteId, place), "its name ends in no valid id");
              }
            });
    files = listed;
    last = places;
    recentUntil = millis.getAsLong() + RECENT_MILLIS;
    return places;
  }

  /** Names a file that stays beside the one of its note. */
  void leftOut(String noteId, String place) {
    report(NotebookDirectory.name(noteId, place), "its note has another file");
  }

  private void report(String file, String reason) {
    if (reported.add(file)) {
      LOG.warn("File in the storage is ignored file={} reason={}", Words.printable(file), reason);
    }
  }

  /** Lists the storage, and returns the ids whose files are not just where their records say. */
  Set<String> differences(MetadataView view) throws IOException {
    Set<String> ids = new TreeSet<>(fresh().keySet());
    ids.addAll(view.versions(Schema.COPIED).keySet());
    ImmutableSetMultimap<String, String> places = files.places();
    ids.removeIf(
        id ->
            CopyRecords.of(view, id)
                .filter(it -> places.get(id).equals(Set.of(it.place)))
                .isPresent());
    return ids;
  }

  /** Says for each note why a new cluster would not get it, according to the last listing. */
  List<String> obstacles(MetadataView view) {
    StoredFiles listed = files;
    List<String> obstacles = new ArrayList<>();
    for (String noteId : view.versions(Schema.CONTENTS).keySet()) {
      Optional<String> own = NoteSync.path(view, noteId).map(storage::place);
      if (own.isEmpty() || noteId.equals(CopyMark.NOTE_ID)) {
        continue;
      }
      Set<String> places = listed.places().get(noteId);
      String file = NotebookDirectory.name(noteId, own.get());
      if (places.isEmpty()) {
        obstacles.add("the storage does not list " + file);
      } else if (places.size() > 1) {
        String newest = listed.newest(noteId);
        if (!newest.equals(own.get())) {
          obstacles.add(NotebookDirectory.name(noteId, newest) + " would replace " + file);
        }
      }
    }
    return obstacles;
  }
}
