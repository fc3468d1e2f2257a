// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Paragraphs whose saves are combined, on one server. */
public class ShortParagraphsIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RealCluster cluster;

  @BeforeClass
  public static void up() throws Exception {
    cluster = RealCluster.up(FOLDER.newFolder("cluster").toPath(), 1);
    cluster.awaitOnline(1);
    cluster.run(1, "%sample echo starts the process").success();
  }

  @AfterClass
  public static void down() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  public void eachParagraphOfARunHasTheLatestCredentials() throws Exception {
    String note =
        cluster.note(
            1,
            "credentials",
            "%sample credential db",
            "%sample(injectCredentials=true) echo {db.user}",
            "%sample credential db");
    for (String name : List.of("first", "second")) {
      cluster.put(1, "/credential", Map.of("entity", "db", "username", name, "password", "secret"));
      cluster.post(1, "/notebook/job/" + note + "?blocking=true", null);
      for (String id : cluster.paragraphIds(1, note)) {
        String paragraph = cluster.paragraphOf(1, note, id).toString();
        assertTrue(paragraph, paragraph.contains("\"data\":\"" + name));
      }
    }
  }

  @Test
  public void aPageSeesALongParagraphRunAndAShortOneWhenItIsSaved() throws Exception {
    Path end = FOLDER.getRoot().toPath().resolve("end");
    String note = cluster.note(1, "page", "%sample echo long", "%sample echo short");
    List<String> ids = cluster.paragraphIds(1, note);
    try (Browser page = Browser.open(cluster, 1, note)) {
      page.run(ids.get(0), "%sample wait " + end);
      page.awaitStatus(ids.get(0), "RUNNING");
      assertEquals("PENDING", page.statuses(ids.get(0)).get(0));
      Files.writeString(end, "");
      page.awaitStatus(ids.get(0), "FINISHED");

      page.run(ids.get(1), "%sample echo kept");
      page.awaitStatus(ids.get(1), "PENDING");
      cluster.script("kill", "1");
    }
    cluster.script("start", "1");
    cluster.awaitOnline(1);
    assertEquals(
        "%sample echo kept", cluster.paragraphOf(1, note, ids.get(1)).get("text").getAsString());
  }
}
