// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the files that others have added to a shared storage, moved or deleted there into the
 * tree. It lists the storage without a lock, so each command is conditional on the entry that it
 * has read. The first listing creates the tree. Any thread may call.
 */
public final class StorageListing {

  private static final Logger LOGGER = LoggerFactory.getLogger(StorageListing.class);

  /** Leaves room in the smallest message that the settings allow. */
  private static final int REQUEST_BYTES = 48 << 10;

  private final Metadata metadata;
  private final Servers servers;
  private final TreeFollower follower;
  private final StorageFence fence;
  private final FileStore store;
  private final FirstPermissions permissions;

  /** Commits permissions for notes that have none. */
  @FunctionalInterface
  public interface FirstPermissions {
    /**
     * @param listed the state that was compared with the storage
     * @param paths of all notes, by id
     */
    void commit(MetadataView listed, Map<String, String> paths) throws IOException;
  }

  public StorageListing(
      Metadata metadata,
      Servers servers,
      TreeFollower follower,
      StorageFence fence,
      FileStore store,
      FirstPermissions permissions) {
    this.metadata = metadata;
    this.servers = servers;
    this.follower = follower;
    this.fence = fence;
    this.store = store;
    this.permissions = permissions;
  }

  /**
   * Compares the storage with the tree, and corrects the tree.
   *
   * @return the notes that were added
   * @throws MetadataException if no majority is reachable
   */
  public synchronized Set<String> reload() throws IOException {
    String session = servers.requireSession();

    Set<String> added = new HashSet<>();
    while (!compare(session, added)) {
      LOGGER.debug("Another server has listed the storage meanwhile");
    }
    return added;
  }

  /** Returns false if another listing was committed first. */
  private boolean compare(String session, Set<String> added) throws IOException {
    Map<String, String> first = store.list();
    MetadataView view = metadata.latest();
    Map<String, Optional<String>> found = differences(first, view);
    if (!found.isEmpty()) {
      // A note can have been added, moved or removed during the first listing.
      found.entrySet().retainAll(differences(store.list(), view).entrySet());
    }
    Map<String, String> paths = view.notes().in("/");
    for (String noteId : List.copyOf(Sets.intersection(found.keySet(), paths.keySet()))) {
      if (stays(view, noteId, paths.get(noteId), found.get(noteId).isEmpty())) {
        found.remove(noteId);
      }
    }
    // A folder that is not mounted is empty.
    fence.require(session);
    added.addAll(Sets.difference(found.keySet(), paths.keySet()));
    found.forEach((noteId, path) -> paths.compute(noteId, (id, former) -> path.orElse(null)));
    permissions.commit(view, paths);
    return commit(view, found);
  }

  /**
   * Returns whether a note keeps its path although the listing has no file there.
   *
   * @param missing true if it has none elsewhere either
   */
  private boolean stays(MetadataView view, String noteId, String path, boolean missing)
      throws IOException {
    if (missing && store.isRemote()) {
      if (view.version(Schema.NOTE_CLAIMS, noteId) > 0) {
        // The owner puts the file back.
        return true;
      }
      store.finishSave(noteId, path);
    }
    // A listing has only one of the files with the same id.
    return store.exists(noteId, path);
  }

  /** Returns the place of each file that differs from its path; empty for a missing file. */
  private static Map<String, Optional<String>> differences(
      Map<String, String> listing, MetadataView view) {
    Map<String, Optional<String>> found = new TreeMap<>();
    listing.forEach((noteId, path) -> found.put(noteId, Optional.of(path)));
    view.notes().forEachStored((noteId, path) -> found.putIfAbsent(noteId, Optional.empty()));
    found
        .entrySet()
        .removeIf(
            file ->
                file.getValue().equals(view.notes().path(file.getKey()))
                    || view.notes().draftSession(file.getKey()).isPresent()
                    || view.has(Schema.FILES, file.getKey()));
    return found;
  }

  /**
   * Each request requires that no other listing came between. That one may have added a note which
   * a user has removed since, and the entries do not show this.
   */
  private boolean commit(MetadataView view, Map<String, Optional<String>> found)
      throws IOException {
    List<Command> commands = new ArrayList<>();
    for (String noteId : order(view.notes(), found)) {
      long version = view.version(Schema.PATHS, noteId);
      commands.add(EntryCommands.found(noteId, version, found.get(noteId).orElse(null)));
    }
    long listed = view.version(Schema.STORAGE_LISTED);
    Iterator<Command> next = commands.iterator();
    while (next.hasNext() || listed == 0) {
      List<Command> part = new ArrayList<>();
      for (int bytes = 0; next.hasNext() && bytes < REQUEST_BYTES; ) {
        part.add(next.next());
        bytes += Codec.encode(Iterables.getLast(part)).length;
      }
      // The tree exists only when the first listing is complete.
      boolean marks = listed > 0 || !next.hasNext();
      part.add(
          marks
              ? Schema.STORAGE_LISTED.set(listed, servers.id())
              : Schema.STORAGE_LISTED.require(0));
      Result result = Blocking.await(metadata.commit(part));
      if (result.getCode() == ResultCode.CONFLICT) {
        return false;
      }
      if (result.getCode() != ResultCode.OK) {
        throw new IOException("The tree of notes was not changed: " + result.getCode());
      }
      listed = marks ? result.getIndex() : 0;
      follower.follow(result.getIndex());
    }
    return true;
  }

  /** Puts each note after the one whose path it takes, unless they take each other's. */
  private static Set<String> order(NoteTree tree, Map<String, Optional<String>> found) {
    Set<String> order = new LinkedHashSet<>();
    for (String noteId : found.keySet()) {
      Set<String> chain = new LinkedHashSet<>();
      Optional<String> next = Optional.of(noteId);
      while (next.isPresent() && !order.contains(next.get()) && chain.add(next.get())) {
        next = found.get(next.get()).flatMap(tree::noteAt).filter(found::containsKey);
      }
      order.addAll(Lists.reverse(List.copyOf(chain)));
    }
    return order;
  }
}
