// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that the job manager page of each server shows the jobs of all servers. */
public class JobManagerCases {

  private static final int SERVERS = 3;

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  /**
   * Returns the status of the note's first paragraph in a list of jobs. Empty if the list does not
   * have the note.
   */
  static List<String> statuses(JsonObject list, String noteId) {
    List<String> statuses = new ArrayList<>();
    for (JsonElement each : list.getAsJsonArray("jobs")) {
      JsonObject job = each.getAsJsonObject();
      if (job.get("noteId").getAsString().equals(noteId) && job.has("paragraphs")) {
        JsonObject first = job.getAsJsonArray("paragraphs").get(0).getAsJsonObject();
        statuses.add(first.get("status").getAsString());
      }
    }
    return statuses;
  }

  private static List<String> told(Browser page, String op, String part, String noteId) {
    List<String> statuses = new ArrayList<>();
    page.heard(op).forEach(data -> statuses.addAll(statuses(data.getAsJsonObject(part), noteId)));
    return statuses;
  }

  private void awaitRest(String path, String noteId, Predicate<List<String>> fits)
      throws IOException, InterruptedException {
    cluster.awaitOnEach(
        SERVERS,
        "jobs of " + noteId,
        server -> statuses(cluster.get(server, path).getAsJsonObject(), noteId),
        fits);
  }

  @Test
  public void aRunOnOneServerIsShownOnEveryServer() throws Exception {
    String note = cluster.note(1, "runs-" + System.nanoTime());
    Path end = SHARED.dir().resolve("end-" + note);
    String paragraph = cluster.paragraph(1, note, "%sample wait " + end);
    try (Browser page = Browser.open(cluster, 3, cluster.note(3, "other-" + System.nanoTime()))) {
      page.say("LIST_NOTE_JOBS", new JsonObject());
      cluster.await(
          "the list of jobs on the page",
          () -> told(page, "LIST_NOTE_JOBS", "noteJobs", note),
          statuses -> statuses.equals(List.of("READY")));
      cluster.start(1, note, paragraph);
      cluster.await(
          "status RUNNING on the page",
          () -> told(page, "LIST_UPDATE_NOTE_JOBS", "noteRunningJobs", note),
          statuses -> statuses.contains("RUNNING"));
      awaitRest("/notebook/jobmanager/", note, List.of("RUNNING")::equals);
      try (Browser later = Browser.open(cluster, 2, cluster.note(2, "b-" + System.nanoTime()))) {
        later.say("LIST_NOTE_JOBS", new JsonObject());
        cluster.await(
            "status RUNNING on a new page",
            () -> told(later, "LIST_NOTE_JOBS", "noteJobs", note),
            statuses -> statuses.equals(List.of("RUNNING")));
      }
      Files.createFile(end);
      cluster.await(
          "status FINISHED on the page",
          () -> told(page, "LIST_UPDATE_NOTE_JOBS", "noteRunningJobs", note),
          statuses -> statuses.contains("FINISHED"));
      awaitRest("/notebook/jobmanager/1/", note, List.of("FINISHED")::equals);
    }
    for (int server = 2; server <= SERVERS; server++) {
      assertFalse(cluster.log(server).contains("Note claimed note=" + note));
    }
  }
}
