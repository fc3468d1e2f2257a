// SPDX-License-Identifier: Apache-2.0

/**
 * Executes the code that users have started. A <em>job</em> executes one paragraph once; a
 * <em>run</em> executes a whole note, by one job for each paragraph.
 *
 * <p>Shift+Enter takes these steps. The classes in parentheses are in the package {@code
 * zeppelin.jobs}, unless they name another one.
 *
 * <ol>
 *   <li>The request becomes a {@link JobRecord} with its {@link Code}, in the {@link JobList} of
 *       the note. One save has the record and the receipt for the page ({@code Jobs}).
 *   <li>The list holds the job back while an earlier job of the note is in its way.
 *   <li>The job waits in the queue of its interpreter session, in {@link JobQueues}.
 *   <li>In its turn, Zeppelin's own code fills in the forms and finds the process ({@code
 *       ParagraphJob}).
 *   <li>{@link JobRunner} saves the record with the epoch of that process.
 *   <li>The job is sent with its id ({@code zeppelin.interpreters.ParagraphSends}).
 *   <li>The process accepts that id once ({@code zeppelin.release.ReceivedParagraphs}).
 *   <li>{@link JobLife} turns the answer into an {@link Outcome}.
 *   <li>{@link JobRunner} ends the job. One save adds the result and removes the record.
 * </ol>
 *
 * <p>A cancel is a state of {@link JobLife}. It ends a job that no process can have. For any other,
 * a thread repeats it until the process confirms it.
 *
 * <p>The jobs of a run take the same steps. The entry of the run has their record, and {@link
 * RunCode} their cancel and outcome.
 *
 * <p>The next owner of the note reads the records, and begins at step 2. No class here uses
 * Zeppelin, and only {@link JobRunner} and {@link JobQueues} use threads.
 *
 * <p>No job enters Zeppelin's {@code RemoteScheduler}. {@code %md} and {@code %angular} can be
 * repeated without harm, so they need no save that names their process. A job that may have been
 * sent never starts a process.
 *
 * <p>A process without the module's jar takes no ids. The next owner then gets the paragraph's
 * latest result if it was saved as RUNNING, and otherwise ends a sent job with the reason. Each
 * step of a run needs one more save there.
 *
 * <p>A job also keeps the default interpreter, the switch "enabled", and the Angular variables that
 * it uses as {@code ${name}}. It sees the values that the code of earlier jobs has changed. A
 * {@code z.run} or {@code z.runNote} that no server confirms raises an error in its caller. The
 * process keeps a result for {@code zeppelin.interpreter.result.cache}, which the module sets to
 * 3600 s if it is absent.
 *
 * <p>Do not undo these decisions, besides those in docs/design/jobs.md:
 *
 * <ul>
 *   <li><b>Save the end of a job before the next one is sent.</b> Otherwise the next owner could
 *       send a job that has failed unsent after its successor.
 *   <li><b>Send a paragraph again only with the same id, and ask for the existing job.</b> A paused
 *       owner may still send it. It would then run twice, and the second run would delete the
 *       output of the first.
 *   <li><b>Ask again after an answer without a result</b> ({@code ParagraphSends}). Zeppelin's
 *       {@code Job.isTerminated} can be true for a job that is starting, and the hook that corrects
 *       this is not in the process. The second request needs a {@code
 *       zeppelin.interpreter.result.cache} above 0.
 * </ul>
 */
package org.apache.zeppelin.clustering.jobs;
