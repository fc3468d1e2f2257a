// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.storage.VersionedNote;

/**
 * Measures what automatic versions cost: time on real servers, and disk and heap in the storage
 * alone, with a simulated clock.
 */
public final class HistoryBench extends Bench {
  private static final String OFF = "without history";
  private static final String EDIT = "edit, seen on another server";
  private static final String DAY = "disk, added by a day of typing in a note of 1 MB";
  private static final String MONTH = "disk, most in a month of hourly results of 1 MB";
  private static final int MEGABYTE = 1 << 20;
  private static final int NOTES = 20_000;

  private final Random random = new Random(1);

  public HistoryBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  public void run() throws Exception {
    heap();
    day();
    month();
    try (RealCluster on = up("cluster", "64MB");
        RealCluster off = up("floor", "0");
        User with = new User(on);
        User without = new User(off)) {
      for (int round = -2; round < rounds; round++) {
        Report figures = round < 0 ? new Report() : report;
        compare(figures, EDIT, 300, with::edit, without::edit);
        compare(
            figures, "short paragraph in a page", 30, with::runParagraph, without::runParagraph);
        compare(figures, "deletion of a paragraph", 15, with::delete, without::delete);
        compare(
            figures,
            "run of a note with one short paragraph by REST",
            15,
            with::runNote,
            without::runNote);
      }
    }
    report.atMostTimes(EDIT, 1.05);
  }

  private RealCluster up(String name, String bytes) throws Exception {
    return Launcher.with(Unusual.FIXED_OWNERS)
        .up(
            dir.resolve(name),
            SERVERS,
            "--fresh",
            "--set",
            Settings.HISTORY_NOTE_MAX_BYTES + "=" + bytes);
  }

  /** The clusters take turns with each action, so both meet the same disturbances. */
  private static void compare(
      Report figures, String name, int count, Callable<Long> with, Callable<Long> without)
      throws Exception {
    long[] on = new long[count];
    long[] off = new long[count];
    for (int i = 0; i < count; i++) {
      on[i] = with.call();
      off[i] = without.call();
    }
    figures.add(name, "ms", new Samples(on).median(), OFF, new Samples(off).median());
  }

  /** Works on the leader. Each action returns its nanoseconds. */
  private static final class User implements AutoCloseable {
    private final RealCluster cluster;
    private final ServedNote note;
    private final Watcher own;
    private final Watcher other;
    private final String path;
    private final String whole;

    User(RealCluster cluster) throws Exception {
      this.cluster = cluster;
      cluster.lead(1);
      note = new ServedNote(cluster, 1, "edited");
      own = note.watcher(1);
      other = note.watcher(2);
      whole = cluster.note(1, "whole", "%md short");
      path = "/notebook/" + whole + "/paragraph/";
    }

    long edit() throws Exception {
      return note.edit(own, other);
    }

    long runParagraph() throws Exception {
      return note.run(own);
    }

    long delete() throws Exception {
      String paragraph = cluster.paragraph(1, whole, "%md deleted");
      long begin = System.nanoTime();
      cluster.delete(1, path + paragraph);
      return System.nanoTime() - begin;
    }

    long runNote() throws Exception {
      long begin = System.nanoTime();
      cluster.post(1, "/notebook/job/" + whole + "?blocking=true", null);
      return System.nanoTime() - begin;
    }

    @Override
    public void close() {
      own.close();
      other.close();
    }
  }

  private VersionedNote note(String name, String text) throws IOException {
    VersionedNote note = new VersionedNote(dir.resolve("few").resolve(name), Format.UNDERSTOOD);
    note.create("/" + name, text);
    return note;
  }

  /**
   * Eight hours: 40 keys each 10 s, another place each minute, a pause each 5 minutes, a deletion
   * each 15.
   */
  private void day() throws IOException {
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
      report.add(DAY, "MB", (note.collect() - before) / (double) MEGABYTE);
    }
    report.atMost(DAY, 5);
  }

  private void month() throws IOException {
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
    report.add(MONTH, "MB", most / (double) MEGABYTE);
    report.atMost(MONTH, Config.DEFAULTS.get(Settings.HISTORY_NOTE_MAX_BYTES) / (double) MEGABYTE);
  }

  /** A note's row has the same size for any number of versions. */
  private void heap() throws IOException {
    try (VersionedNote note = note("heap", "first")) {
      note.change(VersionCause.DELETE_PARAGRAPH, "second");
      note.fold(0);
      ContentEntry with =
          note.metadata.local().value(Schema.CONTENTS, VersionedNote.ID).orElseThrow();
      long before = heapWith(note, with.deepCopy().setHistory(null));
      report.add(
          "heap, added by versions in each of 20,000 notes",
          "MB",
          (heapWith(note, with) - before) / (double) MEGABYTE);
    }
  }

  private static long heapWith(VersionedNote note, ContentEntry pointer) {
    for (int first = 0; first < NOTES; first += 5_000) {
      note.metadata.apply(
          IntStream.range(first, first + 5_000)
              .mapToObj(id -> Schema.CONTENTS.put("N" + id, pointer))
              .toArray(Command[]::new));
    }
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
