// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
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
  private final NoteClaims claims;
  private final NoteWriter writer;
  private final NoteReleaser releaser;
  private final Executor executor;

  /** Notes that are claimed for {@link #whileUnused}, each with the end of that call. */
  private final Map<String, CompletableFuture<Void>> borrowed = new ConcurrentHashMap<>();

  /** The session of each note whose last claim has failed, but can still be committed. */
  private final Map<String, String> unanswered = new ConcurrentHashMap<>();

  /** Reads or writes the stored form of notes that no server has open. */
  @FunctionalInterface
  public interface UnusedAction {
    void run(List<String> noteIds) throws IOException;
  }

  /**
   * @param executor runs tasks that can take long after a note was claimed
   */
  public NoteClaimer(
      Metadata metadata,
      Servers servers,
      LocalNotes notes,
      NoteClaims claims,
      NoteWriter writer,
      NoteReleaser releaser,
      Executor executor) {
    this.metadata = metadata;
    this.servers = servers;
    this.notes = notes;
    this.claims = claims;
    this.writer = writer;
    this.releaser = releaser;
    this.executor = executor;
  }

  /**
   * Claims the note and reads it, unless another server owns it.
   *
   * @param seen the note's entry in the metadata, which may have changed
   * @return the other server that owns the note; empty if this one does, or if it was removed
   * @throws IOException if the note cannot be read; this server then releases it
   */
  Optional<String> claim(String noteId, Optional<Row<NoteEntry>> seen) throws IOException {
    return claim(noteId, seen, executor);
  }

  private Optional<String> claim(String noteId, Optional<Row<NoteEntry>> seen, Executor recovery)
      throws IOException {
    while (true) {
      Optional.ofNullable(borrowed.get(noteId)).ifPresent(Blocking::await);
      synchronized (claims.monitor(noteId)) {
        if (!borrowed.containsKey(noteId)) {
          return servers
              .operations()
              .count(
                  Operations.Kind.OPEN,
                  noteId,
                  () -> claimLocked(noteId, seen, recovery),
                  e -> Optional.of(e).filter(any -> notes.listed(noteId)));
        }
      }
    }
  }

  /**
   * Claims an idle note that its owner has just released. Returns after the recovery, which would
   * otherwise take the caller's next run for one of the former owner.
   *
   * @return false if another server or thread was faster, or if the note was removed
   */
  public boolean claimReleased(String noteId) throws IOException {
    List<Runnable> recovery = new ArrayList<>();
    claim(noteId, Optional.empty(), recovery::add);
    recovery.forEach(Runnable::run);
    return !recovery.isEmpty();
  }

  /** Without {@link Metadata#update}, because an attempt can also fail with its session. */
  private Optional<String> claimLocked(
      String noteId, Optional<Row<NoteEntry>> seen, Executor recovery) throws IOException {
    Optional<Row<NoteEntry>> entry = seen;
    while (true) {
      // The session of the last attempt may have ended, and every further claim with it would fail.
      String session = servers.requireSession();
      if (claims.get(noteId).filter(claim -> claim.session().equals(session)).isPresent()) {
        // The lease had lapsed and was renewed. Reading the note again would end its runs.
        return Optional.empty();
      }
      Optional<String> other = otherOwner(entry, servers.id());
      if (other.isPresent()) {
        return other;
      }
      Result result;
      try {
        result = commitClaim(noteId, session, Row.versionOf(entry), List.of());
      } catch (MetadataException e) {
        unanswered.put(noteId, session);
        throw e;
      }
      if (result.getCode() == ResultCode.OK) {
        unanswered.remove(noteId);
        taken(noteId, new NoteClaims.Claim(session, result.getIndex()), recovery);
        return Optional.empty();
      }
      entry = Schema.NOTE_CLAIMS.conflict(result);
    }
  }

  /** True if a claim on the note has failed, but can still be committed. Does not block. */
  public boolean isUnanswered(String noteId) {
    return unanswered.containsKey(noteId);
  }

  /** Releases the claims that were committed after their requests had failed. */
  public void releaseUnanswered() {
    unanswered.keySet().forEach(this::releaseUnanswered);
  }

  private void releaseUnanswered(String noteId) {
    synchronized (claims.monitor(noteId)) {
      String session = unanswered.get(noteId);
      MetadataView view = metadata.local();
      if (session == null || claims.keeps(noteId) || view.session(session).isEmpty()) {
        unanswered.remove(noteId);
      } else if (!borrowed.containsKey(noteId)) {
        view.row(Schema.NOTE_CLAIMS, noteId)
            .filter(entry -> entry.value().getOwner().equals(servers.id()))
            .ifPresent(
                entry -> {
                  releaser.giveBack(noteId, new NoteClaims.Claim(session, entry.version()));
                  unanswered.remove(noteId);
                });
      }
    }
  }

  /**
   * Returns the owner in the entry of a note, unless it is this server. This server may not have
   * received the result of its claim, so it claims the note again.
   */
  static Optional<String> otherOwner(Optional<Row<NoteEntry>> entry, String self) {
    return entry.map(note -> note.value().getOwner()).filter(id -> !id.equals(self));
  }

  private Result commitClaim(String noteId, String session, long version, List<Command> with) {
    List<Command> commands = new ArrayList<>(claiming(noteId, session, version));
    commands.addAll(with);
    commands.add(Schema.OPENED_NOTES.put(noteId, Flag.SET));
    return Blocking.await(metadata.commit(commands));
  }

  /**
   * Returns the commands that claim the note. The entry is deleted when the session ends.
   *
   * @param version 0 if no server owns the note, otherwise the version of the entry to replace
   */
  private List<Command> claiming(String noteId, String session, long version) {
    NoteEntry owner = new NoteEntry(servers.id(), session);
    return List.of(
        EntryCommands.requireSession(session),
        Schema.NOTE_CLAIMS.set(noteId, version, owner, session));
  }

  /** Returns when this server has applied what former owners have committed. */
  private void followFormerOwners(NoteClaims.Claim claim) {
    Blocking.await(metadata.applied(claim.version()));
  }

  private void taken(String noteId, NoteClaims.Claim claim, Executor recovery) throws IOException {
    boolean read = false;
    claims.beginTaking(noteId);
    try {
      followFormerOwners(claim);
      notes.followed(claim.version());
      if (!notes.listed(noteId)) {
        // The note was removed meanwhile, which Zeppelin reports.
        return;
      }
      notes.reload(noteId);
      claims.put(noteId, claim);
      read = true;
    } finally {
      claims.endTaking(noteId);
      if (!read) {
        releaser.giveBack(noteId, claim);
      }
    }
    LOGGER.info("Note claimed note={} version={}", noteId, claim.version());
    recovery.execute(() -> recover(noteId));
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
    // The list can have the note before the result is here. A request for its path would claim it
    // again.
    synchronized (claims.monitor(noteId)) {
      Result result;
      try {
        result = commitClaim(noteId, session, 0, with);
      } catch (MetadataException e) {
        unanswered.put(noteId, session);
        releaseUnanswered(noteId);
        throw e;
      }
      if (result.getCode() == ResultCode.OK) {
        unanswered.remove(noteId);
        claims.beginTaking(noteId);
        claims.put(noteId, new NoteClaims.Claim(session, result.getIndex()));
      }
      return result;
    }
  }

  /** Call this when the note is in the list of notes, or could not be created. */
  public void created(String noteId) {
    claims.endTaking(noteId);
  }

  /**
   * Claims those of the notes that no server has open, in one request, and runs an action on them.
   * Servers that need one of the notes meanwhile have to wait.
   *
   * @return the notes for which the action has run
   * @throws IOException if this server cannot claim notes now, or if the action fails
   */
  public List<String> whileUnused(Collection<String> noteIds, UnusedAction action)
      throws IOException {
    CompletableFuture<Void> end = new CompletableFuture<>();
    List<String> notes = new ArrayList<>();
    for (String noteId : noteIds) {
      synchronized (claims.monitor(noteId)) {
        if (!claims.keeps(noteId) && borrowed.putIfAbsent(noteId, end) == null) {
          notes.add(noteId);
        }
      }
    }
    try {
      Optional<NoteClaims.Claim> claim = claimUnused(notes);
      if (claim.isPresent()) {
        try {
          followFormerOwners(claim.get());
          writer.whileCopying(notes, claim.get(), () -> action.run(notes));
        } finally {
          releaser.giveBack(notes, claim.get());
        }
      }
      return notes;
    } catch (MetadataException e) {
      throw new IOException("The notes cannot be changed now: " + e.getMessage(), e);
    } finally {
      noteIds.forEach(noteId -> borrowed.remove(noteId, end));
      end.complete(null);
    }
  }

  /** For an action of {@link #whileUnused}: lets the tasks of an executor write its notes. */
  public Executor helping(Executor threads) {
    return writer.helping(threads);
  }

  /** Takes the notes of other servers out of the list, and claims the rest. */
  private Optional<NoteClaims.Claim> claimUnused(List<String> notes) throws IOException {
    while (true) {
      String session = servers.requireSession();
      MetadataView view = metadata.local();
      notes.removeIf(id -> otherOwner(view.row(Schema.NOTE_CLAIMS, id), servers.id()).isPresent());
      if (notes.isEmpty()) {
        return Optional.empty();
      }
      List<Command> commands = new ArrayList<>();
      for (String noteId : notes) {
        long version = view.version(Schema.NOTE_CLAIMS, noteId);
        commands.addAll(claiming(noteId, session, version));
      }
      Result result = Blocking.await(metadata.commit(commands));
      if (result.getCode() == ResultCode.OK) {
        return Optional.of(new NoteClaims.Claim(session, result.getIndex()));
      }
      if (result.getCode() != ResultCode.CONFLICT) {
        throw new MetadataException(result.getMessage());
      }
      Blocking.await(metadata.applied(result.getIndex()));
    }
  }
}
