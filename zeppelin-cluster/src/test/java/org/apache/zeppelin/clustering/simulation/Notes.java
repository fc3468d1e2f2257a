// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** The notes of a simulation. Anchors run and are never removed. Other notes come and go. */
final class Notes {

  /** Only this folder is removed. */
  static final String TRASH = "/trash";

  /** The ids of files that an administrator puts into the storage begin with this. */
  static final String OUTSIDE = "x";

  private static final int ANCHORS = 3;
  private static final int FOLDERS = 4;
  private static final int OTHERS = 6;
  private static final String ANCHOR = "a";

  private final Scheduler scheduler = Scheduler.current();
  private final List<String> others = new ArrayList<>();
  private int ids;

  /** Writes the first notes to the storage. */
  void create() {
    for (int i = 0; i < ANCHORS; i++) {
      write(ANCHOR + i);
    }
    for (int i = 0; i < OTHERS; i++) {
      addFile();
    }
  }

  /** Adds a file as an administrator does. */
  void addFile() {
    String noteId = OUTSIDE + ids++;
    write(noteId);
    use(noteId);
  }

  private void write(String noteId) {
    Path file = SimulatedFiles.file(noteId, folder() + "/" + name(noteId));
    try {
      Files.createDirectories(file.getParent());
      Files.write(file, new byte[0]);
    } catch (IOException e) {
      Trace.say("a server has deleted the empty folder of " + file);
    }
  }

  String newId() {
    return "n" + ids++;
  }

  /** Lets users work with a further note instead of the oldest one, so that they meet in few. */
  void use(String noteId) {
    others.add(noteId);
    if (others.size() > OTHERS) {
      others.remove(0);
    }
  }

  String anchor() {
    return ANCHOR + scheduler.random(ANCHORS);
  }

  /** A random note that is no anchor. It may have been removed. */
  String other() {
    return others.get(scheduler.random(others.size()));
  }

  String any() {
    return scheduler.random(3) == 0 ? anchor() : other();
  }

  /** A random folder outside the trash. */
  String folder() {
    return "/f" + scheduler.random(FOLDERS) + (scheduler.random(FOLDERS) == 0 ? "/sub" : "");
  }

  /** Returns the unique name, or sometimes one that other notes have too. */
  String name(String unique) {
    return !unique.startsWith(ANCHOR) && scheduler.random(4) == 0 ? "same" : unique;
  }

  /** The path of each note in the storage, by id. */
  Map<String, String> stored() {
    Map<String, String> paths = new TreeMap<>();
    for (Path file : scheduler.disk().files(SimulatedFiles.ROOT).keySet()) {
      if (SimulatedFiles.isNote(file)) {
        paths.put(SimulatedFiles.noteId(file), SimulatedFiles.path(file));
      }
    }
    return paths;
  }
}
