// SPDX-License-Identifier: Apache-2.0
/**
 * Decides when the owner writes an open note, and who is told that a change is durable.
 *
 * <p>An edit takes these steps:
 *
 * <ol>
 *   <li>A message or a REST call arrives, and gets a {@link RequestContext}. Zeppelin passes no
 *       context to its hooks, so they find it by their thread in {@link RequestContexts}.
 *   <li>A message with a {@link Mark} takes its {@link PageTurn}. The {@link PageLedger} of the
 *       note refuses a change that it already has.
 *   <li>Zeppelin changes the note in memory, and usually saves it. The turn first puts the number
 *       of the change into the note, so that one write has both.
 *   <li>{@link NoteSaver} reports the save to the {@link SaveState} of the note. That lets one
 *       thread write at a time, and answers all whose changes the write contains. The storage
 *       returns when the write is durable, and refuses that of a previous owner.
 *   <li>At its end, the request saves what Zeppelin has not saved; {@link Change} says what that
 *       can be. Typed text only marks the note as changed, and the next tick saves it.
 *   <li>The state releases the receipt "saved" with the commit that covers the change. If this
 *       server loses the note before, the page gets "failed", and repeats the change.
 * </ol>
 *
 * <p>After a failed write, the changes stay unsaved. Ticks repeat the save with growing pauses,
 * until it succeeds or this server loses the note.
 *
 * <p>Saves without a request, as that of a result, begin at step 4. No class here uses Zeppelin,
 * and only {@link NoteSaver} has a timer.
 */
package org.apache.zeppelin.clustering.notes.saves;
