// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps notes on the disks of the servers.
 *
 * <p>{@link OwnStorage} is the entry point. {@link NoteTexts} saves and reads notes by the rules of
 * the package {@code content}. {@link SegmentTransfer} sends files of the package {@code segments}
 * to other servers. {@link SegmentRepair} keeps the disk of this server complete.
 *
 * <p>The module writes a note outside Zeppelin's lock for all notes.
 *
 * <p>The leader folds the patches of notes without an owner ({@code PatchFolding}). While 1,000
 * notes have patches, the saves of other notes write segments. This bounds the metadata if folds
 * fail.
 *
 * <p>The entry {@code store/notes} names the replicas. They follow the voters when a majority of
 * the new ones has all notes. A server with an emptied disk first commits a new version of this
 * entry, so that no save counts on what was lost.
 *
 * <p>Each server follows the pointers: it fetches missing segments, and deletes unneeded ones
 * ({@code SegmentRepair}). It also verifies each checksum once in 30 days ({@code SegmentScrub}).
 *
 * <h2>Full disks</h2>
 *
 * <p>Below {@code zeppelin.cluster.notes.free.min.bytes}, the notes that users open may use half of
 * that reserve. If a disk is completely full, the other servers take over the work of its server.
 * It rejoins when {@code zeppelin.cluster.message.max.bytes} plus 4 MB are free.
 */
package org.apache.zeppelin.clustering.storage;
