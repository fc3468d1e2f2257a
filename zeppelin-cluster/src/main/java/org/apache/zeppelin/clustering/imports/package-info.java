// SPDX-License-Identifier: Apache-2.0
/**
 * Decides what {@code import} and {@code restore --only} do to a note, without doing it.
 *
 * <p>Both commands change a running cluster. {@code NotePlan} decides what changes, and {@code
 * FileImport} executes the plan. The field {@code info.clusterImport} of a note tells which kind of
 * file it came from.
 *
 * <p>A file of a backup, or a plain file, replaces a changed note only with {@code --replace},
 * because it is usually the older one. If its permissions are unknown, as in a clone of the mirror,
 * the new note is private.
 *
 * <p>A file that may come from a private note does not become public. The first matching rule
 * applies:
 *
 * <ol>
 *   <li>A file from another cluster's copy that adds or changes a note is locked. It is refused
 *       while the cluster keeps a removed note with its id.
 *   <li>A file with the id of a removed note that the cluster still keeps gets its former
 *       permissions and history back.
 *   <li>A file from this cluster's copy that adds a note is locked.
 *   <li>A file with the id of a note that was removed earlier, and had other permissions, is
 *       locked.
 * </ol>
 *
 * <p>The command skips the mark of a copy. A single file with an id in its name updates its note
 * without {@code --replace}, unless it would rename the note. A single file of a backup or of the
 * mirror keeps its folder.
 */
package org.apache.zeppelin.clustering.imports;
