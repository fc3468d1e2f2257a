// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Upgrades a cluster of release 0.5.0 whose servers share a real S3 server. */
@SuppressWarnings("try") // A rule of the relay applies while it is open.
public class S3ChangeIT {

  private static final int SERVERS = 3;

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RemoteStorage s3;
  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;
  private static Path dir;
  private static Path login;

  @BeforeClass
  public static void start() throws Exception {
    s3 = RemoteStorage.s3(FOLDER.newFolder().toPath());
    dir = FOLDER.newFolder().toPath();
    Logins.writeWithStore(dir.resolve("shiro.ini"));
    // Only the owner can read a temporary file.
    login = Files.writeString(Files.createTempFile(dir, "login", ""), "ann:spring");
    List<String> released = Released.sharingOn(SERVERS);
    cluster =
        Launcher.with(Unusual.FIXED_OWNERS, Unusual.NO_WARMING, Unusual.LONG_ELECTIONS)
            .up(dir, SERVERS, s3.options(options(released.toArray(new String[0]))));
    ann = cluster.as(SERVERS, "ann", "spring");
    bob = cluster.as(SERVERS, "bob", "autumn");
  }

  private static String[] options(String... more) {
    List<String> all = new ArrayList<>(List.of("--shiro", dir.resolve("shiro.ini").toString()));
    all.addAll(List.of("--set", "zeppelin.notebook.cron.enable=true"));
    all.addAll(List.of("--set", "zeppelin.cluster.notes.storage=auto"));
    all.addAll(List.of(more));
    return all.toArray(new String[0]);
  }

  @AfterClass
  public static void stop() throws IOException {
    try (RemoteStorage storage = s3;
        RealCluster servers = cluster) {
      cluster = null;
    }
  }

  @Test
  public void theChangeToOwnStorageWaitsForEachNote() throws Exception {
    String gone = ann.note(1, "gone");
    String twice = ann.note(1, "two files", "%md present");
    String second = "/zzz_" + twice + ".zpln";
    s3.write(second, s3.read(s3.fileOf(twice)).replace("present", "old"));
    KnownNote known = new KnownNote(ann, bob);

    String late = ann.note(2, "late", "%md before the change");
    Map<String, String> paths = ann.notePaths(2);

    cluster.close();
    s3.delete(s3.fileOf(gone));
    try (StorageRelay.Rule denied = s3.relay().refuse(call -> call.is(Kind.READ, late))) {
      cluster.launch(SERVERS, s3.options(options("--set", Released.OWN_STORAGE)));
      ann.awaitText("health", () -> ann.findings(1), "/gone", "/late");
      command(0, "give-up", "/gone");
      ann.await("health", () -> ann.findings(1), all -> !all.contains("/gone"));
      assertTrue(ann.findings(1).contains("/late"));
    }
    cluster.awaitOnline(SERVERS);
    Released.awaitImport(ann);
    paths.remove(gone);
    assertEquals(paths, ann.notePaths(3));
    assertTrue(ann.get(3, "/notebook/" + late).toString().contains("before the change"));
    assertTrue(ann.get(3, "/notebook/" + twice).toString().contains("%md present"));
    known.assertKept();

    // The notes are on the disks, and S3 has their copy.
    try (StorageRelay.Rule outage = s3.relay().refuse(call -> true)) {
      ann.paragraph(2, late, "%md without S3");
    }
    ann.awaitText("the copy", () -> s3.read("/late_" + late + ".zpln"), "%md without S3");

    // A new cluster would take this newer file, so no stop could call the copy complete.
    s3.delete(second);
    leavesOutAServerWithAnotherFolder(late);
  }

  private static void leavesOutAServerWithAnotherFolder(String id) throws Exception {
    cluster.script("stop", "3");
    assertTrue(cluster.log(3).contains("Copy in the storage is left to another server"));
    Path site = dir.resolve("n3/conf/zeppelin-site.xml");
    Files.writeString(site, Files.readString(site).replace(">user<", ">other<"));
    int before = cluster.log(3).length();
    cluster.script("start", "3");
    cluster.awaitOnline(SERVERS);
    ann.awaitHealth(1, "name another bucket or folder");

    cluster.script("stop", "1");
    ann.await("an edit", () -> ann.paragraph(3, id, "%md last"), any -> true);
    cluster.script("stop", "2");
    assertTrue(cluster.log(2).contains("Copy in the storage is complete"));
    assertTrue(s3.read(s3.fileOf(id)).contains("%md last"));
    assertFalse(cluster.log(3).substring(before).contains("This server writes the copy"));
  }

  private static String command(int status, String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--url", cluster.url(1), "--login", login.toString()));
    return CommandLine.at(dir, 1, status, all.toArray(new String[0]));
  }
}
