// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes whose last save has failed. Their owner keeps them in memory and saves them again. After a
 * run, Zeppelin only logs the failure. Any thread may call.
 */
public final class UnsavedNotes {

  private static final Logger LOG = LoggerFactory.getLogger(UnsavedNotes.class);

  /**
   * Longest pause between two attempts, in calls of {@link #saveAgain}. Other servers can keep the
   * segments of failed attempts until the note is saved.
   */
  private static final int MAX_PAUSE = 60;

  private final Map<String, Pause> notes = new ConcurrentHashMap<>();

  /** Pause before the next attempt. It doubles with each one. Used by one thread. */
  private static final class Pause {
    private int calls = 1;
    private int left = 1;

    private boolean ends() {
      left--;
      if (left > 0) {
        return false;
      }
      calls = Math.min(MAX_PAUSE, 2 * calls);
      left = calls;
      return true;
    }
  }

  /** Saves a note from memory. */
  @FunctionalInterface
  public interface Saving {
    void save(String noteId) throws IOException;
  }

  /**
   * Saves a note, and records whether that has failed, for any reason. A note must have one save at
   * a time. Otherwise, the success of a save could hide that a later one has failed.
   */
  void record(String noteId, SaveCoalescer.Write save) throws IOException {
    boolean saved = false;
    try {
      save.run();
      saved = true;
    } finally {
      if (saved) {
        notes.remove(noteId);
      } else {
        notes.putIfAbsent(noteId, new Pause());
      }
    }
  }

  /**
   * Tries to save those whose pause has ended. One thread calls this every second.
   *
   * @param owned whether this server still owns a note
   * @param saving calls {@link OwnStorage#save}
   */
  public void saveAgain(Predicate<String> owned, Saving saving) {
    notes.keySet().removeIf(noteId -> !owned.test(noteId));
    notes.forEach(
        (noteId, pause) -> {
          if (pause.ends()) {
            saveAgain(noteId, saving);
          }
        });
  }

  private static void saveAgain(String noteId, Saving saving) {
    try {
      saving.save(noteId);
      LOG.info("Note saved after a failure note={}", noteId);
    } catch (IOException | RuntimeException e) {
      LOG.debug("Note still not saved note={}", noteId, e);
    }
  }
}
