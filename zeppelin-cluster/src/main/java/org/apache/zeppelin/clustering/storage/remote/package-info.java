// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps a copy of own storage in the site's remote storage, such as S3 or HDFS.
 *
 * <p>{@link CopyRule} decides from three things: the note in the cluster, its files, and its {@link
 * CopyRecord}, which says what both sides had when they last agreed. A {@link Stamp} in each
 * written file tells the cluster's own late writes from the edits of other programs. {@link
 * NoteSync} reads and acts for one note. {@link RemoteCopy} runs that on one server, the {@link
 * CopyWriter}. A stop is a {@link Handover}, and on the last server ends with {@link LastWrites}.
 *
 * <h2>Records and stamps</h2>
 *
 * <p>The record, {@code lock/copied/<noteId>}, has the place and the digests of file and text. The
 * import commits the first one.
 *
 * <p>The stamp is a field that hashes the cluster, a moment, the file's name and the text. A valid
 * stamp from the cluster's lineage marks its own write, however late. Any other file is replaced
 * only if the record or the note has its digest, or after its text was kept. The text of another
 * lineage is kept as a locked note, because that lineage can have made the note private.
 *
 * <p>Machines that resume from snapshots with their memory elect no leader, so no new life begins.
 * Their log index grows again, and stamps from after the snapshot soon look like their own. The
 * writer therefore trusts a stamp only if it is older than the note's record, or than a write whose
 * result is unknown. It also distrusts a stamp from after the note's last save, if the file has
 * another text.
 *
 * <p>The stamp also has two parts for other clusters. A hash of the text shows that no program has
 * edited the file. The number of the owner's mark grows across clusters, and so orders two files
 * without a clock.
 *
 * <p>A note has a record from before its first write until its removed file is gone. After that, a
 * file with a valid stamp is either a late write, or was put back. The writer removes it only if a
 * write of the note has had an unknown result, and the stamp is not newer than that write. Any
 * other such file stays, and a reload locks it.
 *
 * <p>The record keeps the log index of such a write for later writers, and passes it on to {@code
 * lock/copy-removed/}. A new writer also counts each note that differs from its record, because its
 * predecessor can have begun a write. So the repair of a file first changes the record.
 *
 * <p>After a move to another bucket or folder, and after {@code take-over}, all records are void
 * until the writer has compared their files.
 *
 * <h2>Writing</h2>
 *
 * <p>{@code NoteSync} reads the files, takes the step, and reads again, because a plugin can fail
 * in silence. A move is a write and a removal.
 *
 * <p>A plugin returns one file for each id, so a hook collects all that it finds ({@code
 * PluginFiles}). {@code StoredFiles} says which of them count. The import, a reload and the check
 * before "complete" all ask it.
 *
 * <p>Every server compares the notes with their records, so each knows the lag. One server writes,
 * and resigns if it keeps failing ({@code CopyWriter}). It finds wrong files by a listing, by an
 * endless round over all files, and by rereading the notes whose write may still arrive ({@code
 * CopyTerm}).
 *
 * <p>Zeppelin makes a file without permissions public. So the writer saves the file of permissions
 * before it writes a new note, and a removed note stays in that file until its record is gone.
 * {@code lock/copy-removed/} then remembers it until the listings of an hour had no file with its
 * id, because a write can arrive late. Meanwhile the file of permissions locks it, also for a plain
 * Zeppelin. If the file of permissions is remote too, only the writer saves it.
 *
 * <p>A copy in a shared directory differs only in its {@code RemoteFiles}: {@code DirectoryFiles}
 * instead of Zeppelin's plugin. Each server first checks that the leader sees the same directory
 * ({@code SharedDirectoryCheck}). {@code StorageChoice} decides whether there is a copy.
 *
 * <p>After a crash of all servers, the cluster waits a minute before it writes the copy again. It
 * fills a new bucket or folder when all voters have the new settings. In a shared directory, the
 * folder {@code .zeppelin-cluster} tells new servers that the directory has a copy.
 *
 * <h2>Stopping</h2>
 *
 * <p>A server that stops cannot rely on the others, which can hang or be refused. It waits until a
 * new writer, possibly itself, has copied all changes ({@code Handover}). The last server may have
 * no majority, so it completes the copy without commits ({@code LastWrites}). Zeppelin and Hadoop
 * must not close their clients before that. This is the only change of the copy without a {@code
 * Proof}. A server that is only cut off must not make it, so all of these must hold:
 *
 * <ul>
 *   <li>A majority has confirmed this stop, or the log shows that too few other voters remain for a
 *       majority.
 *   <li>The mark is not newer than this server's state, and no restarted server has added a
 *       question to it.
 *   <li>Each file, read just before its change, has a text that this server's lineage has had.
 * </ul>
 *
 * <p>A missing file also keeps the server from declaring the copy complete. At the end, the server
 * saves the permissions, and marks the copy as <b>released</b>. A writer that later finds this mark
 * saves the permissions again.
 *
 * <h2>Edge cases</h2>
 *
 * <ul>
 *   <li>Zeppelin's plugins have no conditional write. The cluster reads a file directly before each
 *       write, so it can miss only a change at the same moment. A plain Zeppelin overwrites any
 *       change since it loaded the note.
 *   <li>While the storage fails, a server that stops waits 10 s for it, and the last server 20 s.
 *       The log names the notes that are not copied. The last server also leaves the copy
 *       incomplete during the wait for an answer to its question, in the first minute after a
 *       crash.
 *   <li>A stop has no time to read every file. So {@code Copy in the storage is complete} does not
 *       cover a file that another program has just overwritten, unless users have changed its note
 *       too.
 *   <li>Of several files with one id, an import takes one ({@code StoredFiles.newest}). It drops
 *       those whose stamp is older than that of another file. Among the rest, it prefers valid
 *       JSON, then a file outside the trash, and then one with a stamp. A file that cannot be read
 *       may be the newest, so it wins over all others.
 *   <li>Files outside the folder of the notes do not count, such as those in {@code notebook-old},
 *       which the plugin for S3 also lists. The report of the import, and the log of a running
 *       cluster, name each file that is left out.
 *   <li>If somebody copies the file of a public note to another id, a reload adds a public note.
 *   <li>After a move of the copy to another bucket or folder, a file there with another text is
 *       replaced. If the cluster has not written that file, it keeps the text as a second note.
 *   <li>A locked second note, {@code NAME (changed in the storage)}, is unlocked by the entry of
 *       the note {@code NAME} in {@code unlock.json}.
 *   <li>In HDFS, a colon in a name becomes {@code (colon)}. In other storages, a backslash becomes
 *       {@code (backslash)}. A leading dot becomes {@code (dot)} where the storage would hide or
 *       refuse the name.
 *   <li>A reload of the list reads every file, and continues in the background after 10 s. It
 *       ignores a file whose name ends in no valid id, such as {@code Plan_2A94M5J1Z (1).zpln}.
 *   <li>A cluster that resumes from snapshots with memory can overlook a mark that is only a few
 *       changes ahead. It still keeps a newer text from the copy, unless users edit that note and
 *       the writer changes before the file is read.
 * </ul>
 */
package org.apache.zeppelin.clustering.storage.remote;
