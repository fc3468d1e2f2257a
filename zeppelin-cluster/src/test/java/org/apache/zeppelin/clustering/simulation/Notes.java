// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** The notes of a simulation. Anchors run and are never removed. Other notes come and go. */
final class Notes {

  /** Only this folder is removed. */
  static final String TRASH = "/trash";

  private static final int ANCHORS = 3;
  private static final int FOLDERS = 4;
  private static final int OTHERS = 6;
  private static final String ANCHOR = "a";

  private final Scheduler scheduler = Scheduler.current();
  private final List<String> others = new ArrayList<>();
  private int ids;

  /** Chooses the ids of the first notes. */
  List<String> first() {
    List<String> noteIds = new ArrayList<>();
    for (int i = 0; i < ANCHORS; i++) {
      noteIds.add(ANCHOR + i);
    }
    for (int i = 0; i < OTHERS; i++) {
      use(newId());
    }
    noteIds.addAll(others);
    return noteIds;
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
}
