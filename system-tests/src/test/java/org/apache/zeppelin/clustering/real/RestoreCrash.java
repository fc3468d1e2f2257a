// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertNotEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** Kills the only server of a cluster while Ann restores a note from a backup. */
final class RestoreCrash {

  /** So many keep a restore busy until its server is killed. */
  static final int REVISIONS = 120;

  private final RealCluster cluster;
  private final Path dir;

  RestoreCrash(RealCluster cluster, Path dir) {
    this.cluster = cluster;
    this.dir = dir;
  }

  /** Returns the id of a new public note with revisions. */
  static String note(RealCluster ann, String name) throws Exception {
    String note = ann.note(1, name, "%md for all");
    String paragraph = "/notebook/" + note + "/paragraph/" + ann.paragraphIds(1, note).get(0);
    try (Browser page = Browser.open(ann, 1, note)) {
      for (int i = 0; i < REVISIONS; i++) {
        Map<String, String> revision = Map.of("noteId", note, "commitMessage", "r" + i);
        page.ask("CHECKPOINT_NOTE", revision, "LIST_REVISION_HISTORY");
        ann.put(1, paragraph, Map.of("text", "%md for all " + i));
      }
    }
    return note;
  }

  /** Removes the note with its history. */
  void purge(RealCluster ann, String note) throws Exception {
    ann.delete(1, "/notebook/" + note);
    ann.delete(1, "/cluster/removed/" + note);
    ann.await("the end of the history", () -> segments(note), count -> count == 0);
  }

  /**
   * Starts the server again afterwards.
   *
   * @param jar has the command line
   */
  void duringRestore(String jar, Path backup, String note) throws Exception {
    RealCluster ann = cluster.as(1, "ann", "spring");
    Map<String, String> access = Printed.access(dir, ann.url(1), "ann:spring");
    ProcessHandle server = ProcessHandle.of(ann.pid(1)).orElseThrow();
    FutureTask<Printed> restore =
        new FutureTask<>(() -> new Printed(jar, access, "restore", backup, "--only", note));
    new Thread(restore).start();
    ann.await("the first revisions", 60, 2, () -> segments(note), count -> count > 5);
    server.destroyForcibly();
    assertNotEquals(0, restore.get().status);
    cluster.script("start", "1");
  }

  private int segments(String note) {
    String[] names = dir.resolve("n1/raft/notes/" + note).toFile().list();
    return names == null ? 0 : names.length;
  }
}
