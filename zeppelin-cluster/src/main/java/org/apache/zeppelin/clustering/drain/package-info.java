// SPDX-License-Identifier: Apache-2.0
/**
 * Draining: moves notes and interpreter processes from a server to the others before it stops.
 *
 * <p>{@link Draining} repeats until nothing is left. {@code notes.NoteMoves} releases notes, which
 * {@code notes.NoteTakers} gives to other servers. {@code interpreters.ProcessControl} moves
 * processes. The request to drain is stored in the metadata entry of the server, see {@code
 * servers.Servers}.
 */
package org.apache.zeppelin.clustering.drain;
