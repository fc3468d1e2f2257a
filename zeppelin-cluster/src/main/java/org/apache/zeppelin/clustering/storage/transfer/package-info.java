// SPDX-License-Identifier: Apache-2.0
/**
 * Copies the notes of the own storage to files that a plain Zeppelin reads, and back.
 *
 * <p>{@link NoteBackup} writes a backup, and {@link BackupRestore} restores it. {@link NoteExport}
 * keeps the plain copy up to date, and {@link GitMirror} pushes the notes to a Git remote.
 */
package org.apache.zeppelin.clustering.storage.transfer;
