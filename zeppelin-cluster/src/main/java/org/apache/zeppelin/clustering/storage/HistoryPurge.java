// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PurgeEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.segments.TextReader;

/**
 * Deletes a revision or version of one note, or all of them, and those that are lost. Segments and
 * the bases of patches also have parts of previous texts, so all that stays is copied to new
 * segments.
 *
 * <p>Saves go on during the copy. They wait only for its last step, which adds what they have
 * changed and commits the pointer.
 *
 * <p>For one thread and one call. A note has one purge at a time.
 *
 * <p>A purge is refused during a run, whose version and record would bring the text back. The
 * copies get higher segment numbers than a range that is reserved for the saves, because a commit
 * lets the servers delete the owner's unneeded segments with lower ones. The commit also writes
 * {@code purge/last}, upon which each server cleans its Raft log, its plain files and its search
 * index.
 */
final class HistoryPurge {

  /** A change of the replicas, or a save that is committed late, voids a copy. */
  private static final int ATTEMPTS = 10;

  /** Each round copies only the versions that were added during the one before. */
  private static final int ROUNDS = 10;

  private final Metadata metadata;
  private final NoteTexts texts;
  private final NoteCommitter committer;
  private final Object writes;
  private final String noteId;
  private final long claim;
  private final Optional<String> id;

  /**
   * @param writes the monitor of the note's saves
   * @param claim log index of this server's claim on the note
   * @param id empty for all revisions and versions
   */
  HistoryPurge(
      Metadata metadata,
      NoteTexts texts,
      NoteCommitter committer,
      Object writes,
      String noteId,
      long claim,
      Optional<String> id) {
    this.metadata = metadata;
    this.texts = texts;
    this.committer = committer;
    this.writes = writes;
    this.noteId = noteId;
    this.claim = claim;
    this.id = id;
  }

  /**
   * @return false if the note has no version with the id
   * @throws IOException if it is not certain that the version is deleted; the message is a clause
   */
  boolean run() throws IOException {
    try {
      if (!isOnlyOfLost()) {
        // A run that starts later has nothing from before the purge.
        if (metadata.latest().has(Schema.RUNS, noteId)) {
          throw new IOException(
              "the note is running, and the run has its own copy of the code and the parameters."
                  + " Wait for its end or cancel it, and purge again");
        }
        if (id.isPresent() && !isListed(id.get())) {
          return false;
        }
        purgeRuns();
      }
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        if (NoteCommitter.isSaved(copyAndCommit())) {
          return true;
        }
      }
      throw new IOException("other saves of the note came first");
    } catch (MetadataException e) {
      texts.forget(noteId);
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean isOnlyOfLost() {
    return id.equals(Optional.of(NoteVersions.LOST));
  }

  private boolean isListed(String version) throws IOException {
    // The servers delete a list that a save has replaced.
    synchronized (writes) {
      return new WholeTexts(metadata, texts.reader(noteId))
          .listed(latest().pointer()).stream().anyMatch(each -> each.getId().equals(version));
    }
  }

  private NoteSave.Step copyAndCommit() throws IOException {
    Copy copy = new Copy();
    synchronized (writes) {
      committer.beginCopy(noteId);
    }
    try {
      catchUp(copy);
      synchronized (writes) {
        CommittedNote last = latest();
        CommittedNote next = last.with(copy.of(last.pointer()));
        committer.endCopy(noteId);
        List<Command> with = copy.staging.conditions();
        with.add(Schema.PURGE.put(new PurgeEntry()));
        if (!isOnlyOfLost()) {
          with.add(Schema.PURGED_NOTES.put(noteId, new PurgeEntry()));
        }
        return committer.patch(noteId, claim, next, with);
      }
    } finally {
      committer.endCopy(noteId);
    }
  }

  /** Copies beside the saves, until a round has ended with the lists with which it began. */
  private void catchUp(Copy copy) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      ContentEntry pointer = latest().pointer();
      try {
        copy.of(pointer);
        if (Pointers.lists(latest().pointer()).equals(Pointers.lists(pointer))) {
          return;
        }
      } catch (NoCopyException e) {
        // The servers also delete the segments of a text that was replaced meanwhile.
        if (Pointers.heads(latest().pointer()).equals(Pointers.heads(pointer))) {
          throw e;
        }
      }
    }
  }

  private CommittedNote latest() throws IOException {
    CommittedNote last = texts.pointer(noteId, true);
    if (last == CommittedNote.NONE) {
      throw new IOException("the note was removed. Delete it for good in the removed notes");
    }
    if (metadata.local().version(Schema.NOTE_CLAIMS, noteId) != claim) {
      throw new IOException("the note has moved to another server. Purge again");
    }
    return last;
  }

  /** The new segments of one attempt. */
  private final class Copy {
    private final Staging staging =
        new Staging(committer, noteId, claim, () -> committer.nextOfCopy(claim));
    private final TextChain chain = new TextChain(staging);
    private final TextReader reader;
    private final WholeTexts whole;

    Copy() throws IOException {
      reader = texts.reader(noteId);
      whole = new WholeTexts(metadata, reader);
    }

    /** Returns the purged form of a pointer. Copies only the texts that no earlier call has. */
    ContentEntry of(ContentEntry pointer) throws IOException {
      List<StoredRevision> staying = new ArrayList<>();
      if (id.isPresent()) {
        staying.addAll(whole.history(pointer));
        staying.removeIf(each -> each.getId().equals(id.get()));
      }
      return chain.copy(reader, staying, pointer);
    }
  }

  /**
   * The records of runs have their parameters, and a line that a failed paragraph has printed.
   * Their log indexes are their order, so all later records are written again, one by one. That
   * includes the runs that end meanwhile.
   */
  private void purgeRuns() {
    Set<String> seen = new HashSet<>();
    boolean moved = false;
    for (List<Row<Run>> rows = endedRuns(seen); !rows.isEmpty(); rows = endedRuns(seen)) {
      for (Row<Run> row : rows) {
        seen.add(row.id());
        Run run = row.value();
        Run purged =
            id.orElse(run.id()).equals(run.id())
                ? run.withoutTexts("The error was deleted with the history")
                : run;
        moved |=
            !purged.error().equals(run.error()) || !purged.parameters().equals(run.parameters());
        if (moved) {
          rewrite(row, purged);
        }
      }
    }
  }

  /** The oldest first. */
  private List<Row<Run>> endedRuns(Set<String> except) {
    List<Row<Run>> rows = metadata.latest().rows(Schema.ENDED_RUNS, noteId + "/");
    rows.removeIf(row -> except.contains(row.id()));
    rows.sort(Comparator.comparingLong(Row::version));
    return rows;
  }

  private void rewrite(Row<Run> row, Run purged) {
    metadata.update(
        Schema.ENDED_RUNS,
        Optional.of(row),
        present ->
            present
                .map(now -> List.of(Schema.ENDED_RUNS.set(now.id(), now.version(), purged)))
                .orElse(List.of()));
  }
}
