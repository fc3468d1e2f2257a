// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.records.Run;

/**
 * The runs of whole notes in the cluster. Thread safe.
 *
 * <p>Reads use this server's copy of the metadata and do not block. The caller checks whether a
 * user may see, start or cancel the runs of a note.
 */
public interface Runs {
  /** The runs that have not ended, oldest first. */
  List<Run> running();

  /** The firings that wait for their turn, with the reason as their error. Up to 1 s old. */
  List<Run> waiting();

  /** The overdue runs, and those that wait too long, with the reason as their error. */
  List<Run> late();

  /** The ids of the notes that have ended runs. */
  Set<String> notesWithHistory();

  /** The last ended runs of a note, newest first. */
  List<Run> history(String noteId);

  /** A run that is running or in the history; empty otherwise. */
  Optional<Run> find(String noteId, String runId);

  /** The schedules of all notes that are not in the trash. */
  List<Schedule> schedules();

  /**
   * Starts a run of all paragraphs on the note's owner. Blocks until this server's copy of the
   * metadata has the run, not until the run ends.
   *
   * @param roles the user's roles, with or without the user's name
   * @param parameters values for the forms of all paragraphs
   * @return the id of the run
   * @throws IllegalArgumentException if the parameters are too large, with a message for the user
   * @throws AlreadyRunningException if another run of the note has not ended
   * @throws IOException if the run may not have started, with a message for the user
   */
  String start(String noteId, String user, Set<String> roles, Map<String, Object> parameters)
      throws IOException;

  /** Waits, for at most 10 s, until the owner of the note has taken the code for a started run. */
  void awaitTaken(String noteId, String runId) throws IOException;

  /**
   * Cancels the running paragraph of a run, and sends no further one. Blocks until the request is
   * committed, not until the run ends.
   *
   * @return false if the run is not running
   * @throws IOException if the request may not have been committed, with a message for the user
   */
  boolean cancel(String noteId, String runId) throws IOException;

  /**
   * Adds a listener for ended runs, including skipped and missed ones. It is called on the one
   * server that commits the end, and on none if that server dies at this moment. It must not block.
   */
  void addListener(Consumer<Run> ended);
}
