// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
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
        EntryCommands.requireSession(session),
        Schema.PERMISSIONS.set(noteId, Row.versionOf(before), permission.entry()));
  }

  /**
   * Sets the first permissions of notes that are older than the cluster. If one of the notes has
   * permissions already, or has changed its place in the tree since the view, none is changed.
   */
  static List<Command> first(
      String session, MetadataView view, Map<String, Permission> permissions) {
    List<Command> commands = new ArrayList<>();
    commands.add(EntryCommands.requireSession(session));
    permissions.forEach(
        (noteId, permission) -> {
          commands.add(Schema.PATHS.require(noteId, view.version(Schema.PATHS, noteId)));
          commands.add(NoteRows.permissionTable(view, noteId).set(noteId, 0, permission.entry()));
        });
    return commands;
  }

  /** Replaces the permissions that a note has in the view, also if it is awaited. */
  static List<Command> replace(
      String session, MetadataView view, String noteId, Permission permission) {
    Table<PermissionEntry> table = NoteRows.permissionTable(view, noteId);
    return List.of(
        EntryCommands.requireSession(session),
        table.set(noteId, view.version(table, noteId), permission.entry()));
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
