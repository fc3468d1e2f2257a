// SPDX-License-Identifier: Apache-2.0
/**
 * Rules for notes that the servers keep on their own disks. They use no clock, threads, network or
 * files.
 *
 * <p>A note consists of immutable files, the segments. The owner of the note sends each new segment
 * to the {@link Replicas} and then commits a pointer to it ({@link NoteSave}). The other servers
 * follow the pointers: {@link NoteSegments} has what a server needs, lacks and may delete.
 *
 * <p>Three invariants hold at each log index:
 *
 * <ol>
 *   <li>What a committed pointer needs is on the disks of a majority of the replicas.
 *   <li>Only the server with the present claim on a note commits its pointer, and only in place of
 *       the pointer that the new one was built on. Any server may drop the automatic versions from
 *       it.
 *   <li>A server deletes a segment only if no pointer needs it at this log index or a later one.
 * </ol>
 *
 * <h2>Saving a note</h2>
 *
 * <p>The replicas are the servers whose disks count for a save, usually the voters. A small change
 * is one log entry: the pointer with a patch. A save needs a segment for a difference above 16 KiB,
 * and if its last text cannot be read. So does a note above 16 MiB, because a read with a patch
 * holds two copies of the text. The steps are:
 *
 * <ol>
 *   <li>The owner cuts the JSON into chunks, puts the new ones into a segment, and sends it to all
 *       replicas at once. Each answers after an fsync.
 *   <li>When a majority has the segment, the owner commits the pointer and answers the user. The
 *       request also requires the version of the replicas.
 * </ol>
 *
 * <p>A revision is a former pointer, so the owner folds the patch first. The list of revisions is
 * stored like a note, and keeps the segments of all revisions.
 *
 * <h2>Versions</h2>
 *
 * <ul>
 *   <li>A version is a text that was committed. That of a run differs only by the run's inputs and
 *       results. The exception is the version with the unsaved changes of a stop.
 *   <li>A change and its version are one commit. A change is saved alone only if a reachable
 *       majority cannot store the list of versions.
 *   <li>A reader who is no owner sees a version only if the permissions named that user or role
 *       while the note had that text, or if the user has caused it. "Everybody" counts only while
 *       the note has no owners ({@code VersionReaders}).
 *   <li>A small loss gets a version by who replaces whose work ({@code Author}). The owner
 *       remembers only the authors since the last version of the whole note, so it may keep a
 *       needless one. A new owner remembers nobody, and keeps one at the first change.
 *   <li>After a purge, the segments of a note contain only parts of the texts that stay, or that
 *       the note had during the purge. Saves do not wait while a purge copies the history.
 *   <li><b>Read the announced changes after the text is serialized</b> ({@code PendingChanges}).
 *       Otherwise a save can have a deletion, but not its version.
 *   <li><b>Use no timer for the version after a pause.</b> The note itself has the text until the
 *       next change, and a timer would end with its server.
 * </ul>
 *
 * <h2>What gets a version</h2>
 *
 * <p>Besides the cases of the manual, the cluster keeps a version:
 *
 * <ul>
 *   <li>when a change replaces 400 characters or more, whoever makes it and however;
 *   <li>when a save replaces any text of another user that no version has, or a REST call replaces
 *       text that was written in a page. Single keys in a shared paragraph do not count;
 *   <li>when a run replaces results that no recent version has, while no page shows the note. Small
 *       results count only if a person may have made them;
 *   <li>when a REST call runs a paragraph after a run by hand, and when a reload replaces the text;
 *   <li>when a removed note comes back: its last text, with the time of the return;
 *   <li>when a server starts that could not save the note before its stop, unless the note was
 *       removed or purged meanwhile.
 * </ul>
 *
 * <p>In the version of a run, paragraphs that it has not run have no result. Zeppelin's REST API
 * and the Git mirror list only named revisions. If a note loses its last owner, its earlier
 * versions stay with their readers and the former owners.
 *
 * <h2>Expiry</h2>
 *
 * <p>The cluster counts four kinds of versions separately: edits, deletions, runs and failed runs.
 * Of each, it keeps the newest 20, one for each 5 minutes of the last hour, one for each hour of
 * the last day, and one for each earlier day. For runs, {@code zeppelin.cluster.runs.history.count}
 * replaces the 20.
 *
 * <p>History gives way only if the disks of a majority are full, so that saves fail. The cluster
 * then deletes the versions of the notes where they take the most space, and then the oldest
 * removed notes, until saves work again. If all history would be too little, it deletes nothing.
 * Health says for a day what was deleted, and so do the events.
 *
 * <p>To delete one version, the cluster copies all others. Users can edit and run the note
 * meanwhile, but "Set revision" and {@code import} are refused. A purge is refused while the whole
 * note runs, because the run has its own copy of the code.
 */
package org.apache.zeppelin.clustering.content;
