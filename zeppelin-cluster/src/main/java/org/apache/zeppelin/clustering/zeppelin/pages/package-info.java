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
 *
 * <p>Zeppelin's start page contains the script, which changes with an upgrade. A load balancer must
 * therefore not let browsers cache that page.
 *
 * <p>The script marks each message with its kind, an id of the page, the round and a number. A
 * change that has waited carries only what the user has changed. If what it relied on has changed,
 * the user is told. A page that shows an earlier version sends no change, except "Set revision" for
 * that version.
 *
 * <p>Do not undo these decisions, here or in the script:
 *
 * <ul>
 *   <li><b>Let the server send the heartbeats of a page.</b> A connection handles one message at a
 *       time, so a PING would wait behind a code completion that starts Spark.
 *   <li><b>Count ticks in the page, not time.</b> After a sleep, the clock says that the server was
 *       silent, although the page did not listen.
 *   <li><b>Read only editors that the user has typed in.</b> A new editor is empty for a moment,
 *       which looks like a deletion.
 *   <li><b>Hold back errors until the receipt.</b> The classic interface shows each error in a
 *       dialog, which takes the focus.
 *   <li><b>Show only the answer to an editor's last {@code EDITOR_SETTING}.</b> A classic editor
 *       asks before it has its text, and again with it. It takes the next answer for both requests.
 * </ul>
 */
package org.apache.zeppelin.clustering.zeppelin.pages;
