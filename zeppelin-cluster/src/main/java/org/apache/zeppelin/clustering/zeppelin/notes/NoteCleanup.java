// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cancels the runs of a removed note and removes its variables from interpreters. Plain Zeppelin
 * would restart these interpreters for all users. Processes that only this note has used are ended
 * by their managers.
 *
 * <p>Any thread may call; no call blocks.
 */
@TouchesZeppelin("restart no interpreter for all users when a note is removed")
public final class NoteCleanup implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteCleanup.class);

  /** Each removed note whose process hangs occupies one thread until the process ends. */
  private static final int THREADS = 16;

  private final ThreadFlag cleaning = new ThreadFlag();
  private final ThreadPoolExecutor executor = DaemonThreads.pool("cluster-removed-notes", THREADS);

  /**
   * Starts the cleanup after a note was removed.
   *
   * @return false when the calling thread does the cleanup itself, for which it calls Zeppelin's
   *     own method
   */
  public boolean removed(
      InterpreterSettingManager interpreters, Note note, AuthenticationInfo user) {
    if (cleaning.isSet()) {
      return false;
    }
    DaemonThreads.offer(executor, () -> cleaning.run(() -> clean(interpreters, note, user)));
    return true;
  }

  private void clean(InterpreterSettingManager interpreters, Note note, AuthenticationInfo user) {
    try {
      for (int i = 0; i < note.getParagraphCount(); i++) {
        Paragraph paragraph = note.getParagraph(i);
        cancel(paragraph);
        paragraph.getUserParagraphMap().values().forEach(NoteCleanup::cancel);
      }
      interpreters.onNoteRemove(note, user);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Removed note not cleaned up in interpreters note={}", note.getId(), e);
    }
  }

  private static void cancel(Paragraph paragraph) {
    if (paragraph.getStatus().isPending() || paragraph.getStatus().isRunning()) {
      abort(paragraph);
    }
    // Zeppelin restarts the interpreter of every paragraph that has one.
    paragraph.setInterpreter(null);
  }

  private static void abort(Paragraph paragraph) {
    try {
      paragraph.abort();
    } catch (RuntimeException e) {
      LOGGER.warn("Run of a removed note not cancelled paragraph={}", paragraph.getId(), e);
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
