// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;

/** Which notes have the names of users, at one moment. Immutable. */
final class UserNames {

  /** The ids of notes, by name. */
  private final Map<String, Set<String>> permitted = new HashMap<>();

  private final Map<String, Set<String>> ran = new HashMap<>();
  private final Map<String, Set<String>> scheduled = new HashMap<>();

  /**
   * @param schedules the user of each schedule, by note id
   */
  UserNames(MetadataView view, Map<String, String> schedules) {
    for (String noteId : view.versions(Schema.PERMISSIONS).keySet()) {
      if (view.notes().path(noteId).isEmpty()) {
        continue;
      }
      PermissionEntry all = view.value(Schema.PERMISSIONS, noteId).orElseThrow();
      Stream.of(all.getOwners(), all.getWriters(), all.getRunners(), all.getReaders())
          .forEach(names -> add(permitted, names, noteId));
      view.value(Schema.PARAGRAPH_USERS, noteId)
          .ifPresent(entry -> add(ran, entry.getUserNames(), noteId));
    }
    schedules.forEach((noteId, user) -> add(scheduled, List.of(user), noteId));
  }

  private static void add(Map<String, Set<String>> index, Collection<String> names, String noteId) {
    names.forEach(name -> index.computeIfAbsent(name, any -> new TreeSet<>()).add(noteId));
  }

  /** All names in notes, which can be those of roles. */
  Set<String> all() {
    Set<String> names = new TreeSet<>(permitted.keySet());
    names.addAll(ran.keySet());
    names.addAll(scheduled.keySet());
    return names;
  }

  Set<String> permissions(String user) {
    return permitted.getOrDefault(user, Set.of());
  }

  Set<String> lastUser(String user) {
    return ran.getOrDefault(user, Set.of());
  }

  Set<String> schedules(String user) {
    return scheduled.getOrDefault(user, Set.of());
  }

  Set<String> notes(String user) {
    Set<String> notes = new TreeSet<>(permissions(user));
    notes.addAll(lastUser(user));
    notes.addAll(schedules(user));
    return notes;
  }
}
