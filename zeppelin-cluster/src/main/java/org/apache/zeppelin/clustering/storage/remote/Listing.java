// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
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
  private volatile Map<String, String> last = Map.of();
  private volatile long recentUntil = Long.MIN_VALUE;

  Listing(RemoteFiles storage, LongSupplier millis) {
    this.storage = storage;
    this.millis = millis;
  }

  /** Places by note id. Does not block. */
  Map<String, String> last() {
    return last;
  }

  Map<String, String> recent() throws IOException {
    return millis.getAsLong() < recentUntil ? last : fresh();
  }

  /** Returns a listing that is newer than the end of this file, and so shows where it has moved. */
  Map<String, String> without(String noteId, String place) throws IOException {
    return place.equals(last.get(noteId)) ? fresh() : recent();
  }

  Map<String, String> fresh() throws IOException {
    Map<String, String> places = new HashMap<>(storage.list());
    places.remove(CopyMark.NOTE_ID);
    // The plugin for S3 also lists a folder such as "notebook-old", and cannot read it.
    places.values().removeIf(place -> !place.startsWith("/"));
    for (String noteId : List.copyOf(places.keySet())) {
      if (!SegmentStore.isNoteId(noteId)) {
        String file = Words.printable(places.remove(noteId) + "_" + noteId);
        if (reported.add(file)) {
          LOG.warn("File in the storage is ignored, its name ends in no valid id file={}", file);
        }
      }
    }
    last = places;
    recentUntil = millis.getAsLong() + RECENT_MILLIS;
    return places;
  }

  /** Lists the storage, and returns the ids whose files are not where their records say. */
  Set<String> differences(MetadataView view) throws IOException {
    Map<String, String> places = fresh();
    Set<String> ids = new TreeSet<>(places.keySet());
    ids.addAll(view.versions(Keys.COPIED_PREFIX).keySet());
    ids.removeIf(
        id -> CopyRecord.of(view, id).filter(it -> it.place.equals(places.get(id))).isPresent());
    return ids;
  }
}
