// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests state that plain Zeppelin keeps on one server: Helium packages and the folder of notes. */
public class SharedStateCases {

  private static final int SERVERS = 3;

  @ClassRule public static final StateServers SHARED = StateServers.THREE;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final RealCluster cluster = SHARED.cluster();

  private List<String> enabled(int server) throws IOException, InterruptedException {
    List<String> names = new ArrayList<>();
    for (JsonElement each : cluster.get(server, "/helium/enabledPackage").getAsJsonArray()) {
      names.add(each.getAsJsonObject().getAsJsonObject("pkg").get("name").getAsString());
    }
    return names.stream().sorted().collect(Collectors.toList());
  }

  private void awaitEnabled(String... names) throws Exception {
    cluster.awaitOnEach(SERVERS, "packages", server -> enabled(server), List.of(names)::equals);
  }

  private void helium(int server, String path, String body) throws Exception {
    HttpResponse<String> answer = cluster.callText(server, "POST", "/helium/" + path, body);
    assertEquals(answer.body(), 200, answer.statusCode());
  }

  @Test
  public void heliumPackagesAreTheSameOnAllServers() throws Exception {
    awaitEnabled();
    helium(1, "enable/clock", "test:clock:1");
    awaitEnabled("clock");
    helium(2, "enable/weather", "test:weather:1");
    awaitEnabled("clock", "weather");
    helium(3, "config/clock/test:clock:1", "{\"zone\":\"UTC\"}");
    helium(3, "disable/weather", "");
    awaitEnabled("clock");
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.awaitText(
          "Helium configuration on server " + server,
          () -> cluster.raw(asked, "/helium/config"),
          "\"zone\":\"UTC\"");
    }
  }

  @Test
  public void changeOfTheNotebookFolderIsRefused() throws Exception {
    JsonObject repository =
        cluster.get(1, "/notebook-repositories").getAsJsonArray().get(0).getAsJsonObject();
    JsonObject settings = new JsonObject();
    settings.addProperty("Notebook Path", folder.newFolder().toString());
    JsonObject change = new JsonObject();
    change.add("name", repository.get("className"));
    change.add("settings", settings);
    for (int server = 1; server <= SERVERS; server++) {
      HttpResponse<String> answer = cluster.call(server, "PUT", "/notebook-repositories", change);
      assertEquals(answer.body(), 409, answer.statusCode());
      assertTrue(answer.body(), answer.body().contains("zeppelin.notebook.dir"));
      assertEquals(
          repository,
          cluster.get(server, "/notebook-repositories").getAsJsonArray().get(0).getAsJsonObject());
    }
  }
}
