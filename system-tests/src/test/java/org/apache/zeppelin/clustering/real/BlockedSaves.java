// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Leaves server 2 with changes that it cannot save, because servers 1 and 3 cannot store them. */
final class BlockedSaves implements AutoCloseable {

  /** Too long for the log, so that its save needs the disks. */
  static final String PASTE = new BigInteger(1 << 18, new Random(1)).toString(16);

  private final RealCluster cluster;
  private final Path dir;
  private final List<Path> blocked = new ArrayList<>();

  BlockedSaves(RealCluster cluster, Path dir) {
    this.cluster = cluster;
    this.dir = dir;
  }

  /** Changes the first paragraph of a note that server 2 owns. */
  void pasteInto(String note) throws Exception {
    String edit = "/notebook/" + note + "/paragraph/" + cluster.paragraphIds(2, note).get(0);
    block(note, 1);
    block(note, 3);
    assertEquals(500, cluster.call(2, "PUT", edit, Map.of("text", PASTE)).statusCode());
  }

  /** Puts a file in place of the folder of the note. */
  private void block(String note, int server) throws Exception {
    Path folder = dir.resolve("n" + server + "/raft/notes/" + note);
    cluster.await("the folder of the note", () -> Files.exists(folder), there -> there);
    Files.move(folder, aside(folder));
    blocked.add(Files.createFile(folder));
  }

  private static Path aside(Path folder) {
    return folder.getParent().resolveSibling(folder.getFileName());
  }

  @Override
  public void close() throws IOException {
    for (Path folder : blocked) {
      Files.delete(folder);
      Files.move(aside(folder), folder);
    }
  }
}
