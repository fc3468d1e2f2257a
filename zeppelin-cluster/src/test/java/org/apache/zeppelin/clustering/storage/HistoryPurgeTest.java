// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.apache.zeppelin.clustering.content.VersionCause.DELETE_PARAGRAPH;
import static org.apache.zeppelin.clustering.storage.VersionedNote.ID;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.threads.Action;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What happens to a note while a purge copies its history. Its first revision has a secret. */
public class HistoryPurgeTest {
  private static final String SECRET = "hunter2";
  private static final int REVISIONS = 30;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Random random = new Random(1);
  private VersionedNote note;
  private Optional<String> first;

  /** The history that the purge must leave. */
  private Map<String, String> staying;

  @Before
  public void create() throws IOException {
    note = new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD);
    note.create("/n", SECRET);
    first = note.name("first");
    for (int i = 0; i < REVISIONS; i++) {
      note.save("text " + i);
      note.name("named");
    }
    note.save("present");
    remember();
  }

  @After
  public void close() {
    note.close();
  }

  private void remember() throws IOException {
    staying = note.history();
    staying.remove(first.orElseThrow());
  }

  /** Too long for a patch, so its save commits a segment. */
  private String large() {
    return VersionedNote.letters(random, 30_000);
  }

  private static Action<IOException> once(Action<IOException> action) {
    AtomicBoolean done = new AtomicBoolean();
    return () -> {
      if (!done.getAndSet(true)) {
        action.run();
      }
    };
  }

  private void assertPurged(String text) throws IOException {
    assertEquals(0, note.lostNotes());
    assertEquals(text, note.text());
    assertEquals(staying, note.history());
    assertFalse(note.raw().contains(SECRET));
  }

  @Test
  public void savesWaitForNoSegmentOfTheHistory() throws IOException {
    note.segmentsBlockingSaves = 0;
    assertTrue(note.purge(first, () -> {}));
    assertEquals(0, note.segmentsBlockingSaves);
    assertPurged("present");
  }

  @Test
  public void aSaveCompletesAfterEachCopiedSegmentAndLetsNoServerDeleteIt() throws IOException {
    AtomicInteger saves = new AtomicInteger();
    String[] typed = {""};
    note.purge(
        first,
        () -> {
          typed[0] = large();
          note.save(typed[0]);
          note.collect();
          saves.incrementAndGet();
        });
    assertTrue(saves + " saves", saves.get() > REVISIONS);
    assertPurged(typed[0]);
  }

  @Test
  public void versionsAndRevisionsFromDuringTheCopyStay() throws IOException {
    note.segmentsBlockingSaves = 0;
    note.purge(
        first,
        once(
            () -> {
              note.change(DELETE_PARAGRAPH, "later");
              note.name("meanwhile");
              note.collect();
              remember();
            }));
    assertEquals(0, note.segmentsBlockingSaves);
    assertEquals(REVISIONS + 2, staying.size());
    assertPurged("later");
  }

  @Test
  public void aNoteThatGetsVersionsWithoutEndIsPurgedToo() throws IOException {
    AtomicInteger changes = new AtomicInteger();
    note.purge(
        first,
        () -> {
          note.change(DELETE_PARAGRAPH, "change " + changes.incrementAndGet());
          note.collect();
          remember();
        });
    assertPurged("change " + changes);
  }

  @Test
  public void aSaveAfterThePurgeReplacesItsSegments() throws IOException {
    note.purge(Optional.empty(), once(() -> note.save(large())));
    staying.clear();
    String text = large();
    // A server can delete garbage between the segment of a save and its commit.
    note.metadata.beforeNextCommit(commands -> collect());
    note.save(text);
    assertPurged(text);
    assertEquals(1, note.disk.store().present(ID).size());
  }

  private void collect() {
    try {
      note.collect();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  public void aFailoverFailsThePurgeAndKeepsTheSavesOfTheNextOwner() throws IOException {
    Action<IOException> failOver =
        () -> {
          note.failOver();
          note.save("of the next owner");
        };
    IOException failure = assertThrows(IOException.class, () -> note.purge(first, once(failOver)));
    assertTrue(failure.getMessage(), failure.getMessage().contains("Purge again"));
    assertTrue(note.purge(first, () -> {}));
    assertPurged("of the next owner");
  }

  @Test
  public void aRemovalFailsThePurge() {
    IOException failure =
        assertThrows(IOException.class, () -> note.purge(first, once(note::remove)));
    assertTrue(failure.getMessage(), failure.getMessage().contains("removed"));
  }

  @Test
  public void anEmptiedDiskLetsTheCopyBeginAgainBesideTheSaves() throws IOException {
    AtomicInteger segments = new AtomicInteger();
    note.segmentsBlockingSaves = 0;
    note.purge(
        first,
        () -> {
          if (segments.incrementAndGet() == 1) {
            note.metadata.apply(
                Schema.NOTE_STORE.put(
                    note.metadata.local().value(Schema.NOTE_STORE).orElseThrow()));
          }
        });
    assertTrue(segments + " segments", segments.get() > 2 * REVISIONS);
    assertEquals(0, note.segmentsBlockingSaves);
    assertPurged("present");
  }

  @Test
  public void aRunThatEndsDuringThePurgeStaysTheNewest() throws IOException {
    endRun("old");
    note.metadata.beforeNextCommit(commands -> endRun("new"));
    note.purge(Optional.empty(), () -> {});
    assertEquals(
        List.of("old", "new"),
        note.metadata.local().rows(Schema.ENDED_RUNS).stream()
            .sorted(Comparator.comparingLong(Row::version))
            .map(row -> row.value().id())
            .collect(Collectors.toList()));
  }

  private void endRun(String id) {
    Run run = Run.builder(id, ID).outcome(Run.Outcome.FAILED).error(SECRET).build();
    note.metadata.apply(Schema.ENDED_RUNS.put(ID + "/" + id, run));
  }
}
