// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests an interpreter with a library that one of three servers cannot get. Its process must not
 * start on that server.
 */
public class DependencyCases {

  private static final int SERVERS = 3;
  private static final int WITHOUT = 2;
  private static final String LIBRARY = "library.jar";
  private static final String SETTING = "sample";

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;
  private final RealCluster cluster = SHARED.cluster();

  private String status(int server) throws IOException, InterruptedException {
    return cluster.setting(server, SETTING).get("status").getAsString();
  }

  private void require(String label) throws IOException, InterruptedException {
    cluster.changeProperty(1, SETTING, "zeppelin.cluster.placement.labels", label);
  }

  @Test
  public void noProcessStartsWhereALibraryIsMissing() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      if (server != WITHOUT) {
        // Each server looks for the file in its own working directory.
        Files.writeString(SHARED.dir().resolve("n" + server).resolve(LIBRARY), "any");
      }
    }
    JsonObject library = new JsonObject();
    library.addProperty("groupArtifactVersion", LIBRARY);
    library.add("exclusions", new JsonArray());
    cluster.changeSetting(1, SETTING, body -> body.getAsJsonArray("dependencies").add(library));
    cluster.await("status ERROR", () -> status(WITHOUT), "ERROR"::equals);
    cluster.await("status READY", () -> status(1), "READY"::equals);
    cluster.await("status READY", () -> status(SERVERS), "READY"::equals);
    cluster.run(1, "%sample pid").success();
    String manager = cluster.process(1, SETTING).get("server").getAsString();
    assertNotEquals(WITHOUT, cluster.numberOf(1, manager));
    require("second");
    cluster.await("status READY", () -> status(1), "READY"::equals);
    cluster.await("status ERROR", () -> status(WITHOUT), "ERROR"::equals);
    String note = cluster.note(1, "waits");
    String paragraph = cluster.paragraph(1, note, "%sample pid");
    cluster.start(1, note, paragraph);
    // The paragraph shows the reason while it waits, and after the timeout.
    for (String status : List.of("PENDING|RUNNING", "ERROR")) {
      cluster.await(
          "the reason with status " + status,
          () -> cluster.paragraphOf(1, note, paragraph),
          shown ->
              shown.get("status").getAsString().matches(status)
                  && shown.toString().contains("could not download the dependencies of interp"));
    }
    // Only a download resets the status in Zeppelin 0.10.0, not the removal of the dependency.
    Files.writeString(SHARED.dir().resolve("n" + WITHOUT).resolve(LIBRARY), "any");
    require("");
    cluster.await("status READY", () -> status(WITHOUT), "READY"::equals);
  }

  @Test
  public void aRestartFromANoteRenewsALocalLibraryWhereTheProcessStarts() throws Exception {
    Path source = Files.writeString(FOLDER.newFile(LIBRARY).toPath(), "old");
    JsonObject library = new JsonObject();
    library.addProperty("groupArtifactVersion", source.toString());
    library.add("exclusions", new JsonArray());
    cluster.sampleSetting("renewed", Map.of("zeppelin.cluster.placement.labels", "second"));
    cluster.changeSetting(1, "renewed", body -> body.getAsJsonArray("dependencies").add(library));
    Path copy = SHARED.dir().resolve("n" + WITHOUT).resolve("dep-repo/renewed").resolve(LIBRARY);
    cluster.await("the copy", () -> Files.readString(copy), "old"::equals);
    for (int server : List.of(1, WITHOUT)) {
      cluster.awaitSetting(server, "renewed");
    }
    String note = cluster.note(1, "renewed");
    String paragraph = cluster.paragraph(1, note, "%renewed pid");
    String pid = cluster.run(1, note, paragraph).success();

    Files.writeString(source, "new");
    cluster.put(1, "/interpreter/setting/restart/renewed", Map.of("noteId", note));
    assertNotEquals(pid, cluster.run(1, note, paragraph).success());
    assertEquals("new", Files.readString(copy));
  }
}
