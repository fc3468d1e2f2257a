// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests that interpreter settings and repositories can be changed on any of three servers. */
public class SettingsCases {

  private static final int SERVERS = 3;
  private static final String SHOW = "%made property colour";

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  private void make(int server, String name) throws Exception {
    JsonObject body = new JsonObject();
    body.addProperty("name", name);
    body.addProperty("group", "sample");
    body.add("properties", new JsonObject());
    body.add("dependencies", new JsonArray());
    JsonObject option = new JsonObject();
    option.addProperty("remote", true);
    option.addProperty("perNote", "shared");
    option.addProperty("perUser", "shared");
    body.add("option", option);
    String made =
        cluster
            .post(server, "/interpreter/setting", body)
            .getAsJsonObject()
            .get("id")
            .getAsString();
    assertEquals(name, made);
    for (int each = 1; each <= SERVERS; each++) {
      await(each, name, setting -> setting != null);
    }
  }

  private static String propertyOf(JsonObject setting, String name) {
    JsonElement property = setting.getAsJsonObject("properties").get(name);
    return property == null ? "" : property.getAsJsonObject().get("value").getAsString();
  }

  /**
   * The setting from the list of the server, or null. A request for one unknown setting would get a
   * 404 without a body.
   */
  private JsonObject listed(int server, String name) throws IOException, InterruptedException {
    for (JsonElement each : cluster.get(server, "/interpreter/setting").getAsJsonArray()) {
      if (each.getAsJsonObject().get("id").getAsString().equals(name)) {
        return each.getAsJsonObject();
      }
    }
    return null;
  }

  private JsonObject await(int server, String name, Predicate<JsonObject> fits)
      throws IOException, InterruptedException {
    return cluster.await(name + " on server " + server, () -> listed(server, name), fits);
  }

  @Test
  public void settingCanBeCreatedChangedAndRemovedOnDifferentServers() throws Exception {
    make(1, "made");
    String before = cluster.run(2, "%made pid").success();
    assertEquals(before, cluster.run(3, "%made pid").success());

    assertEquals("none", cluster.run(1, SHOW).success());

    cluster.changeProperty(3, "made", "colour", "green");
    for (int server = 1; server <= SERVERS; server++) {
      await(server, "made", setting -> propertyOf(setting, "colour").equals("green"));
      assertEquals("green", cluster.run(server, SHOW).success());
    }
    String after = cluster.run(1, "%made pid").success();
    assertNotEquals(before, after);

    cluster.delete(2, "/interpreter/setting/made");
    assertTrue(
        cluster.processes(2).stream()
            .noneMatch(p -> p.get("setting").getAsString().equals("made")));
    for (int server = 1; server <= SERVERS; server++) {
      await(server, "made", setting -> setting == null);
    }
    assertEquals("ERROR", cluster.run(3, "%made pid").code);

    // The name can be used again, on every server.
    make(3, "made");
    assertNotEquals(after, cluster.run(1, "%made pid").success());
    cluster.delete(1, "/interpreter/setting/made");
  }

  @Test
  public void concurrentChangesOfDifferentSettingsAreAllApplied() throws Exception {
    List<String> names = List.of("at-once-1", "at-once-2", "at-once-3");
    for (String name : names) {
      make(1, name);
    }
    ExecutorService threads = Executors.newFixedThreadPool(SERVERS);
    try {
      List<Callable<Void>> work = new ArrayList<>();
      for (int server = 1; server <= SERVERS; server++) {
        int asked = server;
        work.add(
            () -> {
              for (int round = 1; round <= 5; round++) {
                String value = "round " + round;
                cluster.changeProperty(asked, names.get(asked - 1), "round", value);
              }
              return null;
            });
      }
      for (Future<Void> each : threads.invokeAll(work)) {
        each.get();
      }
    } finally {
      threads.shutdownNow();
    }
    for (int server = 1; server <= SERVERS; server++) {
      for (String name : names) {
        await(server, name, setting -> propertyOf(setting, "round").equals("round 5"));
      }
    }
    for (String name : names) {
      cluster.delete(2, "/interpreter/setting/" + name);
    }
  }

  private boolean hasRepository(int server, String id) throws IOException, InterruptedException {
    for (JsonElement each : cluster.get(server, "/interpreter/repository").getAsJsonArray()) {
      if (each.getAsJsonObject().get("id").getAsString().equals(id)) {
        return true;
      }
    }
    return false;
  }

  private void awaitRepository(String id, boolean there) throws Exception {
    cluster.awaitOnEach(SERVERS, id, server -> hasRepository(server, id), has -> has == there);
  }

  @Test
  public void repositoriesAreTheSameOnAllServers() throws Exception {
    Map<String, Object> repository =
        Map.of(
            "id", "ours",
            "url", "http://localhost:1/maven",
            "snapshot", true,
            "username", "ann",
            "password", "secret");
    cluster.post(1, "/interpreter/repository", repository);
    awaitRepository("ours", true);
    cluster.delete(3, "/interpreter/repository/ours");
    awaitRepository("ours", false);
    // Every server has this repository by default.
    cluster.delete(2, "/interpreter/repository/central");
    awaitRepository("central", false);
    cluster.post(
        3,
        "/interpreter/repository",
        Map.of("id", "central", "url", "https://repo1.maven.org/maven2/", "snapshot", false));
    awaitRepository("central", true);
  }

  @Test
  public void missingDependencyIsShownOnEveryServer() throws Exception {
    make(1, "lacks");
    cluster.changeSetting(
        2,
        "lacks",
        setting -> {
          JsonObject dependency = new JsonObject();
          dependency.addProperty("groupArtifactVersion", "/no/such/file.jar");
          setting.getAsJsonArray("dependencies").add(dependency);
        });
    for (int server = 1; server <= SERVERS; server++) {
      JsonObject setting =
          await(server, "lacks", s -> s.get("status").getAsString().equals("ERROR"));
      String reason = setting.get("errorReason").getAsString();
      assertTrue(reason, reason.contains("no/such/file.jar"));
    }
    assertEquals("still here", cluster.run(1, "%sample echo still here").success());
    cluster.delete(3, "/interpreter/setting/lacks");
    await(1, "lacks", setting -> setting == null);
  }
}
