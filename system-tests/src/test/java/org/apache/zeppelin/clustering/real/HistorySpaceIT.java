// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What the history does when other files fill the disks. Each server has a small disk. */
public class HistorySpaceIT {
  private static final int RESERVE = 32 << 20;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final List<Path> disks = new ArrayList<>();
  private final Random random = new Random(1);

  @After
  public void unmount() throws Exception {
    for (Path disk : disks) {
      Shell.run("umount", "--lazy", disk.toString());
    }
  }

  private RealCluster up() throws Exception {
    assumeTrue("only root can mount", RealCluster.hasMachines());
    List<String> options =
        new ArrayList<>(List.of("--set", "zeppelin.cluster.notes.free.min.bytes=" + RESERVE));
    for (int server = 1; server <= 3; server++) {
      Path disk = folder.newFolder().toPath();
      Shell.run("mount", "-t", "tmpfs", "-o", "size=80m", "disk", disk.toString());
      disks.add(disk);
      options.addAll(List.of("--set", server + ":zeppelin.cluster.dir=" + disk.resolve("raft")));
    }
    return Launcher.with(Unusual.NO_WARMING)
        .up(folder.newFolder().toPath(), 3, options.toArray(new String[0]));
  }

  @Test
  public void historyGivesWayOnlyToSavesThatAMajorityWouldRefuse() throws Exception {
    try (RealCluster cluster = up()) {
      String small = cluster.note(1, "small");
      String large = cluster.note(1, "large");
      String removed = cluster.note(1, "removed");
      cluster.delete(1, "/notebook/" + removed);
      addAndDelete(cluster, small, 100);
      for (int i = 0; i < 12; i++) {
        addAndDelete(cluster, large, 1 << 20);
      }
      int kept = versions(cluster, large);
      assertTrue("versions: " + kept, kept >= 12);

      fill(1);
      cluster.await(
          "the reaction to one full disk",
          () -> versions(cluster, large) < kept || hasFullDisk(cluster),
          seen -> seen);
      assertEquals(kept, versions(cluster, large));
      addAndDelete(cluster, small, 100_000);
      assertEquals(kept, versions(cluster, large));

      fill(2);
      cluster.awaitHealth(3, "History was deleted");
      cluster.awaitBody(3, "/cluster/events", "automatic versions of 1 note");
      cluster.await("room on the disks", () -> hasFullDisk(cluster), full -> !full);
      addAndDelete(cluster, small, 2 << 20);
      assertEquals(0, versions(cluster, large));
      assertTrue(versions(cluster, small) >= 3);
      cluster.awaitBody(3, "/cluster/removed", removed);
    }
  }

  private static boolean hasFullDisk(RealCluster cluster) throws IOException, InterruptedException {
    return cluster.raw(3, "/cluster/servers").contains("missingBytes");
  }

  /** Leaves less than the reserve. */
  private void fill(int server) throws Exception {
    Path disk = disks.get(server - 1);
    long bytes = disk.toFile().getUsableSpace() - RESERVE + (1 << 20);
    Files.write(disk.resolve("temporary"), new byte[(int) bytes]);
  }

  private void addAndDelete(RealCluster cluster, String note, int bytes) throws Exception {
    byte[] noise = new byte[bytes];
    random.nextBytes(noise);
    String id = cluster.paragraph(3, note, "%md " + Base64.getEncoder().encodeToString(noise));
    cluster.delete(3, "/notebook/" + note + "/paragraph/" + id);
  }

  private static int versions(RealCluster cluster, String note)
      throws IOException, InterruptedException {
    return cluster
        .get(3, "/cluster/history/" + note)
        .getAsJsonObject()
        .getAsJsonArray("versions")
        .size();
  }
}
