// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.search.OpenedNotes;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims notes for this server, so that no other server reads or changes them. Any thread may call.
 */
public final class NoteClaimer {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteClaimer.class);

  private final Metadata metadata;
  private final Servers servers;
  private final LocalNotes notes;
  private final StorageFence fence;
  private final NoteClaims claims;
  private final NoteWriter writer;
  private final NoteReleaser releaser;
  private final Executor executor;

  /**
   * @param executor runs tasks that can take long after a note was claimed
   */
  NoteClaimer(
      Metadata metadata,
      Servers servers,
      LocalNotes notes,
      StorageFence fence,
      NoteClaims claims,
      NoteWriter writer,
      NoteReleaser releaser,
      Executor executor) {
    this.metadata = metadata;
    this.servers = servers;
    this.notes = notes;
    this.fence = fence;
    this.claims = claims;
    this.writer = writer;
    this.releaser = releaser;
    this.executor = executor;
  }

  /**
   * Claims the note and reads it, unless another server owns it.
   *
   * @param seen the note's entry in the metadata, which may have changed
   * @return the owner of the note
   * @throws IOException if the note cannot be read; this server then releases it
   */
  Owner claim(String noteId, Optional<Entry> seen) throws IOException {
    synchronized (claims.monitor(noteId)) {
      return claimLocked(noteId, seen);
    }
  }

  /** Without {@link Metadata#update}, because an attempt can also fail with its session. */
  private Owner claimLocked(String noteId, Optional<Entry> seen) throws IOException {
    Optional<Entry> entry = seen;
    while (true) {
      // The session of the last attempt may have ended, and every further claim with it would fail.
      String session = servers.requireSession();
      if (claims.get(noteId).filter(claim -> claim.session().equals(session)).isPresent()) {
        // The lease had lapsed and was renewed. Reading the note again would end its runs.
        return Owner.here();
      }
      switch (OwnerDecision.of(entry, servers.id())) {
        case FORWARD:
          return Owner.of(entry.get().getValue().getNote().getOwner());
        case CLAIM:
        case CLAIM_OVER:
        default:
          long version = EntryCommands.version(entry);
          Result result = commitClaim(noteId, session, version, OpenedNotes.record(noteId));
          if (result.getCode() == ResultCode.OK) {
            return taken(noteId, new NoteClaims.Claim(session, result.getIndex()));
          }
          entry = Optional.ofNullable(result.getCurrent());
      }
    }
  }

  /**
   * @param version 0 if no server owns the note, otherwise the version of the entry to replace
   */
  private Result commitClaim(String noteId, String session, long version, Command... with) throws IOException {
    fence.admit(session);
    List<Command> commands = new ArrayList<>(NoteCommands.claim(noteId, servers.id(), session, version));
    commands.addAll(List.of(with));
    return Blocking.await(metadata.commit(commands));
  }

  /**
   * Returns when former owners can no longer change the note, and this server has applied what they
   * committed.
   */
  private void excludeFormerOwners(NoteClaims.Claim claim) throws IOException {
    Blocking.await(metadata.applied(claim.version()));
    fence.revokeEnded();
  }

  private Owner taken(String noteId, NoteClaims.Claim claim) throws IOException {
    boolean read = false;
    claims.beginTaking(noteId);
    try {
      excludeFormerOwners(claim);
      notes.reload(noteId, claim.version());
      claims.put(noteId, claim);
      read = true;
    } finally {
      claims.endTaking(noteId);
      if (!read) {
        releaser.giveBack(noteId, claim);
      }
    }
    LOGGER.info("Note claimed note={} version={}", noteId, claim.version());
    executor.execute(() -> recover(noteId));
    return Owner.here();
  }

  private void recover(String noteId) {
    try {
      notes.recover(noteId);
    } catch (IOException | RuntimeException e) {
      LOGGER.error("Runs of a lost server not recovered note={}", noteId, e);
    }
  }

  /**
   * Claims a note that this server is about to create. Call {@link #created} when the note is in
   * the list of notes.
   *
   * @param with commands to commit in the same request
   * @return the result; this server owns the note only if its code is OK
   */
  public Result create(String noteId, String session, List<Command> with) throws IOException {
    fence.admit(session);
    List<Command> commands = new ArrayList<>(NoteCommands.claim(noteId, servers.id(), session, 0));
    commands.addAll(with);
    commands.add(OpenedNotes.record(noteId));
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() == ResultCode.OK) {
      claims.beginTaking(noteId);
      claims.put(noteId, new NoteClaims.Claim(session, result.getIndex()));
    }
    return result;
  }

  /** Call this when the note is in the list of notes, or could not be created. */
  public void created(String noteId) {
    claims.endTaking(noteId);
  }

  /**
   * Runs an action on the stored text of a note that no server has open. Servers that need the note
   * meanwhile have to wait.
   *
   * @return false if a server has the note open, and the action did not run
   * @throws IOException if this server cannot claim notes now, or if the action fails
   */
  public boolean whileUnused(String noteId, OwnerAction action) throws IOException {
    synchronized (claims.monitor(noteId)) {
      try {
        String session = servers.requireSession();
        Result result = commitClaim(noteId, session, 0);
        Optional<Entry> present = Optional.ofNullable(result.getCurrent());
        if (!claims.keeps(noteId)
            && OwnerDecision.of(present, servers.id()) == OwnerDecision.CLAIM_OVER) {
          result = commitClaim(noteId, session, EntryCommands.version(present));
        }
        if (result.getCode() == ResultCode.CONFLICT) {
          return false;
        }
        if (result.getCode() != ResultCode.OK) {
          throw new IOException("The note cannot be changed now: " + result.getMessage());
        }
        NoteClaims.Claim claim = new NoteClaims.Claim(session, result.getIndex());
        try {
          excludeFormerOwners(claim);
          writer.whileCopying(noteId, claim, action);
        } finally {
          releaser.giveBack(noteId, claim);
        }
        return true;
      } catch (MetadataException e) {
        throw new IOException("The note cannot be changed now: " + e.getMessage(), e);
      }
    }
  }
}
