// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/**
 * Finds the entries {@code path/} and {@code draft/} by id and by path. Immutable. Snapshots do not
 * contain it, because it follows from the entries.
 */
final class TreeIndex implements NoteTree {

  static final TreeIndex EMPTY = new TreeIndex(SortedTree.empty(), SortedTree.empty());

  private final SortedTree<String, Place> byId;

  /** Can have a path twice, during a command and in an old log. */
  private final SortedTree<Place, Place> byPath;

  private static final class Place implements Comparable<Place> {
    private final String path;
    private final String noteId;

    /** Null unless the note is a draft. */
    private final String session;

    private Place(String path, String noteId, String session) {
      this.path = path;
      this.noteId = noteId;
      this.session = session;
    }

    @Override
    public int compareTo(Place other) {
      int order = path.compareTo(other.path);
      return order == 0 ? noteId.compareTo(other.noteId) : order;
    }
  }

  private TreeIndex(SortedTree<String, Place> byId, SortedTree<Place, Place> byPath) {
    this.byId = byId;
    this.byPath = byPath;
  }

  /**
   * Returns the index after a change of any entry.
   *
   * @param before null if the entry is new
   * @param after null if the entry was deleted
   */
  TreeIndex changed(Entry before, Entry after) {
    Entry entry = after == null ? before : after;
    if (entry == null || !entry.getValue().isSetPath()) {
      return this;
    }
    String noteId = entry.getKey().substring(entry.getKey().indexOf('/') + 1);
    Place previous = byId.get(noteId);
    SortedTree<Place, Place> others = previous == null ? byPath : byPath.remove(previous);
    if (after == null) {
      return new TreeIndex(byId.remove(noteId), others);
    }
    String path = NoteTree.normal(after.getValue().getPath().getPath());
    Place place = new Place(path, noteId, after.getSession());
    return new TreeIndex(byId.put(noteId, place), others.put(place, place));
  }

  @Override
  public int size() {
    return byId.size();
  }

  @Override
  public Optional<String> path(String noteId) {
    return Optional.ofNullable(byId.get(noteId)).map(place -> place.path);
  }

  @Override
  public Optional<String> draftSession(String noteId) {
    return Optional.ofNullable(byId.get(noteId)).map(place -> place.session);
  }

  @Override
  public Optional<String> noteAt(String path) {
    String normal = NoteTree.normal(path);
    List<String> found = new ArrayList<>();
    visitFrom(normal, place -> place.path.equals(normal) && found.add(place.noteId));
    return found.stream().findFirst();
  }

  @Override
  public Map<String, String> in(String folder) {
    String prefix = NoteTree.folder(folder);
    Map<String, String> paths = new LinkedHashMap<>();
    visitFrom(
        prefix,
        place -> place.path.startsWith(prefix) && paths.put(place.noteId, place.path) == null);
    return paths;
  }

  @Override
  public void forEachStored(BiConsumer<String, String> note) {
    visitFrom(
        "",
        place -> {
          if (place.session == null) {
            note.accept(place.noteId, place.path);
          }
          return true;
        });
  }

  private void visitFrom(String path, Predicate<Place> visitor) {
    byPath.visitFrom(new Place(path, "", null), (key, place) -> visitor.test(place));
  }

  @Override
  public Set<String> changedSince(NoteTree earlier) {
    Set<String> changed = new TreeSet<>();
    byId.differences(((TreeIndex) earlier).byId, changed::add);
    return changed;
  }
}
