// SPDX-License-Identifier: Apache-2.0
/**
 * Websocket connections and the messages of browsers.
 *
 * <p>A message arrives at {@link MessageRouter}, which forwards it to the owner of its note. On the
 * owner, {@link MessageGate} checks the user's right, which {@link Operation} defines for each kind
 * of message. {@link Browsers} contains the connections of this server. {@link Subscriptions}
 * decides which connections receive the changes of a note.
 *
 * <p>Forwarding between servers is in {@code notes}.
 *
 * <p><b>Handle a broken connection on another thread</b> ({@code SocketHooks.Broken}). In Zeppelin
 * 0.10, the sending thread holds the lock of the connection and waits for the lock of all notes.
 * Another thread can take them in the opposite order.
 */
package org.apache.zeppelin.clustering.zeppelin.browsers;
