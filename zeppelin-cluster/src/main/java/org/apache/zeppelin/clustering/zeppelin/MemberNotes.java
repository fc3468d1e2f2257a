// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.List;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.notes.ParagraphUsers;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinTree;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;

/** The first phase of a {@link ClusterMember}: the parts that list, open, show and save notes. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberNotes {

  /** The list of notes in this server's Zeppelin. */
  final ZeppelinTree list;

  final TreeFollower follower;
  final MemberPages pages;

  /** The notes in the memory of this server's Zeppelin. */
  final ZeppelinNotes local;

  final OpenNotes open;
  final NoteSaver saver;
  private final Consumer<String> onRemoved;

  /** Nothing is asked of the later parts before the start. */
  interface Later {
    /** Continues the jobs and runs of a note that this server has claimed. */
    Recovery recovery();

    /** Handles a call that another server has forwarded to the owner of a note. */
    RestAnswer handleForwarded(RestCall call);

    void removed(String noteId);
  }

  MemberNotes(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      Gateways gateways,
      NoteManager known,
      NotebookRepo storage,
      MemberPages pages,
      Later later) {
    this.pages = pages;
    this.onRemoved = later::removed;
    this.list = new ZeppelinTree(known, zeppelin, this::listChanged);
    this.follower = new TreeFollower(services.metadata(), list);
    this.local =
        new ZeppelinNotes(
            known,
            storage,
            this::find,
            zeppelin,
            pages.browsers,
            follower,
            list,
            gateways.kept,
            later::recovery,
            new ParagraphUsers(services.metadata(), gateways.logins::roles));
    this.open =
        new OpenNotes(
            services.metadata(),
            services.servers(),
            new Peers(services.metadata(), services.clients()),
            local,
            pages.browsers,
            later::handleForwarded,
            services.retries()::submit,
            services.config(),
            services.release(),
            System::nanoTime);
    this.saver =
        new NoteSaver(
            open.owners(),
            local,
            DaemonThreads.pool("cluster-note-saves"),
            services.servers().operations());
  }

  /** Adds a note to the list if another server has added it a moment ago. */
  void find(String noteId) {
    if (noteId != null && !list.has(noteId)) {
      follower.catchUp();
    }
  }

  private void listChanged(List<String> moved, List<String> removed) {
    open.moved(moved);
    open.listChanged();
    removed.forEach(onRemoved);
  }
}
