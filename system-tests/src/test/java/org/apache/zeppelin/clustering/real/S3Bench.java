// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/** Measures edits when Zeppelin's storage is a distant S3: on a new cluster, and a plain server. */
public final class S3Bench extends Bench {

  private static final int DELAY_MILLIS = 40;
  private static final int CHARS = 100_000;
  private static final int EDITS = 40;
  private static final int WARM_UP_ROUNDS = 3;
  private static final double GOAL = 0.3;
  private static final String OWN = "edit of a note of 100 kB through the owner";
  private static final String FAR = "edit of a note of 100 kB through another server";

  public S3Bench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Starts the servers, measures, and stops the servers. */
  public void run() throws Exception {
    try (RemoteStorage s3 = RemoteStorage.s3(Files.createDirectories(dir.resolve("s3")));
        RealCluster plain =
            up("plain", 1, s3.options("--plain", "--set", "zeppelin.notebook.s3.user=plain"));
        RealCluster cluster = up("cluster", SERVERS, s3.options())) {
      s3.relay().delay(call -> true, DELAY_MILLIS);
      ServedNote plainNote = note(plain);
      ServedNote note = note(cluster);
      try (Watcher plainUser = plainNote.watcher(1);
          Watcher atOwner = note.watcher(1);
          Watcher elsewhere = note.watcher(2)) {
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
          double plainEdit = edits(plainNote, plainUser);
          double own = edits(note, atOwner);
          double far = edits(note, elsewhere);
          if (round >= 0) {
            report.add(OWN, "ms", own, PLAIN, plainEdit);
            report.add(FAR, "ms", far, PLAIN, plainEdit);
          }
        }
      }
      // Without its copy, the cluster would have done less work.
      cluster.await("the copy of the note", s3::files, all -> all.toString().contains("/edited-"));
    }
    report.atMostTimes(OWN, GOAL);
    report.atMostTimes(FAR, GOAL);
  }

  private RealCluster up(String name, int servers, String... options)
      throws IOException, InterruptedException {
    return Launcher.with(Unusual.FIXED_OWNERS, Unusual.NO_WARMING)
        .up(dir.resolve(name), servers, RealCluster.USUAL_JVMS, options);
  }

  private static ServedNote note(RealCluster servers) throws IOException, InterruptedException {
    ServedNote note = new ServedNote(servers, 1, "edited");
    note.addText(1, "%md " + LargeNote.text(new Random(1), CHARS));
    return note;
  }

  private static double edits(ServedNote note, Watcher user)
      throws IOException, InterruptedException {
    long[] nanos = new long[EDITS];
    for (int i = 0; i < nanos.length; i++) {
      nanos[i] = note.edit(user, user);
    }
    return new Samples(nanos).median();
  }
}
