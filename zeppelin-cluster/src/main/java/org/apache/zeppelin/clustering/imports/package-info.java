// SPDX-License-Identifier: Apache-2.0
/**
 * Decides what {@code import} and {@code restore --only} do to a note, without doing it.
 *
 * <p>The commands {@code import} and {@code restore --only} change a running cluster instead.
 * {@code NotePlan} decides what changes, and {@code FileImport} executes the plan. The field {@code
 * info.clusterImport} of a note tells which kind of file it came from.
 *
 * <p>A file of a backup, or a plain file, replaces a changed note only with {@code --replace},
 * because it is usually the older one. If its permissions are unknown, as in a clone of the mirror,
 * the new note is private.
 */
package org.apache.zeppelin.clustering.imports;
