// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.storage.RecycleBin;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings back one user's removed notes below a folder. Each note has its own commit, so one that
 * fails stops no other, and a repeated request continues. For one thread and one call.
 */
final class FolderRestore {
  private static final Logger LOG = LoggerFactory.getLogger(FolderRestore.class);

  /** Leaves half of the threads that store segments to the saves of other notes. */
  static final int TOGETHER = 8;

  /** The message has so many new paths. The body has all. */
  private static final int NAMED = 10;

  private final Metadata metadata;
  private final HistoryRequests.Notes notes;
  private final Predicate<Row<RemovedEntry>> owned;
  private final BiConsumer<String, Boolean> audit;

  /** The paths of the notes that are not back yet, by id; the last removal first. */
  private final Map<String, String> missing = new LinkedHashMap<>();

  private final Map<String, String> reasons = new LinkedHashMap<>();

  /** The former paths of the notes that are back, by id. */
  private final Map<String, String> restored = new LinkedHashMap<>();

  /**
   * @param audit gets the id of each note that was tried, and whether it is certainly back
   */
  FolderRestore(
      Metadata metadata,
      HistoryRequests.Notes notes,
      Predicate<Row<RemovedEntry>> owned,
      BiConsumer<String, Boolean> audit) {
    this.metadata = metadata;
    this.notes = notes;
    this.owned = owned;
    this.audit = audit;
  }

  /**
   * @param folder with a slash at its end
   * @return empty if the user owns no removed note there
   */
  Optional<Outcome> run(String folder) {
    metadata.local().rows(Schema.REMOVED_NOTES).stream()
        .filter(owned.and(note -> RecycleBin.path(note.value()).startsWith(folder)))
        .sorted(Comparator.comparingLong(note -> -note.value().getRemovedMillis()))
        .forEach(note -> missing.put(note.id(), RecycleBin.path(note.value())));
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    try {
      // Of several notes with one path, the one that was removed last gets it.
      Set<String> paths = new HashSet<>();
      List<String> first = new ArrayList<>(missing.keySet());
      first.removeIf(noteId -> !paths.add(missing.get(noteId)));
      restore(first);
      // Also repeats the failures: the leader claims a removed note briefly to fold its patch.
      restore(List.copyOf(missing.keySet()));
    } catch (IOException | MetadataException e) {
      missing.keySet().forEach(noteId -> reasons.putIfAbsent(noteId, e.getMessage()));
    }
    return Optional.of(outcome());
  }

  private void restore(List<String> noteIds) throws IOException {
    for (List<String> some : Lists.partition(noteIds, TOGETHER)) {
      MetadataView view = metadata.latest();
      List<Row<RemovedEntry>> rows = new ArrayList<>();
      for (String noteId : some) {
        // Somebody else can have restored or purged the note, or removed it with other owners.
        view.row(Schema.REMOVED_NOTES, noteId)
            .filter(owned)
            .ifPresentOrElse(rows::add, () -> missing.remove(noteId));
      }
      Map<String, IOException> failures = notes.restore(rows);
      rows.forEach(note -> record(note.id(), failures.get(note.id())));
    }
  }

  /**
   * @param failure null if the note is back
   */
  private void record(String noteId, IOException failure) {
    audit.accept(noteId, failure == null);
    if (failure == null) {
      restored.put(noteId, missing.remove(noteId));
    } else {
      LOG.warn("Removed note not restored note={} reason={}", noteId, failure.getMessage());
      reasons.put(noteId, failure.getMessage());
    }
  }

  private Outcome outcome() {
    JsonArray back = new JsonArray();
    List<String> renamed = new ArrayList<>();
    restored.forEach(
        (noteId, former) -> {
          Optional<String> path = metadata.local().notes().path(noteId);
          back.add(HistoryRequests.note(noteId, path.orElse("")));
          path.filter(it -> !it.equals(NoteTree.normal(former))).ifPresent(renamed::add);
        });
    JsonArray failed = new JsonArray();
    missing.forEach(
        (noteId, path) -> {
          JsonObject note = HistoryRequests.note(noteId, path);
          note.addProperty("reason", reasons.get(noteId));
          failed.add(note);
        });
    Map<String, JsonArray> body = Map.of("notes", back, "failed", failed);
    String done = "Restored " + Words.count(restored.size(), "note");
    if (missing.isEmpty()) {
      return Outcome.done(done + newPaths(renamed), body);
    }
    String first = missing.keySet().iterator().next();
    return Outcome.failed(
        String.format(
            "%s, but %s may not be back yet%s. Repeat the request for the rest."
                + " Cannot restore %s: %s",
            done,
            Words.count(missing.size(), "note"),
            newPaths(renamed),
            missing.get(first),
            reasons.get(first)),
        body);
  }

  /** Returns a sentence that follows another one; empty without paths. */
  private static String newPaths(List<String> paths) {
    if (paths.isEmpty()) {
      return "";
    }
    return ". "
        + Words.count(paths.size(), "note")
        + (paths.size() == 1 ? " has its" : " have their")
        + " id appended, because the path was taken: "
        + String.join(", ", Iterables.limit(paths, NAMED))
        + (paths.size() > NAMED ? ", and " + (paths.size() - NAMED) + " more" : "");
  }
}
