// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server's list of notes equal to the tree in the metadata. A thread that needs a change
 * applies it itself, so none waits for the listener of the log. Any thread may call.
 */
public final class TreeFollower implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(TreeFollower.class);

  private final Metadata metadata;
  private final LocalTree local;

  /** The tree that the list shows; null before the first one. */
  private volatile NoteTree followed;

  public TreeFollower(Metadata metadata, LocalTree local) {
    this.metadata = metadata;
    this.local = local;
  }

  /** False while the cluster waits for a {@link StorageChange}. */
  public boolean hasTree(MetadataView view) {
    return StorageChange.hasUsableTree(view);
  }

  /** Brings the list to the state that this server has applied. */
  @SuppressWarnings("ReferenceEquality") // An unchanged tree is the same object.
  public void follow() {
    if (metadata.local().notes() == followed) {
      return;
    }
    synchronized (this) {
      MetadataView view = metadata.local();
      NoteTree tree = view.notes();
      if (tree == followed || !hasTree(view)) {
        return;
      }
      Set<String> changed =
          followed == null
              ? Sets.union(local.paths().keySet(), tree.in("/").keySet())
              : tree.changedSince(followed);
      local.apply(Maps.toMap(changed, noteId -> visiblePath(view, noteId)));
      followed = tree;
    }
  }

  /** Only its own server lists a draft, because no other can read it. */
  private Optional<String> visiblePath(MetadataView view, String noteId) {
    Optional<String> author =
        view.notes().draftSession(noteId).flatMap(view::session).map(Session::getOwner);
    return author.orElse(metadata.serverId()).equals(metadata.serverId())
        ? view.notes().path(noteId)
        : Optional.empty();
  }

  /**
   * Returns when the list has followed the log up to the index.
   *
   * @throws MetadataException if this server does not receive the log in time
   */
  public void follow(long index) {
    Blocking.await(metadata.applied(index));
    follow();
  }

  /** Gives the list all changes that were committed before this call, if a majority is there. */
  public void catchUp() {
    try {
      metadata.latest();
    } catch (MetadataException e) {
      LOGGER.info("Tree of notes may be out of date reason={}", e.getMessage());
    }
    follow();
  }

  @Override
  public void changed(RowChange change) {
    if (change.isIn(Schema.PATHS) || change.isIn(Schema.DRAFTS)) {
      follow();
    }
  }
}
