// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.After;
import org.junit.ClassRule;
import org.junit.Test;

/** Fills the file system with a machine's metadata, notes, settings and logs while a user edits. */
public class FullDiskCases {
  @ClassRule public static final SharedServers SHARED = MachineServers.THREE;

  private final RealCluster cluster = SHARED.cluster();
  private final Random random = new Random(1);
  private final List<String> accepted = new ArrayList<>();

  @After
  public void freeAll() throws Exception {
    free(1);
    free(2);
  }

  @Test
  public void twoServersInTurnResumeWithAllAcceptedEdits() throws Exception {
    String process = cluster.run(1, "%sample pid").success();
    // First a follower, then the leader.
    cluster.script("lead", "2");
    for (int full : List.of(1, 2)) {
      long pid = cluster.pid(full);
      String note = cluster.note(full, "full" + full);
      accepted.clear();
      edit(full, note);
      fill(full);
      cluster.await(
          "an edit at a new owner",
          () -> {
            edit(3, note);
            return cluster.owner(3, note);
          },
          owner -> !owner.isEmpty() && !owner.equals(cluster.id(full)));
      cluster.awaitReadiness(full, 500, "its disk with the metadata cannot be written");
      cluster.awaitHealth(3, cluster.host(full) + " cannot write its metadata");
      String advice = String.valueOf(cluster.findings(3));
      assertTrue(advice, advice.contains("Free space") && !advice.contains("Start Zeppelin"));
      cluster.awaitHealth(full, "Use another server");

      free(full);
      cluster.awaitOnline(3);
      edit(full, note);
      assertEquals(pid, cluster.pid(full));
      assertTrue(cluster.paragraphIds(full, note).containsAll(accepted));
      assertEquals(process, cluster.run(full, "%sample pid").success());
      cluster.awaitHealth(full, "All is well");
    }
  }

  private void edit(int server, String note) throws IOException, InterruptedException {
    byte[] text = new byte[6_000];
    random.nextBytes(text);
    String code = "%sample echo " + Base64.getEncoder().encodeToString(text);
    accepted.add(cluster.paragraph(server, note, code));
  }

  private static Path disk(int server) {
    return SHARED.dir().resolve("n" + server);
  }

  /** Shrinks the disk first, because the file takes memory. */
  private static void fill(int server) throws Exception {
    File disk = disk(server).toFile();
    resize(server, "size=" + (disk.getTotalSpace() - disk.getFreeSpace() + (16 << 20)));
    assertThrows(
        IOException.class, () -> Files.write(disk(server).resolve("filling"), new byte[32 << 20]));
  }

  private static void free(int server) throws Exception {
    Files.deleteIfExists(disk(server).resolve("filling"));
    resize(server, MachineServers.DISK_SIZE);
  }

  private static void resize(int server, String size) throws Exception {
    Shell.run("mount", "-o", "remount," + size, disk(server).toString());
  }
}
