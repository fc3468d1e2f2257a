// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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

  /** The number of the page's last message. */
  private int number = 1;

  private interface Action {
    void run() throws Exception;
  }

  @BeforeClass
  public static void up() throws Exception {
    cluster =
        RealCluster.up(
            FOLDER.newFolder("cluster").toPath(),
            1,
            "--set",
            "zeppelin.metric.enable.prometheus=true");
    cluster.awaitOnline(1);
    cluster.run(1, "%sample echo starts the process").success();
    cluster.run(1, "%md starts the process").success();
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

  private static long commits() throws IOException {
    try (InputStream in = URI.create(cluster.url(1) + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("zeppelin_cluster_commit_seconds_count"))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .findFirst()
          .orElseThrow();
    }
  }

  /** The median, because work in the background also commits, such as the fold of a patch. */
  private static long commitsOf(Action action) throws Exception {
    long[] counts = new long[15];
    for (int i = 0; i < counts.length; i++) {
      long before = commits();
      action.run();
      counts[i] = commits() - before;
    }
    Arrays.sort(counts);
    return counts[counts.length / 2];
  }

  private static JsonObject json(Map<String, Object> data) {
    return new Gson().toJsonTree(data).getAsJsonObject();
  }

  private void awaitReceipt(Browser page, String outcome) throws Exception {
    cluster.await(
        "receipt " + outcome + " " + number,
        () -> page.heard("CLUSTER_RECEIPT"),
        all ->
            all.stream()
                .anyMatch(
                    each ->
                        each.get("number").getAsInt() == number
                            && each.get("outcome").getAsString().equals(outcome)));
  }

  /** Sends a new text as the script of a page does, and waits until it is saved. */
  private void change(Browser page, String op, String id, String start) throws Exception {
    number++;
    page.say(
        op,
        json(Map.of("id", id, "paragraph", start + number, "config", Map.of(), "params", Map.of())),
        "change page 1 " + number);
    awaitReceipt(page, "saved");
  }

  private static long commitsOfRun(Browser page, String id, Action start) throws Exception {
    return commitsOf(
        () -> {
          int seen = page.statuses(id).size();
          start.run();
          cluster.await(
              "the result", () -> page.statuses(id), all -> all.lastIndexOf("FINISHED") >= seen);
        });
  }

  @Test
  public void aPageWaitsForOneCommitUnlessItCouldRepeatCode() throws Exception {
    String note = cluster.note(1, "commits", "%md first", "%md last");
    String id = cluster.paragraphIds(1, note).get(0);
    try (Browser page = Browser.connect(cluster, 1)) {
      page.say("GET_NOTE", json(Map.of("id", note)), "open page 1 1");
      awaitReceipt(page, "done");
      assertEquals(1, commitsOf(() -> change(page, "COMMIT_PARAGRAPH", id, "%md ")));
      assertEquals(1, commitsOfRun(page, id, () -> page.run(id, "%md no receipt")));
      assertEquals(1, commitsOfRun(page, id, () -> change(page, "RUN_PARAGRAPH", id, "%md ")));
      long ofCode =
          commitsOfRun(page, id, () -> change(page, "RUN_PARAGRAPH", id, "%sample echo "));
      assertTrue("the receipt of code has no commit of its own", ofCode >= 2);
    }
  }

  @Test
  public void aRestCallWaitsForOneCommitOfMarkdown() throws Exception {
    String note = cluster.note(1, "rest", "%md text");
    String path = "/notebook/run/" + note + "/" + cluster.paragraphIds(1, note).get(0);
    assertEquals(1, commitsOf(() -> cluster.post(1, path, null)));
  }
}
