// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Compares the tree, the storage and the acknowledged actions of users, whenever one of them
 * changes.
 *
 * <ul>
 *   <li>A path has one note, and only commands of users move or remove a note.
 *   <li>Only the owner of a note changes its file.
 *   <li>A removed note does not come back.
 *   <li>A note has one file, with all acknowledged edits.
 * </ul>
 */
final class Promises {

  private final Scheduler scheduler = Scheduler.current();

  final RunPromises runs = new RunPromises();

  /** The last acknowledged edit, by note and user. */
  private final Map<String, Map<String, Long>> edits = new HashMap<>();

  private final Map<String, Path> files = new HashMap<>();

  /** The paths that each note has had. */
  private final Map<String, Set<String>> paths = new HashMap<>();

  /** The notes that commands have removed. */
  private final Set<String> removed = new HashSet<>();

  /** The last claim that a server has not released, by note and server. */
  private final Map<List<String>, Long> claims = new HashMap<>();

  /** The last claim under which the file was used, by note. */
  private final Map<String, Long> used = new HashMap<>();

  private MetadataView newest = MetadataState.empty();

  /** The state after the last record of the log. */
  MetadataView newest() {
    return newest;
  }

  boolean hasTree() {
    return newest.get(Keys.STORAGE_LISTED).isPresent();
  }

  /** Called once for each record of the log. */
  void committed(List<Command> commands, MetadataView view) {
    MetadataView before = newest;
    newest = view;
    for (String noteId : changed(before, Schema.NOTE_CLAIMS)) {
      String key = Keys.note(noteId);
      before
          .get(key)
          .filter(claim -> view.session(claim.getSession()).isPresent())
          .ifPresent(claim -> claims.remove(claimant(noteId, claim)));
      view.get(key).ifPresent(claim -> claims.put(claimant(noteId, claim), claim.getVersion()));
    }
    Optional<TreeCommand> cause =
        commands.stream().filter(Command::isSetTree).map(Command::getTree).findFirst();
    for (String noteId : view.notes().changedSince(before.notes())) {
      checkChange(noteId, before, cause);
      checkPlace(noteId);
    }
    changed(before, Schema.FILES).forEach(this::checkPlace);
  }

  private Set<String> changed(MetadataView before, Table<?> table) {
    Set<String> noteIds = new HashSet<>();
    Sets.symmetricDifference(before.versions(table).entrySet(), newest.versions(table).entrySet())
        .forEach(entry -> noteIds.add(entry.getKey()));
    return noteIds;
  }

  private static List<String> claimant(String noteId, Entry claim) {
    String server = claim.getValue().getNote().getOwner();
    return List.of(noteId, server.substring(0, server.indexOf(':')));
  }

  private void checkChange(String noteId, MetadataView before, Optional<TreeCommand> cause) {
    Optional<String> former = before.notes().path(noteId);
    Optional<String> path = newest.notes().path(noteId);
    if (path.equals(former)) {
      return;
    }
    if (former.isPresent() && cause.filter(c -> c.getStep() != TreeStep.FOUND).isPresent()) {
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
      require(newest.get(Keys.permission(noteId)).isPresent(), noteId, "has no permissions");
      if (Collections.frequency(newest.notes().in("/").values(), path.get()) > 1) {
        scheduler.broken("Two notes have the path " + path.get());
      }
    }
  }

  private void requireRight(String noteId, MetadataView before, Set<String> actor) {
    List<String> owners =
        before.get(Keys.permission(noteId)).orElseThrow().getValue().getPermission().getOwners();
    require(
        actor == null || owners.isEmpty() || !Collections.disjoint(owners, actor),
        noteId,
        "was changed by a user without the right");
  }

  /** A file is at the path of its note, unless the metadata says that it is behind. */
  private void checkPlace(String noteId) {
    if (newest.get(Keys.file(noteId)).isPresent()) {
      return;
    }
    Path file = files.get(noteId);
    require(file == null || !removed.contains(noteId), noteId, "was removed, but has a file");
    if (isStored(noteId)) {
      String path = newest.notes().path(noteId).orElseThrow();
      require(
          SimulatedFiles.file(noteId, path).equals(file),
          noteId,
          "has the path " + path + ", but its file is " + file);
    }
  }

  private boolean isStored(String noteId) {
    return newest.get(Keys.path(noteId)).isPresent();
  }

  /** Records an acknowledged edit, or the first save of a new note. */
  void saved(String noteId, String user, long number) {
    edits.computeIfAbsent(noteId, id -> new HashMap<>()).merge(user, number, Math::max);
    if (!removed.contains(noteId)) {
      require(!hasTree() || isStored(noteId), noteId, "was saved, but is not in the tree");
      Path file = files.get(noteId);
      checkEdits(noteId, scheduler.disk().files(file).get(file));
    }
  }

  /** Checks an acknowledged move. */
  void moved(String noteId, String path) {
    require(paths.get(noteId).contains(path), noteId, "was moved, but never had the path " + path);
  }

  boolean isRemoved(String noteId) {
    return removed.contains(noteId);
  }

  /** Called when a file has new content or a new path. */
  void stored(Path file, byte[] content) {
    if (!SimulatedFiles.isNote(file)) {
      return;
    }
    String noteId = SimulatedFiles.noteId(file);
    Trace.say("stored " + file);
    Path former = files.put(noteId, file);
    if (former == null && content.length == 0) {
      // An administrator has added the file.
      return;
    }
    requireOwner(noteId);
    if (former != null && !former.equals(file) && scheduler.disk().exists(former)) {
      scheduler.broken("Note " + noteId + " has two files: " + former + " and " + file);
    }
    if (!removed.contains(noteId)) {
      checkEdits(noteId, content);
    }
    checkPlace(noteId);
  }

  /** Called when a file or a folder was deleted. */
  void deleted(Path file) {
    if (SimulatedFiles.isNote(file)) {
      String noteId = SimulatedFiles.noteId(file);
      Trace.say("deleted " + file);
      files.remove(noteId);
      requireOwner(noteId);
      require(!isStored(noteId), noteId, "is in the tree, but its file was deleted");
    }
  }

  /** Called when the server of the calling thread has read a note as its new owner. */
  void taken(String noteId) {
    used.merge(noteId, claim(noteId), Math::max);
  }

  private long claim(String noteId) {
    return claims.getOrDefault(List.of(noteId, Scheduler.here().name()), 0L);
  }

  /** After the end of its session, a server remains the owner until the next one uses the file. */
  private void requireOwner(String noteId) {
    require(
        claim(noteId) >= used.getOrDefault(noteId, 1L),
        noteId,
        "was changed in the storage by a server that does not own it: " + Scheduler.here());
    taken(noteId);
  }

  private void checkEdits(String noteId, byte[] content) {
    Map<String, Long> stored = SimulatedZeppelin.decode(content);
    edits
        .getOrDefault(noteId, Map.of())
        .forEach(
            (user, number) -> {
              if (stored.getOrDefault(user, 0L) < number) {
                scheduler.broken(
                    String.format(
                        "Edit %d of %s in note %s is lost, the file has %s",
                        number, user, noteId, stored));
              }
            });
  }

  private void require(boolean holds, String noteId, String otherwise) {
    if (!holds) {
      scheduler.broken("Note " + noteId + " " + otherwise);
    }
  }
}
