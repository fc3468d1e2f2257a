// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Measures the time that automatic versions cost. {@code HistorySizeTest} has their disk space and
 * heap.
 */
public final class HistoryBench extends Bench {
  private static final String OFF = "without history";
  private static final String EDIT = "edit, seen on another server";

  public HistoryBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  public void run() throws Exception {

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
}
