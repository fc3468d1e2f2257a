// SPDX-License-Identifier: Apache-2.0
/**
 * Connects Zeppelin's interpreter groups and launchers to the cluster.
 *
 * <p>{@link InterpreterProcessProvider} gives an interpreter group its process, which may run on
 * any server. {@link ZeppelinProcesses} starts and stops processes on this server. {@link
 * ZeppelinGroups} removes their groups. {@link AttachedProcess} gives access to a process of
 * another server.
 *
 * <p>Claims and placement are in {@code interpreters}; calls from processes to the server are in
 * {@code zeppelin.events}.
 *
 * <p>With a second user, the environment variables of an interpreter setting can contain the
 * placeholders {@code #{user}} and {@code #{noteId}}. If a value has another one, such as {@code
 * #{noteName}}, the interpreter does not start for notes that have a {@code %conf} paragraph.
 */
package org.apache.zeppelin.clustering.zeppelin.interpreters;
