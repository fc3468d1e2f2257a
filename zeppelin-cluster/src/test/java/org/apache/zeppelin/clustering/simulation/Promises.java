// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Compares the storage with the acknowledged actions of users, whenever one of the two changes.
 * Each note must have one file, with its last acknowledged path and edits. A removed note must have
 * none.
 */
final class Promises {

  private final Scheduler scheduler = Scheduler.current();

  final RunPromises runs = new RunPromises();

  /** The last acknowledged edit, by note and user. */
  private final Map<String, Map<String, Long>> edits = new HashMap<>();

  private final Map<String, Register> names = new HashMap<>();
  private final Map<String, Path> files = new HashMap<>();
  private final Set<String> removed = new HashSet<>();

  /** Records an acknowledged edit. */
  void saved(String noteId, String user, long number) {
    edits.computeIfAbsent(noteId, id -> new HashMap<>()).merge(user, number, Math::max);
    check(noteId);
  }

  private Register names(String subject) {
    return names.computeIfAbsent(subject, key -> new Register());
  }

  /**
   * Records that a user has requested a name for a note or its folder.
   *
   * @param subject id of the note; with a slash at the end, its folder
   */
  void naming(String subject, String name) {
    names(subject).asked(name, scheduler.steps());
  }

  void named(String subject, String name) {
    names(subject).acknowledged(name, scheduler.steps());
    check(subject.replace("/", ""));
  }

  void removed(String noteId) {
    removed.add(noteId);
    Path file = files.get(noteId);
    if (scheduler.disk().exists(file)) {
      scheduler.broken("Note " + noteId + " was removed, but its file still exists: " + file);
    }
  }

  boolean isRemoved(String noteId) {
    return removed.contains(noteId);
  }

  private void check(String noteId) {
    Path file = files.get(noteId);
    byte[] content = scheduler.disk().files(file).get(file);
    if (content != null) {
      check(noteId, file, content);
    } else if (!removed.contains(noteId) && !removing.contains(noteId)) {
      scheduler.broken("Note " + noteId + " has no file; the last one was " + file);
    }
  }

  /** Notes that a user tries to remove. They may disappear at any time. */
  private final Set<String> removing = new HashSet<>();

  void removing(String noteId) {
    removing.add(noteId);
  }

  /** Called when a file has new content or a new path. */
  void stored(Path file, byte[] content) {
    if (file.startsWith(SimulatedTree.ROOT.resolve(".zeppelin-cluster"))) {
      return;
    }
    String noteId = SimulatedTree.noteId(file);
    Trace.say("stored " + file);
    if (removed.contains(noteId)) {
      scheduler.broken("Note " + noteId + " was removed, but was stored again: " + file);
    }
    Path former = files.put(noteId, file);
    if (former != null && !former.equals(file) && scheduler.disk().exists(former)) {
      scheduler.broken("Note " + noteId + " has two files: " + former + " and " + file);
    }
    check(noteId, file, content);
  }

  private void check(String noteId, Path file, byte[] content) {
    String path = SimulatedTree.path(file);
    int slash = path.lastIndexOf('/');
    requireName(noteId, path.substring(slash + 1), file);
    requireName(noteId + "/", path.substring(1, slash), file);
    Map<String, Long> stored = SimulatedZeppelin.decode(content);
    edits
        .getOrDefault(noteId, Map.of())
        .forEach(
            (user, number) -> {
              if (stored.getOrDefault(user, 0L) < number) {
                scheduler.broken(
                    "Edit "
                        + number
                        + " of "
                        + user
                        + " in note "
                        + noteId
                        + " is lost, the file has "
                        + stored);
              }
            });
  }

  private void requireName(String subject, String name, Path file) {
    Register register = names.get(subject);
    if (register != null && !register.canBe(name)) {
      scheduler.broken("A later name of " + subject + " was acknowledged, but the file is " + file);
    }
  }
}
