// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.zeppelin.interpreters.UnwatchedJobs;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.ParagraphJobListener;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;

/** What jobs need of the server that owns their note. Any thread may call. */
@TouchesZeppelin("execute the code that was started")
public interface JobServer {

  /** Differs in a cluster that was restored from a backup. */
  String clusterId();

  /** False during a lapse of the lease. */
  boolean owns(String noteId);

  /** False when another server may own the note. */
  boolean keeps(String noteId);

  /** Denies everything without a lease. */
  boolean mayRun(String noteId, AuthenticationInfo user);

  /** True for an owner or a named writer of the note. Can block. */
  boolean isNamed(String noteId, AuthenticationInfo user);

  /** Does not block. The user can be null. */
  boolean isLockedOut(String user);

  /** Why {@link #mayRun} has denied the user, as a part of a sentence. Can block. */
  String denial(String user);

  /** Can block. */
  AuthenticationInfo withPresentRoles(String user);

  /** Asks the leader for the log index of the user's latest credentials. Does not block. */
  CompletableFuture<Long> credentialsIndex(String user);

  /** Call this before a start clears the result of the paragraph. */
  void keepRoom(Paragraph shown);

  /** Reserves room in the note for a result. Returns the text of an error if there is none. */
  Optional<String> reserveRoom(Paragraph shown, InterpreterResult result);

  /** Ends the reservation, if the result has one. The result may be null. */
  void releaseRoom(Note note, InterpreterResult result);

  /** Saves the note on the calling thread. */
  void save(Note note) throws IOException;

  /** Saves the note a moment later. */
  void changed(Note note);

  /** Saves and shows the status of paragraphs; null while Zeppelin starts. */
  ParagraphJobListener listener();

  /** The epoch of the group's running process, if that is known to take ids. Does not block. */
  Optional<Long> processWithIds(String group);

  /** Why the process of a continued job is gone; empty if it lives, or is silent. Blocks. */
  Optional<String> lossOfProcess(JobRecord job) throws IOException;

  /** Cancels a continued job if its process lives. Blocks, and starts no process. */
  Cancel cancel(JobRecord job) throws IOException;

  /** Asks the process of a sent job. */
  Job.Status status(JobRecord job, RemoteInterpreter interpreter) throws IOException;

  /** True if the calling thread's unsent job would get another process now. Blocks. */
  boolean hasLostProcess(JobRecord job, Interpreter used) throws IOException;

  /** See {@link UnwatchedJobs#awaitHome}. */
  void awaitHome(
      Supplier<Optional<Interpreter>> interpreter, long usedEpoch, BooleanSupplier givesUp);

  boolean isSilent(String group);

  /** True if the group is that of a client session whose process has ended. Does not block. */
  boolean hasEndedSession(String group);

  /** Counts for the health of this server whether a job has reached its process. */
  Operations.Attempt countSend(String settingName, String part);

  /** True if a user has set properties for the group with {@code %conf}. Does not block. */
  boolean hasConf(String group);

  /**
   * Blocks while the group's process is about to be stopped as idle, or is replaced for the code.
   *
   * @return must be run when the job is in its queue
   */
  Runnable enter(Paragraph code, String group);
}
