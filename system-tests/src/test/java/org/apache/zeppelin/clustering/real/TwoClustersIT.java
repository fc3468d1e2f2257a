// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** A survivor beside a second cluster, and its recovery. */
public class TwoClustersIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path dir;
  private Path secret;

  @Test
  public void theSurvivorKeepsItsNotesAndIsRecoveredInPlace() throws Exception {
    dir = folder.newFolder().toPath();
    secret = Files.writeString(folder.newFile().toPath(), "0123456789abcdef".repeat(3));
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(dir, 3, options())) {
      String kept = cluster.note(1, "kept");
      String paragraph = cluster.paragraph(1, kept, "%sample echo kept");
      String data = dir.resolve("n1/raft").toString();
      String others = "localhost:" + cluster.raftPort(2) + ",localhost:" + cluster.raftPort(3);
      String all = "localhost:" + cluster.raftPort(1) + "," + others;
      assertTrue(CommandLine.at(dir, 1, 2, "recover", data, "--members", all).contains("Stop it"));
      cluster.script("down", "--kill");

      rebuild("lost");
      cluster.launch(
          3, options("2:zeppelin.cluster.addr=" + others, "3:zeppelin.cluster.addr=" + others));
      cluster.await("a note in the second cluster", () -> cluster.note(2, "other"), id -> true);
      String health =
          cluster.await(
              "the survivor names the other cluster",
              () -> cluster.get(1, "/cluster/status").getAsJsonObject().get("health").toString(),
              text -> text.contains("have the data of another cluster"));
      assertTrue(health, health.contains("zeppelin-cluster recover"));
      assertTrue(cluster.log(1).contains("Server of another cluster found"));
      cluster.script("down", "--kill");

      rebuild("second");
      String report = CommandLine.at(dir, 1, 0, "recover", data, "--members", all);
      assertTrue(report, report.contains("the first member of a new cluster.\n"));
      cluster.up(3, options());
      for (int server = 1; server <= 3; server++) {
        int asked = server;
        String notes =
            cluster.await(
                "the note",
                () -> cluster.get(asked, "/notebook").toString(),
                l -> l.contains(kept));
        assertFalse(notes, notes.contains("other"));
        assertEquals("kept", cluster.run(server, kept, paragraph).success());
      }
    }
  }

  @Test
  public void aSurvivorThatWasBehindMakesNoNoteOfASharedStoragePublic() throws Exception {
    dir = folder.newFolder().toPath();
    Path shiro = folder.newFile().toPath();
    Logins.writeShared(shiro);
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING).up(dir, 1, "--shared-storage", "--shiro", "" + shiro)) {
      RealCluster ann = cluster.as(1, "ann", "spring");
      String known = ann.note(1, "known");
      cluster.script("stop", "1");
      // The lost servers have written this note, and had its permissions.
      OldNotes.write(dir.resolve("notebook"), "Later_2LATER001.zpln", "2LATER001", "private");

      String data = dir.resolve("n1/raft").toString();
      CommandLine.at(dir, 1, 0, "recover", data, "--members", "localhost:" + cluster.raftPort(1));
      cluster.script("start", "1");
      cluster.awaitOnline(1);
      RealCluster bob = cluster.as(1, "bob", "autumn");
      bob.await("the known note", () -> bob.get(1, "/notebook/" + known), note -> true);
      RealCluster admin = cluster.as(1, "ann", "spring");
      admin.await(
          "the locked note",
          () -> admin.get(1, "/cluster/status").toString(),
          status -> status.contains("locked"));
      assertEquals(403, bob.call(1, "GET", "/notebook/2LATER001", null).statusCode());
    }
  }

  private void rebuild(String name) throws Exception {
    for (String server : List.of("n2", "n3")) {
      Files.move(dir.resolve(server), folder.newFolder(name, server).toPath().resolve("disk"));
    }
  }

  private String[] options(String... settings) {
    return Stream.concat(
            Stream.of(
                "zeppelin.cluster.notes.storage=auto", "zeppelin.cluster.secret.file=" + secret),
            Stream.of(settings))
        .flatMap(setting -> Stream.of("--set", setting))
        .toArray(String[]::new);
  }
}
