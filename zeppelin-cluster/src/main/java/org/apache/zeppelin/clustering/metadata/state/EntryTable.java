// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import org.apache.zeppelin.clustering.metadata.NoteRemoval;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/** All entries by key, with the tree of notes and the number of processes by server. Immutable. */
final class EntryTable {

  private static final EntryTable EMPTY =
      new EntryTable(SortedTree.empty(), ProcessCounts.none(), TreeIndex.EMPTY);

  private final SortedTree<String, Entry> tree;
  private final ProcessCounts processes;
  private final TreeIndex notes;

  private EntryTable(SortedTree<String, Entry> tree, ProcessCounts processes, TreeIndex notes) {
    this.notes = notes;
    this.tree = tree;
    this.processes = processes;
  }

  static EntryTable empty() {
    return EMPTY;
  }

  /** Returns null if the key does not exist. */
  Entry get(String key) {
    return tree.get(key);
  }

  EntryTable put(Entry entry) {
    String key = entry.getKey();
    return changed(tree.put(key, entry), tree.get(key), entry);
  }

  EntryTable remove(String key) {
    return changed(tree.remove(key), tree.get(key), null);
  }

  private EntryTable changed(SortedTree<String, Entry> next, Entry before, Entry after) {
    return new EntryTable(next, processes.changed(before, after), notes.changed(before, after));
  }

  boolean hasNote(String noteId) {
    return NoteRemoval.exists(noteId, key -> get(key) != null);
  }

  NoteTree notes() {
    return notes;
  }

  SortedTree<String, Entry> tree() {
    return tree;
  }

  ProcessCounts processes() {
    return processes;
  }
}
