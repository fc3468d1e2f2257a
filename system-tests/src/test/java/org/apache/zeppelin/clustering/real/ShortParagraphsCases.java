// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** The saves of short paragraphs, on one server. */
public class ShortParagraphsCases {

  @ClassRule public static final SharedServers SHARED = OneServerIT.SHARED;

  private static RealCluster cluster;

  /** The number of the page's last message. */
  private int number;

  private int round;
  private final String name = UUID.randomUUID().toString().replace("-", "");

  private interface Action {
    void run() throws Exception;
  }

  @BeforeClass
  public static void up() throws Exception {
    cluster = SHARED.cluster();
    cluster.run(1, "%sample echo starts the process").success();
    cluster.run(1, "%md starts the process").success();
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
    Path end = SHARED.dir().resolve("end");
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

  private static long commits() throws IOException, InterruptedException {
    return cluster
        .metrics(1)
        .lines()
        .filter(line -> line.startsWith("zeppelin_cluster_commit_seconds_count"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElseThrow();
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
    transmit(page, op, id, start + number);
  }

  private void transmit(Browser page, String op, String id, String text) throws Exception {
    page.say(
        op,
        Map.of("id", id, "paragraph", text, "config", Map.of(), "params", Map.of()),
        "change " + name + " " + round + " " + ++number);
    awaitReceipt(page, "saved");
  }

  private Browser open(String note) throws Exception {
    Browser page = Browser.connect(cluster, 1);
    round = ++number;
    page.say("GET_NOTE", Map.of("id", note), "open " + name + " " + round + " " + number);
    awaitReceipt(page, "done");
    return page;
  }

  /** Returns the results of the note's first paragraph. */
  private String run(Browser page, String note, String code) throws Exception {
    String id = cluster.paragraphIds(1, note).get(0);
    int seen = page.statuses(id).size();
    transmit(page, "RUN_PARAGRAPH", id, code);
    cluster.await(
        "the end of the run",
        () -> page.statuses(id),
        all ->
            all.lastIndexOf("PENDING") >= seen
                && List.of("FINISHED", "ERROR").contains(all.get(all.size() - 1)));
    return cluster.paragraphOf(1, note, id).get("results").toString();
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
  public void anEditWaitsForOneCommitAndAJobForTwo() throws Exception {
    String note = cluster.note(1, "commits", "%md first", "%md last");
    String id = cluster.paragraphIds(1, note).get(0);
    try (Browser page = open(note)) {
      assertEquals(1, commitsOf(() -> change(page, "COMMIT_PARAGRAPH", id, "%md ")));
      assertEquals(2, commitsOfRun(page, id, () -> page.run(id, "%md no receipt")));
      assertEquals(2, commitsOfRun(page, id, () -> change(page, "RUN_PARAGRAPH", id, "%md ")));
      assertEquals(
          2, commitsOfRun(page, id, () -> change(page, "RUN_PARAGRAPH", id, "%sample echo ")));
      assertEquals(2, commitsOfRun(page, id, () -> page.run(id, "%sample echo no receipt")));
    }
  }

  @Test
  public void aJobHasTheLatestCredentials() throws Exception {
    String note = cluster.note(1, "secrets", "%md first", "%md last");
    try (Browser page = open(note)) {
      for (String user : List.of("ann", "bob", "eve")) {
        cluster.put(
            1, "/credential", Map.of("entity", "db", "username", user, "password", "secret"));
        String result = run(page, note, "%sample credential db");
        assertTrue(result, result.contains("\"data\":\"" + user));
      }
    }
  }

  @Test
  public void aRestCallWaitsForTwoCommits() throws Exception {
    String note = cluster.note(1, "rest", "%md text");
    String path = "/notebook/run/" + note + "/" + cluster.paragraphIds(1, note).get(0);
    assertEquals(2, commitsOf(() -> cluster.post(1, path, null)));
  }
}
