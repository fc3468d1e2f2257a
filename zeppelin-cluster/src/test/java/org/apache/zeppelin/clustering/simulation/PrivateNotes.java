// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.access.LocalPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * The promise that no private note opens, neither in the cluster nor in a plain Zeppelin on its
 * copy. A private text has a word that shows it. An object stands for Zeppelin's file of
 * permissions on one server.
 */
final class PrivateNotes implements LocalPermissions {

  static final String SECRET = "secret;";

  private static final Permission PRIVATE = Permission.PUBLIC.with(Kind.READERS, Set.of("ann"));
  private static final FormerPermissions NO_FILE = new FormerPermissions(Map.of(), Map.of());

  private final Map<String, Permission> followed = new TreeMap<>();
  private Map<String, Permission> saved = Map.of();

  /** The command with which a user makes a note private or public. */
  static Command ofUser(String noteId, boolean hidden) {
    return Schema.PERMISSIONS.put(noteId, entry(hidden ? PRIVATE : Permission.PUBLIC));
  }

  /** The command for the first permissions of a note that comes from a file. */
  static Command ofFile(MetadataView view, String noteId, boolean hadPermissions) {
    Permission first = new FirstPermissions(view, true).atReload(noteId, NO_FILE, hadPermissions);
    return Schema.PERMISSIONS.set(noteId, 0, entry(first));
  }

  private static PermissionEntry entry(Permission permission) {
    Function<Kind, List<String>> names = kind -> List.copyOf(new TreeSet<>(permission.names(kind)));
    return new PermissionEntry()
        .setOwners(names.apply(Kind.OWNERS))
        .setReaders(names.apply(Kind.READERS))
        .setWriters(names.apply(Kind.WRITERS))
        .setRunners(names.apply(Kind.RUNNERS));
  }

  /** Call this for each state of the cluster. */
  static void check(MetadataView view) {
    for (String noteId : view.versions(Schema.CONTENTS).keySet()) {
      boolean open =
          view.value(Schema.PERMISSIONS, noteId)
              .map(entry -> entry.getReaders().isEmpty())
              .orElse(false);
      if (open && CopyServer.text(view, noteId).contains(SECRET)) {
        Scheduler.current().broken("A private note is open in the cluster: " + noteId);
      }
    }
  }

  /** Whether a plain Zeppelin with this file would hide each private text, also a late one. */
  boolean hides(SimulatedBucket bucket) {
    return bucket.all().entries().stream()
        .filter(file -> bucket.text(file.getKey(), file.getValue()).contains(SECRET))
        .map(file -> saved.getOrDefault(file.getKey(), Permission.PUBLIC))
        .noneMatch(permission -> permission.names(Kind.READERS).isEmpty());
  }

  @Override
  public void follow(String noteId, Optional<Permission> permission) {
    followed.compute(noteId, (id, former) -> permission.orElse(null));
  }

  @Override
  public void show() {
    // No user has a page.
  }

  @Override
  public void save() {
    saved = new TreeMap<>(followed);
  }
}
