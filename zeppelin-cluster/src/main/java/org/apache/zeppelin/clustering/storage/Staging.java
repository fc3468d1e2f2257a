// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;

/**
 * The segments that one attempt stores for a later pointer. Nothing can read them before its
 * commit. No server deletes them until the claim ends, or a pointer with a later segment is
 * committed. For one thread.
 */
final class Staging {

  private final NoteCommitter committer;
  private final String noteId;
  private final long claim;
  private final Supplier<SegmentId> ids;
  private final Set<Long> replicaVersions = new TreeSet<>();

  /**
   * @param claim log index of this server's claim on the note
   */
  Staging(NoteCommitter committer, String noteId, long claim) {
    this(committer, noteId, claim, () -> committer.next(noteId, claim));
  }

  /**
   * @param ids of the new segments
   */
  Staging(NoteCommitter committer, String noteId, long claim, Supplier<SegmentId> ids) {
    this.committer = committer;
    this.noteId = noteId;
    this.claim = claim;
    this.ids = ids;
  }

  String noteId() {
    return noteId;
  }

  SegmentId nextId() {
    return ids.get();
  }

  /** Returns when a majority of the replicas has the segment. */
  void store(NewSegment segment) throws IOException {
    replicaVersions.add(committer.stage(noteId, claim, segment));
  }

  /**
   * Returns a new list for the request with the pointer. Its commands require the replicas that
   * have counted.
   */
  List<Command> conditions() {
    return replicaVersions.stream()
        .map(version -> Schema.NOTE_STORE.require(version))
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
