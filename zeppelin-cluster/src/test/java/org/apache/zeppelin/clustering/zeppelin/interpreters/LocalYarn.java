// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.ForJava11;
import org.junit.rules.TemporaryFolder;

/**
 * A real ResourceManager without nodes, so applications wait for ever. It has ACLs, and lists only
 * the applications that the caller may see. The user of this JVM may impersonate only "ann".
 */
@ForJava11
final class LocalYarn extends TemporaryFolder {

  static final String ADDRESS = "yarn.resourcemanager.address";

  private static final String USER = System.getProperty("user.name");
  private static final long START_SECONDS = 90;

  private final Map<String, String> settings = new HashMap<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private Process process;

  @Override
  protected void before() throws Throwable {
    super.before();
    for (String port : List.of("", "webapp.", "admin.", "scheduler.", "resource-tracker.")) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        settings.put(
            "yarn.resourcemanager." + port + "address", "localhost:" + free.getLocalPort());
      }
    }
    settings.putAll(
        Map.of(
            "yarn.acl.enable", "true",
            "yarn.admin.acl", "administrator",
            "yarn.webapp.filter-entity-list-by-user", "true",
            "yarn.scheduler.capacity.root.queues", "default",
            "yarn.scheduler.capacity.root.default.capacity", "100",
            "yarn.scheduler.capacity.root.acl_administer_queue", "administrator"));
    settings.put("hadoop.tmp.dir", newFolder().toString());
    settings.put("hadoop.proxyuser." + USER + ".hosts", "*");
    settings.put("hadoop.proxyuser." + USER + ".users", "ann");
    Path log = newFile().toPath();
    ProcessBuilder command =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-Dlog4j.configuration=" + Path.of("../dev/hadoop/log4j.properties").toUri(),
                "-cp",
                conf(Map.of()) + ":" + Libraries.hadoop() + "/*",
                "org.apache.hadoop.yarn.server.resourcemanager.ResourceManager")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // The user of the ResourceManager has all rights.
    command.environment().put("HADOOP_USER_NAME", "administrator");
    process = command.start();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (!hasStarted()) {
      if (process.waitFor(200, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
        process.destroyForcibly();
        throw new AssertionError("No ResourceManager: " + Files.readString(log));
      }
    }
  }

  private boolean hasStarted() throws InterruptedException {
    try {
      return send(USER, "/info", HttpRequest.newBuilder()).body().contains("\"STARTED\"");
    } catch (IOException notYet) {
      return false;
    }
  }

  @Override
  protected void after() {
    process.destroyForcibly().onExit().join();
    super.after();
  }

  /** Returns a new folder with Hadoop's files of settings. */
  Path conf(Map<String, String> changes) throws IOException {
    Map<String, String> all = new HashMap<>(settings);
    all.putAll(changes);
    StringBuilder xml = new StringBuilder("<configuration>");
    all.forEach(
        (name, value) ->
            xml.append(
                String.format(
                    "<property><name>%s</name><value>%s</value></property>", name, value)));
    Path folder = newFolder().toPath();
    for (String file : List.of("core-site.xml", "yarn-site.xml", "capacity-scheduler.xml")) {
      Files.writeString(folder.resolve(file), xml + "</configuration>");
    }
    return folder;
  }

  /** Returns the id of the application. */
  String submit(String user, String tag) throws IOException, InterruptedException {
    String id =
        new Gson()
            .fromJson(post(user, "/apps/new-application", Map.of()), JsonObject.class)
            .get("application-id")
            .getAsString();
    post(
        user,
        "/apps",
        Map.of(
            "application-id", id,
            "application-tags", Map.of("tag", List.of(tag)),
            "queue", "default",
            "resource", Map.of("memory", 1024, "vCores", 1),
            "am-container-spec", Map.of("commands", Map.of("command", "true"))));
    return id;
  }

  void assertKilled(String id) throws IOException, InterruptedException {
    String state = send("administrator", "/apps/" + id + "/state", HttpRequest.newBuilder()).body();
    assertTrue(state, state.contains("KILLED"));
  }

  private String post(String user, String path, Object body)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        send(
            user,
            path,
            HttpRequest.newBuilder()
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body))));
    assertEquals(answer.body(), 2, answer.statusCode() / 100);
    return answer.body();
  }

  private HttpResponse<String> send(String user, String path, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    String web = settings.get("yarn.resourcemanager.webapp.address");
    URI uri = URI.create("http://" + web + "/ws/v1/cluster" + path + "?user.name=" + user);
    return http.send(
        request.uri(uri).version(HttpClient.Version.HTTP_1_1).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
