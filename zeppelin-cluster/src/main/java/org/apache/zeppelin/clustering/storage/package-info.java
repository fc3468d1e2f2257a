// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps notes on the disks of the servers.
 *
 * <p>{@link OwnStorage} is the entry point. {@link NoteTexts} saves and reads notes by the rules of
 * the package {@code content}. {@link SegmentTransfer} sends files of the package {@code segments}
 * to other servers. {@link SegmentRepair} keeps the disk of this server complete.
 */
package org.apache.zeppelin.clustering.storage;
