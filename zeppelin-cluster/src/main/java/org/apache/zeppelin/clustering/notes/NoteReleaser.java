// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases notes of this server. The next server that needs a note claims it. Any thread may call.
 */
public final class NoteReleaser {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteReleaser.class);

  private final Metadata metadata;
  private final LocalNotes notes;
  private final NoteClaims claims;
  private final NoteWriter writer;
  private final RetryingWriter retryingWriter;

  public NoteReleaser(
      Metadata metadata,
      LocalNotes notes,
      NoteClaims claims,
      NoteWriter writer,
      RetryingWriter retryingWriter) {
    this.metadata = metadata;
    this.notes = notes;
    this.claims = claims;
    this.writer = writer;
    this.retryingWriter = retryingWriter;
  }

  /**
   * Saves and releases a note that is not in use on this server. Keeps it if it cannot be saved.
   */
  public void releaseIdle(String noteId) {
    try {
      if (notes.listed(noteId)) {
        notes.save(noteId);
      }
      synchronized (claims.monitor(noteId)) {
        release(noteId);
        forget(noteId);
      }
    } catch (IOException | RuntimeException | Error e) {
      LOGGER.warn("Note not saved, this server keeps it note={}", noteId, e);
    }
  }

  /** Removes a released note from memory, unless this server has claimed it again. */
  void forget(String noteId) {
    synchronized (claims.monitor(noteId)) {
      if (!claims.keeps(noteId)) {
        notes.forget(noteId);
      }
    }
  }

  /** Saves and releases the note. Does not wait until the release is committed. */
  CompletableFuture<?> leave(String noteId) throws IOException {
    if (notes.listed(noteId)) {
      notes.save(noteId);
    }
    return writer
        .end(noteId)
        .map(claim -> metadata.commit(releasing(noteId, claim)))
        .orElse(CompletableFuture.completedFuture(null));
  }

  /**
   * Saves and releases the note. Returns when the release is committed and applied on this server.
   *
   * @throws IOException if the note cannot be saved; this server then keeps it, with its changes
   */
  void giveAway(String noteId) throws IOException {
    if (notes.listed(noteId)) {
      notes.save(noteId);
    }
    giveAwaySaved(noteId);
  }

  /** Like {@link #giveAway(String)}, for a note that the caller has saved. */
  void giveAwaySaved(String noteId) throws IOException {
    synchronized (claims.monitor(noteId)) {
      Optional<NoteClaims.Claim> claim = writer.end(noteId);
      if (claim.isEmpty() && claims.get(noteId).isPresent()) {
        throw new IOException("The note is still being written");
      }
      claim.ifPresent(ended -> giveAway(noteId, ended));
    }
  }

  private void giveAway(String noteId, NoteClaims.Claim claim) {
    LOGGER.info("Note released for other servers note={}", noteId);
    try {
      Result result = Blocking.await(metadata.commit(releasing(noteId, claim)));
      Blocking.await(metadata.applied(result.getIndex()));
    } catch (MetadataException e) {
      LOGGER.warn("Release of note not committed yet, retrying note={}", noteId, e);
      giveBack(noteId, claim);
    }
  }

  /** Releases notes that are not in the list of notes any more: a removed note has no owner. */
  public void releaseGone() {
    claims.notes().stream()
        .filter(noteId -> !claims.isTaking(noteId) && !notes.listed(noteId))
        .forEach(this::release);
  }

  /** Releases the note if this server owns it. */
  public void release(String noteId) {
    synchronized (claims.monitor(noteId)) {
      writer
          .end(noteId)
          .ifPresent(
              claim -> {
                LOGGER.info("Note released note={}", noteId);
                giveBack(noteId, claim);
              });
    }
  }

  /**
   * Releases a note that could not be added, unless another attempt has claimed it since.
   *
   * @param claim log index of the claim of the failed attempt
   */
  public void releaseNew(String noteId, long claim) {
    synchronized (claims.monitor(noteId)) {
      Optional<NoteClaims.Claim> own = claims.get(noteId).filter(it -> it.version() == claim);
      if (own.isPresent()) {
        // Also while a write hangs: the caller reports a failure, and does not keep the note.
        giveBack(noteId, writer.end(noteId).orElse(own.get()));
      }
    }
  }

  /** Deletes the entries of a claim on several notes. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback handles each outcome.
  void giveBack(List<String> noteIds, NoteClaims.Claim claim) {
    List<Command> commands = new ArrayList<>();
    noteIds.forEach(noteId -> commands.addAll(releasing(noteId, claim)));
    metadata
        .commit(commands)
        .whenComplete(
            (result, failure) -> {
              if (failure != null || result.getCode() != ResultCode.OK) {
                noteIds.forEach(noteId -> giveBack(noteId, claim));
              }
            });
  }

  /** Deletes the entry of a claim that this server does not use any more. Does not block. */
  void giveBack(String noteId, NoteClaims.Claim claim) {
    retryingWriter.commit("release " + noteId, releasing(noteId, claim));
  }

  /**
   * Returns the commands that release the note, unless its entry has changed since the claim. A
   * draft ends with its claim, because no later owner has its text.
   */
  private static List<Command> releasing(String noteId, NoteClaims.Claim claim) {
    return List.of(
        Schema.NOTE_CLAIMS.remove(noteId, claim.version()), Schema.DRAFTS.remove(noteId));
  }
}
