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
 *
 * <p>Hooks return the sets of {@code permission/<noteId>} to Zeppelin, which makes all its
 * decisions from them. The owner of a note reads its own copy of the metadata, because it has
 * committed every change since its claim. All other code first asks the leader for a read index.
 * {@code credential/<user>} has a user's credentials, as Zeppelin has encrypted them if it has a
 * key.
 *
 * <p>Where the settings that grant rights differ between members, the stricter one applies. A
 * member's settings also count while it is down, so its crash grants nothing.
 */
package org.apache.zeppelin.clustering.access;
