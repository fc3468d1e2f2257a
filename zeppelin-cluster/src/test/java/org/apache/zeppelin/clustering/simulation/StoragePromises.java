// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** Passes each commit and each deletion of a file to the checks of own storage. */
final class StoragePromises {

  final JobPromises jobs = new JobPromises();
  final ServerDisks disks = new ServerDisks();

  /** By their names. Each checks its receipts. */
  final Map<String, SimulatedPage> pages = new TreeMap<>();

  private final Scheduler scheduler = Scheduler.current();
  private final Map<String, NoteHistory> notes = new TreeMap<>();
  private MetadataView newest = MetadataState.empty();

  /** The state after the last record of the log. */
  MetadataView newest() {
    return newest;
  }

  NoteHistory note(String noteId) {
    return notes.computeIfAbsent(noteId, id -> new NoteHistory(id, disks));
  }

  void committed(MetadataView view) {
    Set<String> changed = view.changedSince(newest, Keys.CONTENT_PREFIX);
    newest = view;
    scheduler.inspect(() -> NoteRows.violations(view).forEach(scheduler::broken));
    scheduler.inspect(() -> changed.forEach(this::check));
  }

  private void check(String noteId) {
    try {
      jobs.committed(noteId, note(noteId).committed(newest));
    } catch (IOException e) {
      scheduler.broken("Note " + noteId + " is committed, but cannot be read: " + e.getMessage());
    }
  }

  void deleted(Path file) {
    Trace.say("deleted " + file);
    ServerDisks.segment(file)
        .ifPresent(segment -> note(segment.getParent().toString()).deleted(segment));
  }

  /** The segments of all notes and revisions. */
  Set<Path> needed() {
    return notes.values().stream()
        .flatMap(note -> note.needed().stream())
        .collect(Collectors.toSet());
  }
}
