// SPDX-License-Identifier: Apache-2.0
/**
 * Connects the users of all servers with the owners of their notes.
 *
 * <p>{@link UserRequests} and {@link RestForwarder} forward the requests of users to the owner.
 * {@link RemoteBrowsers} represents the browsers of other servers on the owner. {@link OpenNotes}
 * connects these parts with those of the package {@code notes}, and releases unused notes.
 *
 * <p>The owner handles a message with Zeppelin's own {@code onMessage}, on a socket object that
 * represents the browser.
 *
 * <p>The owner passes a REST call to its own resources, without HTTP. The first server polls for
 * the answer of a call that waits for a run, and thus detects the loss of the owner.
 *
 * <p>When the claim on a note ends, each server opens the note again for its browsers, and one
 * becomes the next owner.
 *
 * <p>Do not undo:
 *
 * <ul>
 *   <li><b>Show notes again after each new session.</b> The objects that represent a server's
 *       browsers end with its session.
 *   <li><b>Number the calls of each {@code BrowserOutbox} under a new name.</b> Otherwise messages
 *       after a new session are taken for repetitions.
 * </ul>
 */
package org.apache.zeppelin.clustering.notes.forwarding;
