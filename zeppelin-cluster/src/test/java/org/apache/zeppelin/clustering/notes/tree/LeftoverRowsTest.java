// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Test;

/** Tests which rows are deleted after a removal, and which must stay. */
public class LeftoverRowsTest {
  private static final int RUNS = 70;

  private final ManualReconciler clock = new ManualReconciler();
  private InMemoryMetadata metadata;
  private LeftoverRows leftovers;

  private void start(int format) {
    metadata = new InMemoryMetadata(format);
    leftovers = new LeftoverRows(metadata, clock.reconciler);
    leftovers.start();
  }

  private void addRuns(String noteId) {
    for (int i = 0; i < RUNS; i++) {
      metadata.apply(
          Schema.ENDED_RUNS.put(noteId + "/r" + i, Run.builder("r" + i, noteId).build()));
    }
  }

  private int runs(String noteId) {
    return metadata.local().rows(Schema.ENDED_RUNS, noteId + "/").size();
  }

  private void sweep() {
    clock.pass(3 * LeftoverRows.SWEEP_MILLIS);
  }

  private void addAndRemove(String noteId) {
    metadata.addNote(noteId, "/x");
    addRuns(noteId);
    metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, noteId));
  }

  @Test
  public void inAnEarlierFormatTheEventDeletesTheRows() {
    start(11);
    addRuns("n2");
    addAndRemove("n");
    assertEquals(RUNS, runs("n"));
    leftovers.noteRemoved(metadata.local().index(), "n");
    clock.pass(1_000);
    assertEquals(0, runs("n"));
    assertEquals(RUNS, runs("n2"));
  }

  @Test
  public void aNoteThatComesBackMeanwhileKeepsItsRows() {
    start(11);
    addAndRemove("n");
    metadata.beforeNextCommit(commands -> metadata.addNote("n", "/x"));
    leftovers.noteRemoved(metadata.local().index(), "n");
    clock.pass(1_000);
    assertTrue(metadata.local().hasNote("n"));
    assertEquals(RUNS, runs("n"));
  }

  @Test
  public void lateRowsAreDeletedButNotThoseOfAMissingFile() {
    start(Format.UNDERSTOOD);
    addAndRemove("n");
    addRuns("n");
    metadata.apply(Schema.AWAITED_NOTES.put("missing", Permission.PUBLIC.entry()));
    addRuns("missing");
    sweep();
    assertEquals("before the import", RUNS, runs("n"));
    metadata.apply(Schema.NOTE_STORE.put(new StoreEntry("id", List.of("a:1"))));
    sweep();
    assertEquals(0, runs("n"));
    assertEquals(RUNS, runs("missing"));
    assertTrue(metadata.local().has(Schema.AWAITED_NOTES, "missing"));
  }

  @Test
  public void restoredRunsWaitForTheImportOfTheirNote() {
    start(Format.UNDERSTOOD);
    addRuns("n");
    sweep();
    metadata.apply(
        Schema.NOTE_STORE.put(new StoreEntry("id", List.of("a:1")).setToImport(Map.of("a:1", 1))));
    sweep();
    assertEquals(RUNS, runs("n"));
    metadata
        .commit(
            new ImportOrder(metadata.local().row(Schema.NOTE_STORE).orElseThrow()).imported("a:1"))
        .join();
    sweep();
    assertEquals(0, runs("n"));
  }
}
