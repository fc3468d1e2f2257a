// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests servers whose storage takes 300 ms to write a note. */
public class SlowStorageIT {

  private static final int SERVERS = 3;
  private static final int STUDENTS = 40;

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RealCluster cluster;

  @BeforeClass
  public static void up() throws Exception {
    Path plugins = FOLDER.newFolder("plugins").toPath();
    StoragePlugin.install(plugins, SlowFolder.class);
    cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(
                FOLDER.newFolder("cluster").toPath(),
                SERVERS,
                "--shared-storage",
                "--set",
                "zeppelin.plugins.dir=" + plugins,
                "--set",
                "zeppelin.notebook.storage=" + SlowFolder.class.getName());
  }

  @AfterClass
  public static void down() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  public void fortyUsersCanCloneANoteConcurrently() throws Exception {
    String lesson = cluster.note(1, "lesson", "%md hello");
    ExecutorService students = Executors.newFixedThreadPool(STUDENTS);
    Set<String> clones = new HashSet<>();
    try {
      List<Callable<String>> clicks = new ArrayList<>();
      for (int i = 0; i < STUDENTS; i++) {
        int server = 1 + i % SERVERS;
        JsonObject name = new JsonObject();
        name.addProperty("name", "student-" + i);
        name.addProperty("notePath", "/student-" + i);
        clicks.add(() -> cluster.post(server, "/notebook/" + lesson, name).getAsString());
      }
      for (Future<String> clone : students.invokeAll(clicks)) {
        clones.add(clone.get());
      }
    } finally {
      students.shutdownNow();
    }
    assertEquals(STUDENTS, clones.size());
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.await(
          "all clones in the list of server " + server,
          () -> cluster.get(asked, "/notebook").toString(),
          list -> clones.stream().allMatch(list::contains));
    }
  }
}
