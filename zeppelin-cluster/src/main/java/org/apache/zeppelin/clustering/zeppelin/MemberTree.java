// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.LeftoverRows;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteImport;
import org.apache.zeppelin.clustering.zeppelin.notes.TreeActions;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, starts and closes the classes for the tree of notes. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberTree implements TreeActions.Member, MetadataListener, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(MemberTree.class);

  private static final long CHECK_MILLIS = 250;
  private static final String RELOADED = "notes/reloaded";

  private final ClusterServices services;
  private final Metadata metadata;
  private final MemberNotes notes;
  private final MemberAccess access;
  private final TreeFollower follower;
  private final Task checks;
  private final LeftoverRows leftovers;
  private final List<Watch> watches = new ArrayList<>();
  private final TreeActions actions;

  MemberTree(
      ClusterServices services, MemberNotes notes, MemberAccess access, NotebookRepo storage) {
    this.services = services;
    this.metadata = services.metadata();
    this.notes = notes;
    this.access = access;
    this.follower = notes.follower;
    Reconciler reconciler = services.servers().reconciler();
    this.checks = reconciler.single("note-tree", this::check).backOff(CHECK_MILLIS, CHECK_MILLIS);
    this.leftovers = new LeftoverRows(metadata, reconciler);
    ClusterTree tree =
        new ClusterTree(
            metadata,
            services.servers(),
            new Peers(metadata, services.clients()),
            follower,
            notes.open,
            services.config().get(Settings.NOTES_MAX));
    this.actions = new TreeActions(notes.list, tree, storage, notes.saver, this);
  }

  void start() {
    watches.add(metadata.watch(follower));
    watches.add(metadata.watch(this));
    watches.add(metadata.watch(leftovers));
    leftovers.start();

    follower.follow();
    checks.wake();
  }

  private boolean check() throws IOException {
    if (services.servers().session().isEmpty()) {
      return false;
    }
    adopt();
    return true;
  }

  /**
   * Gives the tree the files that others have added, moved or deleted, and their permissions.
   *
   * @throws IOException with a message that names no notes, because the user may not see all
   */
  void reload() throws IOException {
    try {
      adopt();
      Optional<RemoteCopy> copy = services.storage().remoteCopy();
      if (copy.isPresent()) {
        copy.get().reload();
        follower.catchUp();
      }
      // As in Zeppelin, all pages get the list, also if it is unchanged.
      PublishCommand reloaded = new PublishCommand().setTopic(RELOADED).setPayload(new byte[0]);
      Blocking.await(metadata.commit(List.of(Command.publish(reloaded))));
    } catch (MetadataException e) {
      LOGGER.warn("Notes not reloaded", e);
      throw new IOException(
          "The list of notes was not reloaded, because the cluster did not answer. Try again");
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Notes not reloaded from the storage", e);
      throw new IOException(
          "The list of notes was not reloaded, because the storage could not be read. Try again");
    }
  }

  private void adopt() throws IOException {
    MetadataView listed = metadata.latest();
    Map<String, String> paths = new LinkedHashMap<>();
    listed.notes().forEachStored(paths::put);
    access.adoptAll(listed, paths);
  }

  /** Lists have no drafts, and a needless list would delay the next one. */
  @Override
  public void changed(RowChange change) {
    if (change.isIn(Schema.PATHS)) {
      access.noteList().changed();
    }
  }

  @Override
  public void published(long index, String topic, byte[] payload) {
    if (topic.equals(RELOADED)) {
      access.noteList().changed();
    }
  }

  @Override
  public void save(Note note, AuthenticationInfo user) throws IOException {
    notes.local.save(note, user);
  }

  @Override
  public Optional<Note> owned(String noteId) throws IOException {
    return notes.open.owners().keeps(noteId) ? notes.local.inMemory(noteId) : Optional.empty();
  }

  @Override
  public Permission firstPermission(AuthenticationInfo user) {
    return access.gateway().ofRequest(user);
  }

  @Override
  public void addDraft(NewNote note) throws IOException {
    services.storage().addDraft(note);
  }

  @Override
  public Optional<Set<String>> actor(AuthenticationInfo user) {
    return NoteRights.actor(services.settings().zeppelin(), user);
  }

  @Override
  public void requireRemovable() throws IOException {
    NoteImport.requireComplete(metadata);
  }

  TreeActions actions() {
    return actions;
  }

  @Override
  public void close() {
    watches.forEach(Watch::close);
    checks.close();
    leftovers.close();
  }
}
