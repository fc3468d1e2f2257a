// SPDX-License-Identifier: Apache-2.0
/**
 * The places where Zeppelin calls the module.
 *
 * <p>{@link Hooks} lists every method of Zeppelin that has a hook, with its purpose. The advice is
 * in one class for each class of Zeppelin, and only calls {@link Cluster}.
 *
 * <p>What a hook does is implemented in {@code zeppelin.ClusterModule} and the classes behind it.
 *
 * <p>Without {@code zeppelin.cluster.addr}, the agent does not load Byte Buddy. A class that cannot
 * be changed stops the start, not a running server. No class in the jar hides a class of Zeppelin.
 *
 * <p>Do not undo:
 *
 * <ul>
 *   <li><b>Keep the hooks in a Maven module of their own.</b> A build with {@code -Pcluster} loads
 *       that module, and would otherwise get Ratis.
 *   <li><b>Ask Zeppelin's configuration for the setting.</b> If the agent changed the main class in
 *       order to ask, each start would load Byte Buddy.
 *   <li><b>Select classes by name.</b> Reading the file of every loaded class would be most of the
 *       agent's cost.
 *   <li><b>Keep static references only in {@code ClusterHooks}.</b> Advice cannot get references in
 *       another way, but all other code can.
 *   <li><b>Cache no changed class files.</b> A user who can write the folder could put code into a
 *       server.
 * </ul>
 */
package org.apache.zeppelin.clustering.hooks;
