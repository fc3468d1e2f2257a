// SPDX-License-Identifier: Apache-2.0
/**
 * Copies the notes of the own storage to files that a plain Zeppelin reads, and back.
 *
 * <p>{@link NoteBackup} writes a backup, and {@link BackupRestore} restores it. {@link NoteExport}
 * keeps the plain copy up to date, and {@link GitMirror} pushes the notes to a Git remote.
 *
 * <h2>The first import</h2>
 *
 * <p>The first members of a cluster copy the notes of their former storages, one after another
 * ({@code NoteImport}). {@code store/notes} lists the servers that still have to import.
 *
 * <ol>
 *   <li>Each server marks its directory as out of date, and commits its number of notes and
 *       permissions. If the marker names another cluster, the server imports nothing.
 *   <li>The server with the highest number is next ({@code ImportOrder}), so its notes count before
 *       the examples of a new server.
 *   <li>It commits the permissions of all its files to {@code awaited/}. These rows grant nothing,
 *       but also count if only a later server can read a file.
 *   <li>It creates the notes with their Git revisions. Up to 256 small ones share a log entry. A
 *       text that does not fit into the heap becomes a series of segments ({@code SegmentSeries}).
 *   <li>It reports the files that differ from those of earlier servers ({@code ImportConflicts}).
 * </ol>
 *
 * <p>No note can be removed until all servers have finished. A note without a path was therefore
 * not imported yet, also after a restart.
 *
 * <p>A server tries the files that it could not read again at each start. It imports one only while
 * the note is in {@code awaited/}. The commands {@code import} and {@code restore --only} refuse
 * such an id, because only the first import brings its revisions.
 *
 * <h2>Plain files and backups</h2>
 *
 * <p><b>The plain files</b> ({@code NoteExport}, the task {@code plain-copy}) are a notebook
 * directory on each server. Each file has the time of its save, which is unique for the note, so a
 * restart writes only what has changed. A file that is newer than the marker {@code .copy-of} comes
 * from another program; the server then leaves the directory alone.
 *
 * <p>Before a backup, the owners get ten seconds to save their changes ({@code BackupSaves}). The
 * backup is not complete if a save fails or takes longer, or if a server does not answer and still
 * owns notes. docs/design/own-storage.md has its format.
 *
 * <p>A backup keeps the files of removed notes for a day in {@code notebook/.removed}, without
 * their permissions. It leaves out what belongs to running servers: processes, unfinished runs,
 * members, drains, events and the notice to users.
 *
 * <p>A backup has six bytes for each character outside ASCII. A restored note with much of such
 * text can need a larger heap than before.
 *
 * <p>A later backup into the same directory writes only the changes. A scheduled backup that lacks
 * something does not count as good, and never replaces the last good one. The folder {@code
 * .removed} of the plain files keeps the file of a removed note for a day. It can lack the last 15
 * minutes, and a younger note can have none.
 *
 * <h2>Restore</h2>
 *
 * <p>{@code restore} puts the files in place, and a new cluster imports and indexes them. For a
 * plain Zeppelin, it gives them the names that this release can read, also in the Git history. Two
 * more files carry what Zeppelin's own cannot: {@code cluster-restored.json} has removed
 * interpreters and Helium packages ({@code RestoredSettings}), and {@code cluster-restored.jsonl}
 * the other entries ({@code RestoredMetadata}). It has at least one line, whose commit tells the
 * import to create no homes.
 *
 * <h2>The mirror</h2>
 *
 * <p>Before its first push after a start, a server downloads the whole branch of the mirror, and
 * then drops the old texts. The remote can send one version of a file as the difference to another.
 * If the heap cannot hold both, the push fails.
 *
 * <p>In the mirror, edits that are no revision have the author {@code Zeppelin}. The file {@code
 * .cluster-owner.json} is its mark. If the host refuses the present text of a note, the mirror
 * pushes the other notes. If it refuses the new name of a moved note, or aborts a large transfer,
 * nothing is pushed.
 */
package org.apache.zeppelin.clustering.storage.transfer;
