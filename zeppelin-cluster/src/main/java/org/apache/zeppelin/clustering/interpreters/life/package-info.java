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
 */
package org.apache.zeppelin.clustering.interpreters.life;
