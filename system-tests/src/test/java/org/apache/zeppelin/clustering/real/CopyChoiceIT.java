// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Which clusters get a copy in their remote storage. */
@SuppressWarnings("try") // A rule of the relay applies while it is open.
public class CopyChoiceIT {

  private static final String OLD = "2EXISTING";
  private static final String FILE = "/Old_" + OLD + ".zpln";

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RemoteStorage hdfs;

  @BeforeClass
  public static void start() throws Exception {
    hdfs = RemoteStorage.hdfs(FOLDER.newFolder().toPath());
  }

  @AfterClass
  public static void stop() throws IOException {
    if (hdfs != null) {
      hdfs.close();
    }
  }

  @Before
  public void hasOneNote() throws Exception {
    for (String file : hdfs.files()) {
      hdfs.delete(file);
    }
    hdfs.write(FILE, CopyServers.file(OLD, "%md old"));
  }

  private static RealCluster up(int servers, String... options) throws Exception {
    return Launcher.with(Unusual.NO_WARMING)
        .up(FOLDER.newFolder().toPath(), servers, hdfs.options(options));
  }

  @Test
  public void nextClusterContinuesTheCopyAtOnceWithItsPermissions() throws Exception {
    String id;
    Path shiro = FOLDER.newFolder().toPath().resolve("shiro.ini");
    Logins.writeWithStore(shiro);
    String all = "{'owners':[],'readers':[],'writers':[],'runners':[]}";
    hdfs.write(
        "/conf/notebook-authorization.json",
        ("{'authInfo':{'" + OLD + "':" + all + "}}").replace('\'', '"'));
    String[] site = {
      "--shiro",
      shiro.toString(),
      "--set",
      "zeppelin.config.storage.class=org.apache.zeppelin.storage.FileSystemConfigStorage",
      "--set",
      "zeppelin.config.fs.dir=hdfs://" + hdfs.relay().address() + "/zeppelin/notebook/conf",
      "--set",
      "zeppelin.cluster.notes.owner.lease.ms=1h"
    };
    try (RealCluster first = up(1, site)) {
      RealCluster evening = first.as(1, "ann", "spring");
      evening.awaitHealth(1, "storage is up to date");
      hdfs.write(FILE, CopyServers.file(OLD, "%md of a script"));
      assertTrue(evening.get(1, "/notebook/" + OLD + "?reload=true").toString().contains("script"));
      hdfs.write("/New_2OUTSIDE1.zpln", CopyServers.file("2OUTSIDE1", "%md new"));
      evening.get(1, "/notebook-repositories/reload");
      id = evening.note(1, "of today", "%md evening");
      evening.put(1, "/notebook/" + OLD + "/rename", Map.of("name", "/Renamed"));
      evening.permit(1, id, List.of("ann"));
      // Meanwhile, the leader folds the patches of the released notes.
      try (StorageRelay.Rule slow = hdfs.relay().delay(call -> call.kind == Kind.LIST, 1_000)) {
        evening.script("stop", "1");
      }
      assertTrue(evening.log(1).contains("Copy in the storage is complete"));
    }
    try (RealCluster next = up(1, site)) {
      RealCluster morning = next.as(1, "ann", "spring");
      assertEquals(Set.of(OLD, "2OUTSIDE1"), next.as(1, "bob", "autumn").notePaths(1).keySet());
      assertEquals(
          Map.of(id, "/of today", OLD, "/Renamed", "2OUTSIDE1", "/New"), morning.notePaths(1));
      morning.paragraph(1, id, "%md morning");
      morning.await(
          "the copy",
          20,
          200,
          () -> hdfs.read(hdfs.fileOf(id)),
          text -> text.contains("%md morning"));
      assertTrue(hdfs.read(hdfs.fileOf(id)).contains("%md evening"));
      assertEquals(3, morning.notePaths(1).size());
    }
  }

  @Test
  public void ownStorageOfRelease030GetsNoCopy() throws Exception {
    String own = "zeppelin.cluster.notes.storage=own";
    try (StorageRelay.Rule changes =
            hdfs.relay().watch(call -> call.kind == Kind.WRITE || call.kind == Kind.DELETE);
        RealCluster cluster = up(1, "--set", own, "--module", "1:" + Released.jar("a36a02f4"))) {
      cluster.paragraph(1, OLD, "%md before");
      cluster.close();
      cluster.up(1, hdfs.options("--set", own));
      cluster.paragraph(1, OLD, "%md after");
      hdfs.write("/New_2OUTSIDE1.zpln", CopyServers.file("2OUTSIDE1", "%md new"));
      cluster.get(1, "/notebook-repositories/reload");
      assertEquals(Set.of(OLD), cluster.notePaths(1).keySet());
      assertFalse(cluster.findings(1).contains("zeppelin.notebook.storage"));
      // A stop would complete a copy.
      cluster.script("stop", "1");
      assertEquals(List.of(), changes.calls());
    }
  }

  @Test
  public void sharedStorageBecomesTheCopy() throws Exception {
    try (RealCluster cluster = up(2, Released.sharingOn(2).toArray(new String[0]))) {
      String id = cluster.note(2, "shared", "%md at once");
      assertTrue(hdfs.read(hdfs.fileOf(id)).contains("%md at once"));
      assertTrue(cluster.get(1, "/notebook/" + id).toString().contains("%md at once"));
      assertEquals(Set.of(FILE, hdfs.fileOf(id)), hdfs.files());

      // The servers crash between the delete and the rename of a save.
      cluster.close();
      String file = hdfs.fileOf(id);
      hdfs.write(file + ".tmp", hdfs.read(file));
      hdfs.delete(file);
      cluster.up(2, hdfs.options("--set", "zeppelin.cluster.notes.storage=own"));
      Released.awaitImport(cluster);
      assertEquals(Map.of(OLD, "/Old", id, "/shared"), cluster.notePaths(2));
      try (StorageRelay.Rule outage = hdfs.relay().refuse(call -> true)) {
        cluster.paragraph(2, id, "%md without HDFS");
      }
      cluster.awaitText("the copy", () -> hdfs.read(file), "%md at once", "%md without HDFS");
    }
  }

  @Test
  public void smallDiskRefusesTheStart() throws Exception {
    Path dir = FOLDER.newFolder().toPath();
    String reserve = "zeppelin.cluster.notes.free.min.bytes=" + dir.toFile().getTotalSpace();
    try (RealCluster cluster = Launcher.USUAL.plan(dir, 1, Map.of())) {
      assertThrows(IOException.class, () -> cluster.launch(1, hdfs.options("--set", reserve)));
      String log = cluster.log(1);
      assertTrue(log, log.contains("do not fit"));
      assertEquals(Set.of(FILE), hdfs.files());
    }
  }
}
