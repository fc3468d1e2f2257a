// SPDX-License-Identifier: Apache-2.0
/**
 * The decisions of a server about the interpreter processes that it manages. Nothing here has a
 * thread, clock or socket.
 *
 * <p>{@link ProcessLife} is the state machine of one process, and {@link Lives} has those of one
 * server. They read a {@link Situation}, and return each {@link Effect} that the caller must
 * execute. {@link StopCause} lists how stops differ.
 *
 * <p>Only the manager initialises a process, because a second {@code init} would replace its event
 * client. In a stop, all servers first cancel their runs, because a process accepts no cancel
 * during {@code close}. A process that still accepts connections keeps its entry, so that no other
 * one starts beside it.
 *
 * <p>Do not undo:
 *
 * <ul>
 *   <li><b>Announce a stop before the process ends.</b> Otherwise runs on other servers are
 *       refused, and the paragraphs behind them are cancelled.
 *   <li><b>Do not count a process as ended while its manager stops it.</b> Another server would
 *       start the next process beside it.
 * </ul>
 */
package org.apache.zeppelin.clustering.interpreters.life;
