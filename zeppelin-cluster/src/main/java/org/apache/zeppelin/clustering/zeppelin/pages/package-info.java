// SPDX-License-Identifier: Apache-2.0
/**
 * The server's side of the script that carries a page over restarts and failures.
 *
 * <p>{@link PageLinks} works on the server that a page is connected to. The package {@code
 * notes.saves} admits its changes on the owner. docs/design/notes.md describes the protocol.
 *
 * <p>A server sends each page a heartbeat every second: {@code !ready}, {@code !leaving} (drained)
 * or {@code !cut} (no majority). After 2 s of silence, the script connects to the same address
 * again. A browser reports a message only when it is complete, so long messages are sent in parts,
 * and a slow line is not silent.
 *
 * <p>A client without the script gets Pong frames in place of heartbeats, for the timeout of nginx.
 * After a change of the owner, it gets the whole note.
 */
package org.apache.zeppelin.clustering.zeppelin.pages;
