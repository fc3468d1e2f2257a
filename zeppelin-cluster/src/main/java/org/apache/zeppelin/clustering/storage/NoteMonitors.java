// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.common.collect.MapMaker;
import java.util.Map;

/**
 * Lets the saves, folds and revisions of a note follow each other. Notes share no monitor, because
 * a large one must delay no other.
 */
final class NoteMonitors {
  private final Map<String, Object> monitors = new MapMaker().weakValues().makeMap();

  Object of(String noteId) {
    return monitors.computeIfAbsent(noteId, id -> new Object());
  }
}
