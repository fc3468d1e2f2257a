// SPDX-License-Identifier: Apache-2.0
/**
 * Permissions of notes and stored credentials, replicated to all servers.
 *
 * <p>{@link Permissions} reads and changes who may use a note; {@link SharedCredentials} does the
 * same for user names and passwords of data sources. Both use committed entries only. A server that
 * cannot read the committed state denies access.
 *
 * <p>Where a permission is checked: {@code zeppelin.browsers.MessageGate} for websocket messages
 * and {@code web.NoteRequests} for REST calls.
 *
 * <p>Zeppelin's own file keeps the permissions for the case that the module is removed, and can lag
 * behind.
 */
package org.apache.zeppelin.clustering.access;
