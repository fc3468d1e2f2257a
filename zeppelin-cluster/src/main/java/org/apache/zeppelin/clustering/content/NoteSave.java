// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;

/**
 * State machine of one save of a note, or of its list of revisions, on the owner of the note. The
 * owner sends the new segment to the replicas, commits the pointer, and then answers the user.
 *
 * <p>An owner has one save of a note at a time. Each save has a new segment with a higher number
 * than the one before, also if that failed: other servers may have deleted its segment. Not
 * thread-safe.
 */
public final class NoteSave {

  /** What the owner does next. */
  public enum Step {
    /**
     * Send the segment to the servers that {@link #missing} returns, until enough have answered.
     */
    SEND,
    /**
     * Commit {@link #commands}. If the outcome is unknown, commit them again: the result then also
     * shows whether the first attempt had succeeded.
     */
    COMMIT,
    /** The save is durable: answer the user. */
    SAVED,
    /**
     * An earlier save of this owner was committed late. Read the pointer, and start a new save that
     * is built on it.
     */
    REBASE,
    /** This server does not own the note any more, and cannot save it. */
    NOT_OWNER
  }

  private final String noteId;
  private final long claim;
  private final long base;
  private final ContentEntry content;
  private final Set<String> stored = new HashSet<>();
  private Replicas replicas;
  private Step outcome;

  /**
   * @param claim log index of this server's claim on the note
   * @param base version of the pointer that the save is built on; 0 for a new note
   * @param content the new pointer
   */
  public NoteSave(String noteId, long claim, long base, ContentEntry content, Replicas replicas) {
    this.noteId = noteId;
    this.claim = claim;
    this.base = base;
    this.content = content;
    this.replicas = replicas;
  }

  /**
   * Returns a save with the segments that the note already has, and any patch. It needs no
   * replicas, but a commit, even for the same text: an earlier save of this owner could still be
   * committed otherwise, after the user has been answered.
   *
   * @param base version of the pointer
   * @param content the pointer
   */
  public static NoteSave unchanged(String noteId, long claim, long base, ContentEntry content) {
    return new NoteSave(noteId, claim, base, content, null);
  }

  public Step step() {
    if (outcome != null) {
      return outcome;
    }
    return replicas == null || replicas.suffice(stored) ? Step.COMMIT : Step.SEND;
  }

  /** True for the fold of a note without an owner: all its attempts send the same segment. */
  public boolean reusesSegment() {
    return claim == 0;
  }

  /** Version of the replicas. Read it before you ask a server to store the segment. */
  public long replicasVersion() {
    return replicas.version();
  }

  /** The replicas that have not stored the segment yet, including this server. */
  public Set<String> missing() {
    Set<String> missing = replicas.servers();
    missing.removeAll(stored);
    return missing;
  }

  /**
   * Call this when a server has the segment, and all older segments that it needs, on its disk
   * (fsync).
   *
   * @param version {@link #replicasVersion} from before the server was asked
   */
  public void stored(String server, long version) {
    if (version == replicas.version()) {
      stored.add(server);
    }
  }

  /** The commands that make the segment the content of the note. */
  public List<Command> commands() {
    List<Command> commands = new ArrayList<>();
    // The pointer comes first: if an earlier attempt has succeeded, the result says so even if the
    // claim has ended since.
    commands.add(Schema.CONTENTS.set(noteId, base, content));
    commands.add(Schema.NOTE_CLAIMS.require(noteId, claim));
    if (replicas != null) {
      commands.add(Schema.NOTE_STORE.require(replicas.version()));
    }
    return commands;
  }

  /**
   * Call this with the result of {@link #commands}.
   *
   * @throws MetadataException if the metadata refused the commands; the message gives the reason
   */
  public void committed(Result result) {
    switch (result.getCode()) {
      case OK:
        outcome = Step.SAVED;
        break;
      case CONFLICT:
        conflict(result);
        break;
      default:
        throw new MetadataException("Note " + noteId + " was not saved: " + result.getMessage());
    }
  }

  private void conflict(Result result) {
    Optional<Row<ContentEntry>> pointer = Schema.CONTENTS.conflict(result);
    Optional<Row<StoreEntry>> store = Schema.NOTE_STORE.conflict(result);
    if (result.getFailedCommand() >= commands().size()) {
      // A command that the owner has added to the request rests on an outdated row.
      outcome = Step.REBASE;
    } else if (pointer.isPresent()) {
      outcome = outcome(pointer.get().value());
    } else if (store.isPresent()) {
      replicas = new Replicas(store.get());
      stored.clear();
    } else {
      // The claim has ended, or the note was removed.
      outcome = Step.NOT_OWNER;
    }
  }

  private Step outcome(ContentEntry current) {
    if (current.equals(content)) {
      // If the text is unchanged, the pointer may be equal without this commit. A save in transit
      // that is built on the present version can then still replace it.
      return replicas == null ? Step.REBASE : Step.SAVED;
    }
    boolean ofLaterOwner =
        isLater(current.getNote())
            || (current.isSetRevisions() && isLater(current.getRevisions()))
            || (current.isSetHistory() && isLater(current.getHistory().getVersions()));
    return ofLaterOwner ? Step.NOT_OWNER : Step.REBASE;
  }

  private boolean isLater(SegmentPointer segment) {
    return segment.getClaim() > claim;
  }
}
