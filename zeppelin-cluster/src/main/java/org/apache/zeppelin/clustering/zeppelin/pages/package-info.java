// SPDX-License-Identifier: Apache-2.0
/**
 * The server's side of the script that carries a page over restarts and failures.
 *
 * <p>{@link PageLinks} works on the server that a page is connected to. The package {@code
 * notes.saves} admits its changes on the owner. docs/design/pages.md describes the protocol.
 */
package org.apache.zeppelin.clustering.zeppelin.pages;
