// SPDX-License-Identifier: Apache-2.0
/**
 * The REST API of the module and the rules for forwarding Zeppelin's own REST calls.
 *
 * <p>{@link RestAnswers} has the table of all routes of {@code /api/cluster}, with their handlers.
 * {@link NoteRequests} finds the note of a call to Zeppelin's REST API and the right that the call
 * needs.
 *
 * <p>{@link ConsoleFiles} serves the page "Cluster". Its files are in the resources of this
 * package, in {@code console}; {@code main.js} is the entry point.
 *
 * <p>The servlet filters are in the module {@code zeppelin-cluster-web}.
 */
package org.apache.zeppelin.clustering.web;
