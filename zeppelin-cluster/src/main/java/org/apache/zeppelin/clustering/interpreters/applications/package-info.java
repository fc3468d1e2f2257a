// SPDX-License-Identifier: Apache-2.0
/**
 * Interpreter processes as applications of a resource manager, such as YARN. {@link
 * org.apache.zeppelin.clustering.interpreters.applications.LaunchMark} ties an application to one
 * claim, and has the rules that follow from it. Nothing here has a thread, a clock or a socket.
 *
 * <p>Do not undo these decisions, besides those in docs/design/processes.md:
 *
 * <ul>
 *   <li><b>Require a proof from the last server, too.</b> The others can have started again, behind
 *       a firewall that refuses connections.
 *   <li><b>Ask the resource manager before a cancel ends a process in client mode.</b> The record
 *       can be old, and the process can have variables by then.
 *   <li><b>Keep the tags out of the stored properties of a process.</b> Its successor would get
 *       them, and look like its own rival.
 * </ul>
 */
package org.apache.zeppelin.clustering.interpreters.applications;
