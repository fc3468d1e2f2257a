// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.PermissionImport;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;

/**
 * A server that adds notes in each way, connected as in {@code TreeActions}, {@code FileImport},
 * {@code OutsideNotes} and {@code NoteCopier}.
 */
final class LifeServer extends Member {

  /** The ways into the cluster. A clone takes that of a user's new note. */
  enum Way {
    CREATE(0),
    IMPORT(1),
    RESTORE_FROM_BACKUP(2),
    RESTORE_REMOVED(0),
    FIRST_IMPORT(2),
    FILE_IN_COPY(0);

    /** Those that a note has after it, without the history of a removed note. */
    final int revisions;

    Way(int revisions) {
      this.revisions = revisions;
    }
  }

  /** Stands for the user of a public text. */
  static final String ALL = "all";

  private static final FormerPermissions NO_FILE = new FormerPermissions(Map.of(), Map.of());

  final OwnStorage storage;
  final ClusterTree tree;
  private final OpenNotes notes;

  /** Starts a server on the machine of the calling thread. */
  LifeServer(SimulatedLog log, Supplier<MetadataView> newest) {
    super(log);
    storage = openStorage(newest);
    SimulatedTree list = new SimulatedTree(this::listChanged);
    TreeFollower follower = new TreeFollower(metadata, list);
    FollowingNotes zeppelin =
        new FollowingNotes(follower) {
          @Override
          public boolean listed(String noteId) {
            return list.paths().containsKey(noteId);
          }
        };
    notes =
        connect(zeppelin, call -> SimulatedZeppelin.answer(SimulatedZeppelin.FAILED, "no calls"));
    tree = new ClusterTree(metadata, servers, peers, follower, notes, Integer.MAX_VALUE);
    sessions.start(metadata);
    metadata.watch(follower);
    follower.follow();
    notes.start();
    serve(Map.of(NoteCalls.class, notes.rpc(), SegmentCalls.class, storage.rpc()));
    storage.start();
    servers.start();
  }

  /** A text says what it is, and who may read it. */
  private static byte[] text(String kind, String reader) {
    return ("{\"text\":\"" + kind + " for " + reader + ";\"}").getBytes(UTF_8);
  }

  /**
   * Adds a note whose texts are for one reader.
   *
   * @throws IOException also if the way is closed for this id
   */
  void add(Way way, String noteId, String reader) throws IOException {
    Permission asked = reader.equals(ALL) ? Permission.PUBLIC : Permission.privateTo(reader);
    FirstPermissions first = new FirstPermissions(metadata.latest(), true);
    byte[] text = text(way.name(), reader);
    NewNote.Revisions revisions =
        sink -> {
          for (int i = 0; i < way.revisions; i++) {
            StoredRevision name =
                new StoredRevision().setId(way.name() + i).setMessage("m").setTimeMillis(i);
            sink.add(name, Streamed.of(text("revision " + i, reader)));
          }
        };
    Function<Permission, NewNote> note =
        permission -> new NewNote(noteId, "/" + noteId, permission.entry());
    if ((way == Way.IMPORT || way == Way.RESTORE_FROM_BACKUP)
        && first.ofAwaited(noteId).isPresent()) {
      throw new IOException("The note is awaited");
    }
    switch (way) {
      case CREATE:
        addDraft(note.apply(asked), text);
        break;
      case IMPORT:
        addDraft(
            storage.withCheckpoint(
                note.apply(first.ofFile(noteId, "admin", false, asked)),
                "Import",
                Optional.empty()),
            text);
        break;
      case RESTORE_FROM_BACKUP:
        addDraft(
            note.apply(first.ofFile(noteId, "admin", true, asked))
                .withHistory(revisions, HistoryBackup.none()),
            text);
        break;
      case RESTORE_REMOVED:
        Row<RemovedEntry> removed =
            metadata
                .local()
                .row(Schema.REMOVED_NOTES, noteId)
                .orElseThrow(() -> new IOException("No such note was removed"));
        whileClaimed(noteId, claim -> storage.recycleBin().restore(removed, claim));
        break;
      case FIRST_IMPORT:
        new PermissionImport(metadata, servers)
            .run(metadata.local(), List.of(noteId), any -> asked);
        whileClaimed(
            noteId,
            claim -> {
              Permission awaited =
                  new FirstPermissions(metadata.local(), true)
                      .ofAwaited(noteId)
                      .orElseThrow(() -> new IOException("The note has arrived"));
              storage.add(
                  note.apply(awaited).withHistory(revisions, HistoryBackup.none()),
                  claim,
                  Streamed.of(text));
            });
        break;
      default:
        whileClaimed(
            noteId,
            claim -> {
              Permission ofFile =
                  new FirstPermissions(metadata.local(), true)
                      .ofCopiedFile(noteId, NO_FILE, !reader.equals(ALL));
              storage.add(note.apply(ofFile), claim, Streamed.of(text));
            });
    }
  }

  private void addDraft(NewNote note, byte[] text) throws IOException {
    tree.add(note.id(), note.path(), () -> storage.addDraft(note));
    notes.writer().write(note.id(), claim -> storage.save(note.id(), claim, () -> text));
    notes.releaser().release(note.id());
  }

  private void whileClaimed(String noteId, NoteWriter.Write write) throws IOException {
    if (notes
        .claimer()
        .whileUnused(List.of(noteId), any -> notes.writer().write(noteId, write))
        .isEmpty()) {
      throw new IOException("Another server has claimed the note");
    }
  }
}
