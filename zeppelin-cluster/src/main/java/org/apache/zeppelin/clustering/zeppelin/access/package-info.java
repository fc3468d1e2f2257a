// SPDX-License-Identifier: Apache-2.0
/**
 * Permissions and credentials in Zeppelin's own classes.
 *
 * <p>{@link PermissionGateway} and {@link CredentialGateway} execute Zeppelin's reads and changes
 * on the replicated state. {@link ZeppelinPermissions} and {@link ZeppelinCredentials} copy
 * committed changes into Zeppelin's memory. {@link NoteRights} checks whether a user has a right to
 * a note.
 *
 * <p>The replicated state itself is in {@code access}.
 *
 * <p>To rename, remove or restore a folder, a user needs the right {@code owners} for every note in
 * it. Administrators of the cluster may remove any schedule. With OpenID Connect or PAM, a user can
 * have several logins with different roles, and the roles of all of them can grant access.
 *
 * <p>While the servers differ in a setting that grants rights, new notes are private, nobody is the
 * default owner, an administrator needs each of the roles, and a schedule runs only in a folder
 * that all servers allow. If only some have {@code shiro.ini}, the others serve nobody.
 *
 * <p>A server with a new {@code zeppelin.credentials.encryptKey} refuses to use or change the old
 * credentials. When all servers have it, they ignore them. The former key makes them readable
 * again.
 *
 * <p>A rename of a user also changes the permissions of removed notes, and the last user of
 * paragraphs. After a hand-over, {@code z.run} runs these paragraphs as {@code anonymous}, and the
 * colleague keeps an existing home. Both end the logins and API tokens of the old name.
 */
package org.apache.zeppelin.clustering.zeppelin.access;
