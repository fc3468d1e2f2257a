// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.outside.Moment;

/**
 * One listing of a remote storage. It says which files count as notes, both for the first import
 * and for the cluster that keeps its copy there. Immutable.
 */
public final class StoredFiles {

  private static final Comparator<Age> BY_STAMP =
      Comparator.comparingLong((Age age) -> age.renewal).thenComparingLong(age -> age.index);

  private final RemoteFiles storage;
  private final ImmutableSetMultimap<String, String> places;
  private final List<String> outside = new ArrayList<>();
  private final boolean marked;

  /** What the text of a file shows of its age. */
  private static final class Age {
    private final String place;
    private final boolean whole;
    private final long renewal;
    private final long index;

    private Age(String place, String text) {
      this.place = place;
      this.whole = Stamp.isJson(text);
      this.renewal = Stamp.renewal(text);
      this.index = Stamp.moment(text).map(Moment::index).orElse(0L);
    }

    /** Stamps with the same renewal are those of one lineage. */
    private boolean isBefore(Age other) {
      return renewal > 0 && BY_STAMP.compare(this, other) < 0;
    }
  }

  StoredFiles(RemoteFiles storage, SetMultimap<String, String> listed) {
    this.storage = storage;
    ImmutableSetMultimap.Builder<String, String> own = ImmutableSetMultimap.builder();
    listed.forEach(
        (noteId, place) -> {
          if (!place.startsWith("/")) {
            // The plugin for S3 lists each key that begins with "notebook", and cannot read these.
            outside.add("notebook" + NotebookDirectory.name(noteId, place));
          } else if (!noteId.equals(CopyMark.NOTE_ID)) {
            own.put(noteId, place);
          }
        });
    this.places = own.build();
    this.marked = listed.get(CopyMark.NOTE_ID).stream().anyMatch(place -> place.startsWith("/"));
  }

  /** Lists the storage. Blocks. */
  public static StoredFiles of(RemoteFiles storage) throws IOException {
    return new StoredFiles(storage, storage.list());
  }

  /** By note id, without the mark and the files outside the folder of the notes. */
  public ImmutableSetMultimap<String, String> places() {
    return places;
  }

  /** The names of the files outside the folder of the notes. */
  List<String> outside() {
    return Collections.unmodifiableList(outside);
  }

  /** Whether a cluster keeps its copy here, or has done so. */
  public boolean isMarked() {
    return marked;
  }

  /**
   * Returns the place of the file with the newest text of a listed note. Reads the files if there
   * are several. Only stamps tell the age, because the dates in files come from different clocks.
   * Where they do not, a file outside the trash is preferred, and then one with a stamp. A file
   * that cannot be read can be the newest, so it is returned.
   */
  String newest(String noteId) {
    List<String> all = places.get(noteId).asList();
    if (all.size() == 1) {
      return all.get(0);
    }
    List<Age> ages = new ArrayList<>();
    // Of equal files, Zeppelin shows the last one.
    for (String place : Lists.reverse(all)) {
      try {

        storage.read(noteId, place).ifPresent(text -> ages.add(new Age(place, text)));
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        return place;
      }
    }
    return ages.stream()
        .filter(age -> ages.stream().noneMatch(age::isBefore))
        .max(
            Comparator.comparing((Age age) -> age.whole)
                .thenComparing(age -> !age.place.startsWith("/~Trash/"))
                .thenComparing(BY_STAMP))
        .map(age -> age.place)
        .orElse(all.get(0));
  }

  /** The places of the files that a new cluster imports, by note id. Blocks. */
  public Map<String, String> toImport() {
    Map<String, String> chosen = new HashMap<>();
    for (String noteId : places.keySet()) {
      String stored = NotebookDirectory.storedId(noteId);
      // A previous cluster has given this file another id, and has written its later texts there.
      if (stored.equals(noteId) || !places.containsKey(stored)) {
        chosen.put(noteId, newest(noteId));
      }
    }
    return chosen;
  }

  /**
   * Returns a sentence for each file that an import leaves out.
   *
   * @param imported places by note id
   */
  public List<String> leftOut(Map<String, String> imported) {
    List<String> sentences = new ArrayList<>();
    places.forEach(
        (noteId, place) -> {
          String id = imported.containsKey(noteId) ? noteId : NotebookDirectory.storedId(noteId);
          if (!place.equals(imported.get(noteId))) {
            String taken = NotebookDirectory.name(id, imported.getOrDefault(id, ""));
            sentences.add(
                NotebookDirectory.finding(
                    NotebookDirectory.name(noteId, place),
                    "the cluster takes " + taken + " for this note. Compare the two files"));
          }
        });
    outside.forEach(
        file ->
            sentences.add(NotebookDirectory.finding(file, "it is not in the folder of the notes")));
    Collections.sort(sentences);
    return sentences;
  }
}
