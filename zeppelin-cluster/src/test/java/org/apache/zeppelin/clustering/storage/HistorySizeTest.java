// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PathEntry;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/**
 * Prints and checks the disk space and the heap of automatic versions, with a simulated clock and
 * without servers.
 */
@Category(Slow.class)
public class HistorySizeTest {
  private static final int MEGABYTE = 1 << 20;
  private static final int NOTES = 20_000;

  /** The heap of a server with so many notes, from "dev/bench.sh tree". */
  private static final long SERVER_BYTES = 99L * MEGABYTE;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Random random = new Random(1);

  private static void assertWithin(String name, long limit, long bytes) {
    String figure =
        String.format(
            Locale.ROOT, "Size of the history, %s: %.1f MB", name, bytes / (double) MEGABYTE);
    System.out.println(figure);
    assertTrue(figure, bytes > 0 && bytes <= limit);
  }

  private VersionedNote note(String name, String text) throws IOException {
    VersionedNote note = new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD);
    note.create("/" + name, text);
    return note;
  }

  /**
   * Eight hours: 40 keys each 10 s, another place each minute, a pause each 5 minutes, a deletion
   * each 15.
   */
  @Test
  public void aDayOfTypingInANoteOfOneMegabyteAddsAtMostFive() throws IOException {
    StringBuilder text = new StringBuilder(VersionedNote.letters(random, MEGABYTE));
    try (VersionedNote note = note("day", text.toString())) {
      long before = note.collect();
      int place = 0;
      for (int step = 1; step <= 8 * 360; step++) {
        note.pass(Duration.ofSeconds(step % 30 == 0 ? 130 : 10));
        place = step % 6 == 0 ? random.nextInt(text.length() - 2_000) : place + 40;
        if (step % 90 == 45) {
          note.change(VersionCause.DELETE_PARAGRAPH, text.delete(place, place + 1_000).toString());
        }
        note.change(
            VersionCause.EDIT, text.insert(place, VersionedNote.letters(random, 40)).toString());
        note.fold(Patch.MAX_BYTES / 4);
      }
      assertWithin("day", 5L * MEGABYTE, note.collect() - before);
    }
  }

  @Test
  public void aMonthOfHourlyResultsOfOneMegabyteStaysWithinTheLimit() throws IOException {
    long most = 0;
    try (VersionedNote note = note("month", "")) {
      for (int hour = 0; hour < 31 * 24; hour++) {
        note.pass(Duration.ofHours(1));
        note.run(
            Run.Trigger.SCHEDULE,
            hour % 50 == 0 ? Run.Outcome.FAILED : Run.Outcome.SUCCEEDED,
            VersionedNote.letters(random, MEGABYTE));
        most = Math.max(most, note.collect());
      }
    }
    assertWithin("month", Config.DEFAULTS.get(Settings.HISTORY_NOTE_MAX_BYTES), most);
  }

  /** A note's row has the same size for any number of versions. */
  @Test
  public void theHeapOfAServerWithManyNotesGrowsByAtMostAQuarter() throws IOException {
    try (VersionedNote note = note("heap", "first")) {
      note.change(VersionCause.DELETE_PARAGRAPH, "second");
      note.fold(0);
      ContentEntry with =
          note.metadata.local().value(Schema.CONTENTS, VersionedNote.ID).orElseThrow();
      long before = heapWith(note, with.deepCopy().setHistory(null));
      assertWithin("heap", SERVER_BYTES / 4, heapWith(note, with) - before);
    }
  }

  private static long heapWith(VersionedNote note, ContentEntry pointer) {
    for (int first = 0; first < NOTES; first += 5_000) {
      note.metadata.apply(
          IntStream.range(first, first + 5_000)
              .boxed()
              .flatMap(
                  id ->
                      Stream.of(
                          Schema.PATHS.put("N" + id, new PathEntry("/" + id)),
                          Schema.CONTENTS.put("N" + id, pointer)))
              .toArray(Command[]::new));
    }
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
