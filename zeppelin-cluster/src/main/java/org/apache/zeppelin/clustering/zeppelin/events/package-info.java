// SPDX-License-Identifier: Apache-2.0
/**
 * Handles the event port, through which interpreter processes call a server.
 *
 * <p>{@link EventGuard} identifies the process behind each connection and rejects calls that it may
 * not make ({@link EventRules}). {@link EventGateway} forwards accepted events to the server that
 * runs the paragraph.
 *
 * <p>A process may make these calls. Others get an error, also new methods of a later Zeppelin.
 *
 * <ul>
 *   <li>The process that is being launched registers its address.
 *   <li>A process sends output, status, configuration and links of paragraphs that run or recently
 *       ran in it.
 *   <li>It changes the Angular objects of its own group: global ones, and those of notes that one
 *       of its users may run.
 *   <li>It reads the paragraphs of a note that one of its users may read.
 *   <li>It calls {@code z.run} and {@code z.runNote} for the calling note, and for notes that its
 *       user may run.
 *   <li>It calls {@code z.get} for processes in which one of its users may run paragraphs.
 *   <li>It gets the libraries of all interpreters, by name and not by path.
 * </ul>
 *
 * <p>Processes get no websocket ticket. Their configuration and environment lack the passwords of
 * key stores, {@code zeppelin.credentials.encryptKey} and the secrets of note storages. Proxy and
 * Maven settings stay, for downloads.
 *
 * <p>After the crash of a server, {@code z.get} waits until another one has taken over its
 * processes. If none does, it raises an error. It also waits for a silent process if it finds the
 * name nowhere else. The same applies to {@code z.containsKey}, and to {@code {name}} in
 * interpreters that insert such values. After the grace time of a silent machine, its values count
 * as lost.
 */
package org.apache.zeppelin.clustering.zeppelin.events;
