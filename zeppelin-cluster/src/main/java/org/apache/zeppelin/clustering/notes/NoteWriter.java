// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the notes that this server has claimed. Any thread may call. */
public final class NoteWriter {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteWriter.class);

  private final NoteClaims claims;

  /**
   * Claims on notes that the thread only copies or moves. No other thread may use them: it could
   * save what this server had in memory as a former owner.
   */
  private final ThreadLocal<Map<String, NoteClaims.Claim>> copying =
      ThreadLocal.withInitial(Map::of);

  /** The writes in progress. */
  private final NoteUses writes;

  private final long waitMillis;

  /**
   * @param waitMillis longest wait for a write to complete
   */
  public NoteWriter(NoteClaims claims, long waitMillis, LongSupplier nanoTicker) {

    this.claims = claims;
    this.writes = new NoteUses(nanoTicker);
    this.waitMillis = waitMillis;
  }

  /** Writes a note under the claim of this server. */
  @FunctionalInterface
  public interface Write {
    /**
     * @param claim log index of the claim
     * @throws IOException if the note was not saved, with a message for the user
     */
    void run(long claim) throws IOException;
  }

  /**
   * Writes a note. This server's claim is not released meanwhile.
   *
   * @throws IOException if the note was not saved, with a message for the user
   */
  public void write(String noteId, Write write) throws IOException {
    if (!writes.enter(noteId)) {
      throw notSaved(noteId, "this server no longer owns it");
    }
    try {
      NoteClaims.Claim claim =
          claims
              .get(noteId)
              .or(() -> Optional.ofNullable(copying.get().get(noteId)))
              .orElseThrow(() -> notSaved(noteId, "this server no longer owns it"));
      write.run(claim.version());
    } finally {
      writes.exit(noteId);
    }
  }

  private static IOException notSaved(String noteId, String reason) {
    return new IOException(
        "Note "
            + noteId
            + " was not saved: "
            + reason
            + ". Reload the page to see what is saved, then repeat your last change");
  }

  /** Allows the calling thread to write notes that are not open. */
  void whileCopying(Collection<String> noteIds, NoteClaims.Claim claim, OwnerAction action)
      throws IOException {
    copying.set(Maps.toMap(noteIds, noteId -> claim));
    try {
      action.run();
    } finally {
      copying.remove();
    }
  }

  /** Returns an executor whose tasks may write the notes that the calling thread copies. */
  Executor helping(Executor threads) {
    Map<String, NoteClaims.Claim> copied = copying.get();
    return task ->
        threads.execute(
            () -> {
              copying.set(copied);
              try {
                task.run();
              } finally {
                copying.remove();
              }
            });
  }

  /**
   * Ends this server's right to write the note, so that its claim can be released. Waits for writes
   * in progress.
   *
   * @return empty if there is no claim, or if a write did not complete in time
   */
  Optional<NoteClaims.Claim> end(String noteId) {
    Optional<NoteClaims.Claim> claim = claims.remove(noteId);
    if (claim.isEmpty()) {
      return claim;
    }
    boolean written = writes.close(noteId, waitMillis);
    writes.open(noteId);
    if (!written) {
      LOGGER.warn("Note not released, it is still being written note={}", noteId);
      claims.putBack(noteId, claim.get());
      return Optional.empty();
    }
    return claim;
  }
}
