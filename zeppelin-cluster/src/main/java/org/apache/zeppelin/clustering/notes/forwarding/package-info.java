// SPDX-License-Identifier: Apache-2.0
/**
 * Connects the users of all servers with the owners of their notes.
 *
 * <p>{@link UserRequests} and {@link RestForwarder} forward the requests of users to the owner.
 * {@link RemoteBrowsers} represents the browsers of other servers on the owner. {@link OpenNotes}
 * connects these parts with those of the package {@code notes}, and releases unused notes.
 */
package org.apache.zeppelin.clustering.notes.forwarding;
