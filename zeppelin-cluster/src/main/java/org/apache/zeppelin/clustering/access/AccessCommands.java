// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/** Creates the commands that change permissions and credentials in the metadata. */
final class AccessCommands {

  private AccessCommands() {}

  /**
   * Sets the permissions of a note.
   *
   * @param before the entry that is replaced
   */
  static List<Command> permission(
      String session, String noteId, Optional<Row<PermissionEntry>> before, Permission permission) {
    return List.of(
        EntryCommands.requireSession(session), set(noteId, Row.versionOf(before), permission));
  }

  /**
   * Sets the first permissions of notes. If one of the notes has permissions already, none is
   * changed.
   */
  static List<Command> first(String session, Map<String, Permission> permissions) {
    List<Command> commands = new ArrayList<>();
    commands.add(EntryCommands.requireSession(session));
    permissions.forEach((noteId, permission) -> commands.add(set(noteId, 0, permission)));
    return commands;
  }

  private static Command set(String noteId, long version, Permission permission) {
    return Schema.PERMISSIONS.set(noteId, version, permission.entry());
  }

  /**
   * Stores the credentials of a user.
   *
   * @param before the entry that is replaced
   */
  static List<Command> credential(
      String session,
      String user,
      Optional<Row<CredentialEntry>> before,
      CredentialEntry credential) {

    return List.of(
        EntryCommands.requireSession(session),
        Schema.CREDENTIALS.set(user, Row.versionOf(before), credential));
  }
}
