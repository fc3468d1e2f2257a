// SPDX-License-Identifier: Apache-2.0
/**
 * Starts a program that reaches whole folders under their true names, and nothing else. {@link
 * OpenFolders} lists them, and accepts none that has {@link ServerPaths}. A {@link Mechanism} of
 * Linux enforces the list, and {@link ConfinedCommand} is the result.
 *
 * <p>{@code ConfinedLaunches} decides whether a launch is confined, and a hook then replaces its
 * command.
 *
 * <ul>
 *   <li>The variables of the launch travel under other names until the process is confined, because
 *       users choose some of them.
 *   <li>The process keeps the pids and the network of its machine, and outlives its server. So a
 *       takeover finds it as usual.
 *   <li>A link in a writable folder opens nothing, because a paragraph chooses its target.
 *   <li>The row {@code site/new} says that a site had no notes before its paragraphs were confined.
 *       All other sites must choose their folders, because {@code glob} reports no error for a
 *       closed one.
 *   <li>Java 11 cannot call Landlock, and {@code setpriv} can only from util-linux 2.40. A few
 *       lines of Perl make the three calls.
 * </ul>
 *
 * <p>The server uses the first mechanism that can enforce the list. Landlock before its version 9
 * does not close sockets. So bubblewrap comes first there, if the account can use Docker or has a
 * systemd of its own. Under bubblewrap, other users and groups appear as {@code nobody}.
 */
package org.apache.zeppelin.clustering.confinement;
