// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/**
 * Repeats on outdated metadata, as after a rollback, the revocations that a newer file of
 * permissions shows. It repeats no grant: an owner may have deleted text before sharing the note,
 * and the outdated note has that text. Pure functions.
 */
public final class LaterPermissions {

  private LaterPermissions() {}

  /**
   * Returns a command for each note whose permissions change.
   *
   * @param later the entries of the file, by note id
   * @throws IOException if the file is that of other notes, with a message for the user
   */
  public static List<Command> revoke(MetadataView view, Map<String, Permission> later)
      throws IOException {
    List<Row<PermissionEntry>> rows = new ArrayList<>();
    NoteRows.WITH_PERMISSIONS.forEach(table -> rows.addAll(view.rows(table)));
    if (!rows.isEmpty() && rows.stream().noneMatch(row -> later.containsKey(row.id()))) {
      throw new IOException(
          "Nothing was changed. The file of permissions has none of the notes of this server");
    }
    List<Command> commands = new ArrayList<>();
    for (Row<PermissionEntry> row : rows) {
      Permission old = Permission.of(row.value());
      // A note that was removed since can have been private by then.
      Permission wanted = common(old, later.getOrDefault(row.id(), ownersOnly(old)));
      if (!wanted.equals(old) && old.lock().isEmpty()) {
        commands.add(
            NoteRows.permissionTable(view, row.id()).set(row.id(), row.version(), wanted.entry()));
      }
    }
    return commands;
  }

  private static Permission ownersOnly(Permission permission) {
    Permission result = permission;
    for (Kind kind : Kind.values()) {
      result = result.with(kind, permission.names(Kind.OWNERS));
    }
    return result;
  }

  private static Permission common(Permission old, Permission later) {
    Set<String> owners =
        common(old.names(Kind.OWNERS), later.names(Kind.OWNERS), later.names(Kind.OWNERS));
    Permission result = old;
    for (Kind kind : Kind.values()) {
      result = result.with(kind, common(old.names(kind), later.names(kind), owners));
    }
    return result;
  }

  /** An empty set allows everybody, so two sets without a common name give the owners. */
  private static Set<String> common(Set<String> old, Set<String> later, Set<String> owners) {
    if (old.isEmpty() || later.isEmpty()) {
      return old.isEmpty() ? later : old;
    }
    Set<String> both = Sets.intersection(old, later);
    return both.isEmpty() ? owners : both;
  }
}
