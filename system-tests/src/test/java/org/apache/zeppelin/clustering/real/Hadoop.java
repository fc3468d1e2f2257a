// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;

/**
 * The machine of {@code dev/cluster.sh up --hadoop}: its disk, and the REST API of its YARN.
 *
 * <p>All services share one JVM and one node, and containers run as one user. Failover of the
 * ResourceManager, SPNEGO and the renewal of tokens are not tested. YARN's pages are at port 8088
 * of {@code 198.18.S.100}, and its logs in {@code DIR/hadoop/logs}. Kerberos needs Debian's {@code
 * krb5-user}, {@code krb5-kdc} and {@code krb5-admin-server}.
 */
final class Hadoop {

  private static final int MACHINE = 100;
  private static final long SECONDS = 30;
  private static final Pattern ID = Pattern.compile("application_\\d+_\\d+");

  private final Caller caller = Caller.http1();
  private final RealCluster cluster;
  private final Path disk;
  private final Set<String> sleepers = new HashSet<>();

  /**
   * @param dir as in {@code dev/cluster.sh --dir}
   */
  Hadoop(RealCluster cluster, Path dir) {
    this.cluster = cluster;
    this.disk = dir.resolve("hadoop");
  }

  /** Has the blocks of HDFS in {@code data}, the NodeManager's cache in {@code local}, and /tmp. */
  Path disk() {
    return disk;
  }

  /** All applications that {@link #submitSleeper} has not submitted, the oldest first. */
  List<Application> launched() throws IOException, InterruptedException {
    return all().stream().filter(it -> !sleepers.contains(it.id)).collect(Collectors.toList());
  }

  /**
   * Waits until a list of processes names all live {@link #launched} applications, and no other.
   */
  void awaitOnlyApplicationsIn(ZeppelinClient.Question<?> processes)
      throws IOException, InterruptedException {
    cluster.await(
        "the same applications in YARN and in the list of processes",
        SECONDS,
        ZeppelinClient.LAST_POLL_MILLIS,
        () ->
            List.of(
                launched().stream()
                    .filter(Application::isLive)
                    .map(application -> application.id)
                    .collect(Collectors.toSet()),
                ID.matcher(processes.ask().toString())
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.toSet())),
        both -> both.get(0).equals(both.get(1)));
  }

  /** A listing of all files in the homes of HDFS. */
  String filesInHomes() throws IOException, InterruptedException {
    return cluster.script("run", "hadoop", "HADOOP_USER_NAME=hadoop hadoop fs -ls -R /user");
  }

  Application application(String id) throws IOException, InterruptedException {
    return new Application(call("GET", "/apps/" + id, null).getAsJsonObject("app"));
  }

  /**
   * Submits an application as the user of the servers, and returns its id. It only sleeps, so its
   * state stays ACCEPTED.
   */
  String submitSleeper(String name, String type, List<String> tags, int megabytes)
      throws IOException, InterruptedException {
    String id = call("POST", "/apps/new-application", null).get("application-id").getAsString();
    sleepers.add(id);
    call(
        "POST",
        "/apps",
        Map.of(
            "application-id",
            id,
            "application-name",
            name,
            "application-type",
            type,
            "application-tags",
            Map.of("tag", tags),
            "queue",
            "default",
            "max-app-attempts",
            1,
            "resource",
            Map.of("memory", megabytes, "vCores", 1),
            "am-container-spec",
            Map.of("commands", Map.of("command", "sleep infinity"))));
    return id;
  }

  void awaitContainer(String id) throws IOException, InterruptedException {
    cluster.await("a container for " + id, () -> application(id), it -> it.megabytes > 0);
  }

  /** Takes the free memory of the node. Returns the application whose end makes room again. */
  String fillQueue() throws IOException, InterruptedException {
    String id = submitSleeper("filler", "other", List.of(), metric("availableMB"));
    awaitContainer(id);
    return id;
  }

  void kill(String id) throws IOException, InterruptedException {
    call("PUT", "/apps/" + id + "/state", Map.of("state", "KILLED"));
  }

  /** Kills all applications, and waits until the node is empty. */
  void killAll() throws IOException, InterruptedException {
    cluster.await(
        "an empty node",
        () -> {
          List<Application> live =
              all().stream().filter(Application::isLive).collect(Collectors.toList());
          for (Application each : live) {
            kill(each.id);
          }
          return live.size() + metric("allocatedMB");
        },
        left -> left == 0);
  }

  /** The new ResourceManager has no applications, and lets the node end their containers. */
  void restartResourceManager() throws IOException, InterruptedException {
    Path request = Files.createFile(disk.resolve("restart-yarn"));
    cluster.await("the restart of YARN", () -> Files.exists(request), exists -> !exists);
    cluster.await("the return of the node", () -> metric("availableMB"), free -> free > 0);
  }

  private int metric(String name) throws IOException, InterruptedException {
    return call("GET", "/metrics", null).getAsJsonObject("clusterMetrics").get(name).getAsInt();
  }

  private List<Application> all() throws IOException, InterruptedException {
    List<Application> all = new ArrayList<>();
    JsonElement apps = call("GET", "/apps", null).get("apps");
    if (apps.isJsonObject() && apps.getAsJsonObject().has("app")) {
      ZeppelinClient.objects(apps.getAsJsonObject().get("app"))
          .forEach(each -> all.add(new Application(each)));
    }
    all.sort((one, other) -> one.id.compareTo(other.id));
    return all;
  }

  private JsonObject call(String method, String path, Object body)
      throws IOException, InterruptedException {
    // The servers' user submits, and YARN's administrator does everything else.
    String query = "?user.name=" + (method.equals("POST") ? "zeppelin" : "hadoop");
    String url = "http://" + cluster.host(MACHINE) + ":8088/ws/v1/cluster" + path + query;
    HttpResponse<String> answer = caller.sendJson(method, url, body, SECONDS);
    if (answer.statusCode() / 100 != 2) {
      throw new IOException(answer + ": " + answer.body());
    }
    return new Gson().fromJson(answer.body(), JsonObject.class);
  }

  /** What the ResourceManager has reported about an application. */
  static final class Application {
    final String id;
    final String name;
    final String type;
    final String user;
    final String state;
    final String diagnostics;
    final List<String> tags;
    private final int megabytes;

    private Application(JsonObject json) {
      id = json.get("id").getAsString();
      name = json.get("name").getAsString();
      type = json.get("applicationType").getAsString();
      user = json.get("user").getAsString();
      state = json.get("state").getAsString();
      diagnostics = json.get("diagnostics").getAsString();
      String joined = json.get("applicationTags").getAsString();
      tags = joined.isEmpty() ? List.of() : List.of(joined.split(","));
      megabytes = json.get("allocatedMB").getAsInt();
    }

    boolean isLive() {
      return !state.matches("FINISHED|FAILED|KILLED");
    }

    @Override
    public String toString() {
      return String.join(" ", id, state, name, tags.toString(), diagnostics);
    }
  }
}
