// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.storage.OwnStorage;

/**
 * Compares the tree, the stored texts and the acknowledged actions of users, whenever one of them
 * changes.
 *
 * <ul>
 *   <li>A path has one note, and only commands of users move or remove a note.
 *   <li>A removed note does not come back.
 *   <li>The owner of a note reads all acknowledged edits.
 * </ul>
 */
final class Promises {

  private final Scheduler scheduler = Scheduler.current();

  final RunPromises runs = new RunPromises();

  /** The last acknowledged edit, by note and user. */
  private final Map<String, Map<String, Long>> edits = new HashMap<>();

  /** The paths that each note has had. */
  private final Map<String, Set<String>> paths = new HashMap<>();

  /** The notes that commands have removed. */
  private final Set<String> removed = new HashSet<>();

  private MetadataView newest = MetadataState.empty();

  /** The state after the last record of the log. */
  MetadataView newest() {
    return newest;
  }

  /** Called once for each record of the log. */
  void committed(List<Command> commands, MetadataView view) {
    MetadataView before = newest;
    newest = view;
    scheduler.inspect(() -> NoteRows.violations(view).forEach(scheduler::broken));
    Optional<TreeCommand> cause =
        commands.stream().filter(Command::isSetTree).map(Command::getTree).findFirst();
    for (String noteId : view.notes().changedSince(before.notes())) {
      checkChange(noteId, before, cause);
    }
  }

  private void checkChange(String noteId, MetadataView before, Optional<TreeCommand> cause) {
    Optional<String> former = before.notes().path(noteId);
    Optional<String> path = newest.notes().path(noteId);
    if (path.equals(former)) {
      return;
    }
    if (former.isPresent() && cause.isPresent()) {
      requireRight(noteId, before, cause.get().getActor());
      if (path.isEmpty()) {
        removed.add(noteId);
      }
    } else if (former.isPresent() && before.notes().draftSession(noteId).isEmpty()) {
      scheduler.broken("No user has changed note " + noteId + " from " + former + " to " + path);
    }
    if (path.isPresent()) {
      paths.computeIfAbsent(noteId, id -> new HashSet<>()).add(path.get());
      require(!removed.contains(noteId), noteId, "was removed, but is in the tree again");

      if (Collections.frequency(newest.notes().in("/").values(), path.get()) > 1) {
        scheduler.broken("Two notes have the path " + path.get());
      }
    }
  }

  private void requireRight(String noteId, MetadataView before, Set<String> actor) {
    // Nobody owns a draft.
    List<String> owners =
        before
            .value(Schema.PERMISSIONS, noteId)
            .map(PermissionEntry::getOwners)
            .orElse(List.of(""));
    require(
        actor == null || owners.isEmpty() || !Collections.disjoint(owners, actor),
        noteId,
        "was changed by a user without the right");
  }

  private boolean isStored(String noteId) {
    return newest.get(Keys.path(noteId)).isPresent();
  }

  /** Records an acknowledged edit, or the first save of a new note. */
  void saved(String noteId, String user, long number) {
    edits.computeIfAbsent(noteId, id -> new HashMap<>()).merge(user, number, Math::max);
    if (!removed.contains(noteId)) {
      require(isStored(noteId), noteId, "was saved, but is not in the tree");
    }
  }

  /** Checks an acknowledged move. */
  void moved(String noteId, String path) {
    require(paths.get(noteId).contains(path), noteId, "was moved, but never had the path " + path);
  }

  boolean isRemoved(String noteId) {
    return removed.contains(noteId);
  }

  /** Reads a note on the server of the calling thread. Only a former owner may miss an edit. */
  byte[] read(String noteId, OwnStorage.Text source) throws IOException {
    boolean owns =
        newest
            .value(Schema.NOTE_CLAIMS, noteId)
            .filter(claim -> claim.getOwner().startsWith(Scheduler.here().name() + ":"))
            .isPresent();
    Map<String, Long> acknowledged =
        new HashMap<>(owns ? edits.getOrDefault(noteId, Map.of()) : Map.of());
    byte[] content = source.get();
    Map<String, Long> stored = SimulatedZeppelin.decode(content);
    acknowledged.forEach(
        (user, number) ->
            require(
                stored.getOrDefault(user, -1L) >= number,
                noteId,
                "has lost edit " + number + " of " + user));
    return content;
  }

  private void require(boolean holds, String noteId, String otherwise) {
    if (!holds) {
      scheduler.broken("Note " + noteId + " " + otherwise);
    }
  }
}
