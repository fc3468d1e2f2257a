// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.After;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Notes return to the server that has sent their jobs, and that still waits for the answers. */
public class ReturningNoteCases {
  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final RealCluster cluster = SHARED.cluster();

  @After
  public void undrain() throws Exception {
    cluster.script("undrain", "3");
  }

  @Test
  public void aCancelStillStopsTheCode() throws Exception {
    Path starts = folder.newFile().toPath();
    String code = "%sample append " + starts + " began\nsleep 600000";

    // Each note gets its own queue.
    cluster.changeOption(1, "sample", option -> option.addProperty("perNote", "scoped"));
    cluster.script("drain", "3");
    String whole = cluster.note(1, "whole", code);
    String single = cluster.note(1, "single", code);
    String step = cluster.paragraphIds(1, whole).get(0);
    String job = cluster.paragraphIds(1, single).get(0);
    cluster.post(1, "/notebook/job/" + whole, null);
    cluster.start(1, single, job);
    cluster.await("both starts", () -> Files.readAllLines(starts), all -> all.size() == 2);

    moveNotes(1, 2);
    moveNotes(2, 1);

    String runs = "/cluster/runs/" + whole;
    JsonObject run =
        cluster.get(1, runs).getAsJsonObject().getAsJsonArray("running").get(0).getAsJsonObject();
    String path = runs + "/" + run.get("id").getAsString();
    assertEquals(2, cluster.call(1, "DELETE", path, null).statusCode() / 100);
    cluster.delete(1, "/notebook/job/" + single + "/" + job);

    awaitCancel(whole, step);
    awaitCancel(single, job);
    cluster.await(
        "the outcome",
        () -> cluster.get(1, path).getAsJsonObject().get("outcome").getAsString(),
        "cancelled"::equals);
    assertEquals(List.of("began", "began"), Files.readAllLines(starts));
  }

  private void moveNotes(int from, int to) throws Exception {
    int loggedByOld = cluster.log(from).length();
    int loggedByNew = cluster.log(to).length();
    cluster.script("pause", String.valueOf(from));
    try {
      cluster.awaitText(
          "both notes on server " + to,
          () -> cluster.log(to).substring(loggedByNew),
          "Run continued",
          "Continue job");
    } finally {
      cluster.script("resume", String.valueOf(from));
    }
    cluster.awaitText(
        "a new session of server " + from,
        () -> cluster.log(from).substring(loggedByOld),
        "Session opened");
  }

  /** Only the interrupted code prints this text. */
  private void awaitCancel(String note, String id) throws Exception {
    cluster.await(
        "the cancel in note " + note,
        () -> cluster.paragraphOf(1, note, id),
        paragraph ->
            paragraph.get("status").getAsString().equals("ABORT")
                && paragraph.toString().contains("cancelled in"));
  }
}
