// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lets two saves that follow each other closely become one: the text of a paragraph is saved with
 * its result, and a result with the next position of its run. The pages that show the note receive
 * nothing meanwhile, so they show nothing that is not saved.
 *
 * <p>Each method concerns the calling thread.
 */
public final class PostponedSaves {

  private final DelayedSaves delayed;
  private final Pages pages;
  private final ThreadLocal<String> permits = new ThreadLocal<>();

  /** The pages that show notes. */
  @FunctionalInterface
  public interface Pages {
    /**
     * Holds back the messages for the pages of a note.
     *
     * @param until completes with false if this server has lost the note
     */
    void hold(String noteId, CompletableFuture<Boolean> until);
  }

  public PostponedSaves(DelayedSaves delayed, Pages pages) {
    this.delayed = delayed;
    this.pages = pages;
  }

  /**
   * Allows the next save to be postponed, if it is one of this note. Nothing but messages to pages
   * may depend on that save.
   */
  public void allow(String noteId) {
    permits.set(noteId);
  }

  /** Takes back {@link #allow}. */
  public void forbid() {
    permits.remove();
  }

  /** Returns true if the caller must not write the note, because that is done later. */
  public boolean postpones(String noteId) {
    String permit = permits.get();
    permits.remove();
    return noteId.equals(permit) && postpone(noteId);
  }

  /** Like {@link #postpones}, for a save that needs no {@link #allow}. */
  public boolean postpone(String noteId) {
    Optional<CompletableFuture<Boolean>> end = delayed.postpone(noteId);
    end.ifPresent(until -> pages.hold(noteId, until));
    return end.isPresent();
  }
}
