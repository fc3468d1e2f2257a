// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/**
 * Number of interpreter processes that each server manages, in total and by user. It is updated
 * with each change, because counting ten thousand processes would take longer than the rest of a
 * placement. Immutable. Snapshots do not contain it, because it follows from the entries.
 */
final class ProcessCounts {

  private static final ProcessCounts NONE = new ProcessCounts(SortedTree.empty());

  /** By manager, and by {@link #key} for each user. */
  private final SortedTree<String, Integer> counts;

  private ProcessCounts(SortedTree<String, Integer> counts) {
    this.counts = counts;
  }

  static ProcessCounts none() {
    return NONE;
  }

  int of(String manager) {
    return count(manager);
  }

  int of(String manager, String user) {
    return count(key(manager, user));
  }

  /** The id of a server has no space. */
  private static String key(String manager, String user) {
    return manager + " " + user;
  }

  /**
   * @param before null if the entry is new
   * @param after null if the entry was deleted
   */
  ProcessCounts changed(Entry before, Entry after) {
    return counted(before, -1).counted(after, 1);
  }

  private ProcessCounts counted(Entry entry, int more) {
    if (entry == null || !entry.getValue().isSetProcess()) {
      return this;
    }
    ProcessEntry process = entry.getValue().getProcess();
    String manager = process.getManager();
    return counted(manager, more).counted(key(manager, process.getUserName()), more);
  }

  private ProcessCounts counted(String key, int more) {
    int count = count(key) + more;
    return new ProcessCounts(count == 0 ? counts.remove(key) : counts.put(key, count));
  }

  private int count(String key) {
    Integer count = counts.get(key);
    return count == null ? 0 : count;
  }
}
