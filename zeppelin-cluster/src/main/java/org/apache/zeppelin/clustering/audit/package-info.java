// SPDX-License-Identifier: Apache-2.0
/**
 * The audit log: one line of JSON for each action of a user. {@link
 * org.apache.zeppelin.clustering.audit.AuditRule} has the table of what is logged.
 *
 * <p>One server writes the line of an action. For a REST call, it is the server that received the
 * HTTP request. For a browser's message, it is the server whose Zeppelin handles the message.
 */
package org.apache.zeppelin.clustering.audit;
