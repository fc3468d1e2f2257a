// SPDX-License-Identifier: Apache-2.0
/**
 * Entry point of the module inside Zeppelin.
 *
 * <p>{@link ClusterModule} implements what the hooks call, together with the objects that {@link
 * Gateways} creates. {@link ClusterMember} creates everything that needs Zeppelin's notebook and
 * interpreter settings, and connects the packages below.
 *
 * <p>Adapters are in a package for each feature: {@code zeppelin.notes}, {@code
 * zeppelin.interpreters} and so on. Each implements an interface of the package that it serves.
 * Decisions do not belong here. What differs between releases of Zeppelin is in {@code
 * zeppelin.release}.
 *
 * <h2>Defects of Zeppelin that the module corrects</h2>
 *
 * <p>These differences from a plain Zeppelin are intended, like those in docs/limits.md.
 *
 * <p>Paragraphs:
 *
 * <ul>
 *   <li>A job keeps the default interpreter, whether the paragraph is enabled, and an Angular
 *       variable that a button sets and the paragraph uses as {@code ${name}}. {@code z.angular()}
 *       reads the latest value, as in plain Zeppelin.
 *   <li>A half-typed header such as {@code %python(a=1} is saved, and only its paragraph fails.
 *       Plain Zeppelin reports an error, saves the text with the next change, and then cannot load
 *       the note.
 *   <li>The paragraphs of a {@code z.run} are PENDING as soon as the call returns.
 *   <li>A paragraph whose code has ended before its cancel keeps its status and its result.
 *   <li>Later paragraphs of a note wait behind two requests for one paragraph, which only Zeppelin
 *       0.10 would run in parallel.
 *   <li>Cancelling a queued paragraph does not interrupt the running one, and a cancel after the
 *       end does not abort the next start. In personalised mode, it cancels the user's own job.
 *   <li>A paragraph that is cancelled in the queue does not run, or says that it may. Plain
 *       Zeppelin silently executes it if its process has it already.
 *   <li>A queued paragraph that a restart of its interpreter aborts has a result that says so.
 *   <li>A paragraph fails if its process answers without any result (an empty {@code
 *       KEEP_PREVIOUS_RESULT}). Plain Zeppelin calls it finished, although it may not have run.
 *   <li>A run by REST or by a schedule can end between two paragraphs, for example at its time
 *       limit. If the next paragraph shows a successful result of an earlier run, it then shows why
 *       this run ended instead.
 *   <li>In personalised mode, the REST API shows that the note is running, and the status and
 *       result of the caller's own job. Plain Zeppelin shows neither, so its client returns an
 *       earlier result.
 *   <li>After the cluster has loaded a note again, a paragraph's last user has their current roles.
 *       Plain Zeppelin uses the roles of the earlier run.
 *   <li>No paragraph stays PENDING while it runs, stays RUNNING afterwards, or ends without a
 *       result, also in personalised mode.
 *   <li>In personalised mode, no user gets the output, progress or form values of another.
 *   <li>Each new process gets the present content of a local dependency. Plain Zeppelin needs a
 *       restart of the interpreter.
 * </ul>
 *
 * <p>Pages:
 *
 * <ul>
 *   <li>A user keeps the cursor and undo history when the note is renamed, or when somebody else
 *       inserts, moves or removes a paragraph.
 *   <li>Opening or running a paragraph does not change its line endings.
 *   <li>A browser that opens a note sees what its running paragraphs have printed so far.
 *   <li>After the end of an interpreter process, a websocket gets a {@code NOTICE}. Successful
 *       results are unchanged.
 *   <li>Browsers show a changed list of notes at once. Plain Zeppelin waits until a user reloads
 *       it.
 *   <li>A page that shows a revision changes the note only by "Set revision", and shows hidden code
 *       and results. In plain Zeppelin, a chart's button or a shortcut there overwrites the present
 *       paragraph.
 *   <li>A page sends unsaved text when it reconnects, and before it is closed. Plain Zeppelin waits
 *       for 10 s without a key.
 * </ul>
 *
 * <p>Notes and schedules:
 *
 * <ul>
 *   <li>With logins, the cluster writes {@code cronExecutingUser} and {@code cronExecutingRoles}
 *       into the note. Plain Zeppelin takes them from the browser or the cloned note, and its REST
 *       API sets neither.
 *   <li>A scheduled note that leaves the trash runs again. Plain Zeppelin does not run it if it was
 *       in the trash at the start.
 *   <li>A name can begin with a dot or contain a backslash. In a directory, plain Zeppelin 0.12.1
 *       no longer lists {@code .NET usage} after a restart, and lists {@code CORP\sales} as {@code
 *       CORP/sales}.
 *   <li>An empty trash can be emptied again. Plain Zeppelin reports an error.
 *   <li>A REST update of a paragraph without a {@code text} keeps the text. Plain Zeppelin erases
 *       it.
 *   <li>A user's copy of a personalised note has the forms and the default interpreter of the note.
 *       Plain Zeppelin leaves them out, also in an export from the page.
 *   <li>A request for a revision that does not exist gets an error with the reason, by REST with
 *       status 404. Plain Zeppelin answers without a note.
 *   <li>A directory that does not answer causes an error with status 500, also for a user's own
 *       notes. Plain Zeppelin reports a wrong password or a missing right.
 * </ul>
 */
package org.apache.zeppelin.clustering.zeppelin;
