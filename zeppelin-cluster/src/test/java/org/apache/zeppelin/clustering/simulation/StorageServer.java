// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Map;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * A server that saves edits and jobs, connected as in {@code ClusterServices}, {@code
 * ClusterMember} and {@code OwnNotes}.
 */
final class StorageServer extends Member {

  final OwnStorage storage;
  final OpenNotes notes;
  final NoteSaver saver;
  final RequestContexts contexts;
  private final StorageZeppelin zeppelin;
  private final ClusterTree tree;
  private final StoragePromises promises;

  /** Starts a server on the machine of the calling thread. */
  StorageServer(SimulatedLog log, StoragePromises promises) {
    super(log);
    storage = openStorage(promises::newest);
    this.promises = promises;
    SimulatedTree list = new SimulatedTree(this::listChanged);
    TreeFollower follower = new TreeFollower(metadata, list);
    zeppelin = new StorageZeppelin(this, list, follower, promises);
    notes = connect(zeppelin, zeppelin::handle);
    saver =
        new NoteSaver(
            notes.owners(),
            zeppelin,
            DaemonThreads.pool("cluster-note-saves"),
            new Operations(System::nanoTime));
    contexts = new RequestContexts(notes.owners(), zeppelin, saver, zeppelin);
    tree = new ClusterTree(metadata, servers, peers, follower, notes, Integer.MAX_VALUE);

    sessions.start(metadata);
    metadata.watch(follower);
    follower.follow();
    notes.start();
    serve(Map.of(NoteCalls.class, notes.rpc(), SegmentCalls.class, storage.rpc()));
    storage.start();
    saver.start();
    servers.start();
  }

  void create(String noteId) throws IOException {
    NoteText text = new NoteText();
    text.paste(Patch.MAX_BYTES);
    tree.add(
        noteId,
        "/" + noteId,
        () -> {
          storage.addDraft(new NewNote(noteId, "/" + noteId, Permission.PUBLIC.entry()));
          zeppelin.load(noteId, text);
        });
    zeppelin.save(noteId);
  }

  /** Reads a note from the storage, and checks the text. */
  NoteText read(String noteId) throws IOException {
    long applied = metadata.local().version(Keys.content(noteId));
    byte[] text = storage.read(noteId);
    promises.note(noteId).read(text, applied);
    return NoteText.of(text);
  }

  /** Reads a revision from the storage, and checks the text. */
  void read(String noteId, String revision) throws IOException {
    promises.note(noteId).read(storage.read(noteId, revision), revision);
  }

  /** True if the server reports that its disk has all notes. */
  boolean isComplete() {
    return storage.state().isComplete();
  }
}
