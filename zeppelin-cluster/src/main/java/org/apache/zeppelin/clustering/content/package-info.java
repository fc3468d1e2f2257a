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
 */
package org.apache.zeppelin.clustering.content;
