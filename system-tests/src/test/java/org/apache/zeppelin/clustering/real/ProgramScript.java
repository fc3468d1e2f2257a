// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.client.Caller;

/** Uses the command line and one server of a release as the scripts of an operator do. */
final class ProgramScript {
  static final String PRESENT = "present";

  private static final String CRON = "0 0 3 29 2 ?";
  private static final String NOTE = "{\"paragraphs\":[{\"text\":\"%md text\"}]}";

  private final List<JsonObject> posts = new CopyOnWriteArrayList<>();
  private final String release;
  private final String jar;
  private final Path dir;
  private final Observations seen;
  private final Map<String, String> environment = new HashMap<>();
  private RealCluster ann;
  private String note;

  ProgramScript(String release, Path dir) throws Exception {
    this.release = release;
    this.jar = release.equals(PRESENT) ? System.getProperty("cluster.jar") : Released.jar(release);
    this.dir = dir;
    this.seen = new Observations(dir.toString());
    // With this variable, each command is a process, as in a script.
    environment.put("ZEPPELIN_HOME", CommandLine.zeppelinHome());
  }

  private boolean since(String first) {
    return release.equals(PRESENT)
        || Released.COMMITS.indexOf(release) >= Released.COMMITS.indexOf(first);
  }

  /** Each release gets the steps for what it has. The steps of later releases come later. */
  Observations run() throws Exception {
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          posts.add(new Gson().fromJson(body, JsonObject.class));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
    try (RealCluster cluster = start(webhook.getAddress().getPort())) {
      if (release.equals(PRESENT)) {
        cluster.awaitOnline(1);
      } else {
        Released.awaitReady(cluster, release, 1, since("59e6c84c"));
      }
      ann = cluster.as(1, "ann", "spring");
      environment.putAll(Printed.access(dir, cluster.url(1), "ann:spring"));
      lists(cluster.as(1, "bob", "autumn"));
      if (since("59e6c84c")) {
        commands();
      }
      if (since("c87ebdd7")) {
        runs();
        imports();
      }
      if (since("c40c2a2e")) {
        tokensAndRestores();
      }
      if (since("c1dc1a7f")) {
        homesUsersAndPlaces();
      }
      metrics();
      if (since("c87ebdd7")) {
        slowDisk();
        cluster.script("kill", "1");
        stoppedServer();
      }
    } finally {
      webhook.stop(0);
    }
    return seen;
  }

  private RealCluster start(int webhookPort) throws Exception {
    Path shiro = dir.resolve("shiro.ini");
    Logins.writeWithStore(shiro);
    Files.writeString(shiro, Files.readString(shiro).replace("[urls]", "[urls]\n/metrics = anon"));
    // A paragraph sees no new file beside a secret.
    Path keys = Files.createTempDirectory(dir, "keys");
    Path url =
        Files.writeString(Files.createTempFile(keys, "url", ""), "http://127.0.0.1:" + webhookPort);
    Path source = Path.of(System.getProperty("cluster.script")).resolveSibling("machine/fsync.c");
    String library = dir.resolve("fsync.so").toString();
    assertTrue(
        "needs gcc and libc6-dev",
        Shell.works("gcc", "-shared", "-fPIC", "-o", library, source.toString()));
    List<String> options =
        new ArrayList<>(List.of("--shiro", shiro.toString(), "--module", "1:" + jar));
    options.addAll(List.of("--interpreter", SlowInterpreter.install(dir)));
    options.addAll(List.of("--env", "LD_PRELOAD=" + library, "--env", "FSYNC_DIR=" + dir));
    Stream.of(
            "zeppelin.notebook.cron.enable=true",
            "zeppelin.metric.enable.prometheus=true",
            "zeppelin.cluster.notes.storage=auto",
            "zeppelin.cluster.disk.timeout.ms=4000",
            "zeppelin.cluster.runs.overdue.ms=3000",
            "zeppelin.cluster.runs.webhook.url.file=" + url)
        .forEach(setting -> options.addAll(List.of("--set", setting)));
    return Launcher.with(Unusual.NO_WARMING)
        .plan(dir.resolve("cluster"), 1, Map.of())
        .launch(1, options.toArray(new String[0]));
  }

  /** The line has DIR for the directory of this script. */
  private void command(String line) throws Exception {
    Object[] words =
        Stream.of(line.split(" ", -1)).map(word -> word.replace("DIR", dir.toString())).toArray();
    Printed printed = new Printed(jar, environment, words);
    seen.add(line + " exit", printed.status);
    seen.addOutput(line + " stdout", printed.out);
  }

  private JsonElement rest(String method, String path, Object body) throws Exception {
    return observe(
        method + " " + path, ann.call(1, method, "/" + path.replace("NOTE", note), body));
  }

  private JsonElement observe(String step, HttpResponse<String> answer) {
    JsonObject json = new Gson().fromJson(answer.body(), JsonObject.class);
    seen.add(step + " code", answer.statusCode());
    seen.addJson(step + " ", json);
    return json.get("body");
  }

  private void awaitText(String path, String... parts) throws Exception {
    ann.await(
        List.of(parts) + " in " + path,
        () -> ann.raw(1, path),
        text -> Stream.of(parts).allMatch(text::contains));
  }

  private void lists(RealCluster bob) throws Exception {
    note = ann.await("the first note", () -> ann.note(1, "good"), id -> true);
    String paragraph = ann.paragraph(1, note, "%slow require " + dir);
    observe(
        "run of a paragraph", ann.call(1, "POST", "/notebook/run/" + note + "/" + paragraph, null));
    if (release.equals(PRESENT)) {
      // These fields come with a later heartbeat. An earlier release may have them already.
      awaitText("/cluster/status", "diskFree", "cpuSamples", "lastUse", "noteIds");
      ann.awaitText(
          "the load of the process",
          () -> ann.get(1, "/cluster/status").getAsJsonObject().get("processes"),
          "cpuUsed");
    }
    for (String list : List.of("servers", "processes", "notes", "address", "nodes", "missing")) {
      rest("GET", "cluster/" + list, null);
    }
    String server = ann.server(1, 1).get("id").getAsString();
    observe("process of a node", ann.call(1, "GET", "/cluster/node/" + server + "/all", null));
    observe(
        "drain of the last server",
        ann.call(1, "POST", "/cluster/servers/" + server + "/drain", Map.of()));
    rest("POST", "cluster/leader", Map.of("server", server));
    rest("POST", "cluster/servers", Map.of());
    seen.add(
        "list of servers for a user", bob.call(1, "GET", "/cluster/servers", null).statusCode());
    observe("change by a user", bob.call(1, "POST", "/cluster/leader", Map.of("server", server)));
    command("verify DIR/missing");
  }

  private void commands() throws Exception {
    awaitText("/cluster/status", "All is well");
    ClosedFolder.at(dir.resolve("backup"));
    ClosedFolder.at(dir.resolve("export"));
    for (String line :
        List.of(
            "status",
            "processes",
            "notes",
            "servers --json",
            "drain missing",
            "backup DIR/backup")) {
      command(line);
    }
    rest("POST", "cluster/notice", Map.of("text", "Maintenance"));
    rest("GET", "cluster/status", null);
    rest("DELETE", "cluster/notice", null);
    seen.add("readiness", ann.health(1, "readiness").statusCode());
  }

  private void runs() throws Exception {
    ann.note(
        1, "bad", "%slow fail\nloading\nTraceback (most recent call last):\n  line 1\nKeyError: 1");
    command("runs /good --start --wait");
    command("runs /bad --start --wait --json");
    rest("GET", "cluster/runs/NOTE", null);
    awaitPost("/bad", "failed");
    String late = ann.note(1, "late", "%slow await " + dir.resolve("end"));
    ann.post(1, "/cluster/runs/" + late, null);
    if (since("c40c2a2e")) {
      awaitPost("/late", "overdue");
      awaitText("/cluster/runs/" + late, "overdue");
    }
    command("runs /late");
    Files.createFile(dir.resolve("end"));
    awaitText("/cluster/runs/" + late, "succeeded");
    command("runs --only failed");
    String run = "/notebook/run/" + note + "/" + ann.paragraph(1, note, "%sample echo 6516");
    ann.post(1, run, null);
    ann.put(1, "/interpreter/setting/restart/sample", Map.of());
    seen.add(
        "result after a restart has a notice",
        ann.post(1, run, null).toString().contains("afresh"));
  }

  private void awaitPost(String path, String outcome) throws Exception {
    Predicate<JsonObject> wanted =
        post ->
            post.get("path").getAsString().equals(path)
                && post.get("outcome").getAsString().equals(outcome);
    seen.addJson(
        "webhook " + path + " ",
        ann.await(
                "the post of " + path,
                () -> posts.stream().filter(wanted).findFirst(),
                Optional::isPresent)
            .orElseThrow());
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(dir.resolve(name).getParent());
    Files.writeString(dir.resolve(name), text);
  }

  private void imports() throws Exception {
    write("deploy/Plan_2A94M5J1Z.zpln", NOTE);
    command("import DIR/deploy --dry-run");
    write("deploy/README.md", "Our notes");
    write("deploy/people.json", "{\"name\":\"a\"}\n{\"name\":\"b\"}\n");
    command("import DIR/deploy");
    rest("POST", "cluster/import", Map.of("path", "/Plan", "text", NOTE));
    write("damaged/cut.zpln", "{");
    command("import DIR/damaged");
  }

  private void tokensAndRestores() throws Exception {
    command("tokens --create ci");
    command("tokens");
    String id =
        rest("GET", "cluster/tokens", null)
            .getAsJsonArray()
            .get(0)
            .getAsJsonObject()
            .get("id")
            .getAsString();
    observe("revocation", ann.call(1, "DELETE", "/cluster/tokens/" + id, null));
    rest("POST", "cluster/tokens", Map.of("name", "ci", "days", 1));
    seen.add(
        "token with a scope",
        ann.call(1, "POST", "/cluster/tokens", Map.of("name", "ci", "scope", "read")).statusCode());
    write("exports/export.json", NOTE);
    command("import DIR/exports");
    rest("POST", "cluster/restore", Map.of("directory", dir + "/backup", "only", "/good"));
    ann.post(1, "/notebook/cron/" + note, Map.of("cron", CRON, "releaseResource", false));
    ann.paragraph(1, note, "%md newer");
    command("restore DIR/backup --only /good --replace");
    seen.add("schedule after a restore", ann.raw(1, "/notebook/cron/" + note).contains(CRON));
  }

  private void homesUsersAndPlaces() throws Exception {
    for (String line :
        List.of(
            "homes --set bob=localhost",
            "homes",
            "homes --json",
            "homes --release bob",
            "rename-user ann anna --dry-run",
            "rename-user missing other",
            "take-over copy",
            "end-rehearsal")) {
      command(line);
    }
    rest("POST", "cluster/users/rename", Map.of("from", "ann", "to", "anna", "dryRun", true));
  }

  /** Records the names of the module's metrics, with their types and the names of their labels. */
  private void metrics() throws Exception {
    String page = new Caller().get(ann.url(1) + "/metrics", 60).body();
    assertEquals(page, since("59e6c84c"), page.contains("zeppelin_cluster"));
    for (String line : page.lines().toArray(String[]::new)) {
      String[] words = line.split("[ {]", -1);
      if (line.startsWith("# TYPE zeppelin_cluster")) {
        seen.add("metric " + words[2], words[3]);
      } else if (line.startsWith("zeppelin_cluster")) {
        Pattern.compile("(\\w+)=\"")
            .matcher(line)
            .results()
            .forEach(label -> seen.add("metric " + words[0] + " " + label.group(1), "label"));
      }
    }
  }

  private void slowDisk() throws Exception {
    write("fsync-millis", "2200");
    if (since("c40c2a2e")) {
      awaitText("/cluster/status", "The disk with");
    } else {
      // This release does not check its disk, so a commit must wait for it.
      ann.put(1, "/credential", Map.of("entity", "db", "username", "ann", "password", "any"));
    }
    seen.add("status with a slow disk exit", new Printed(jar, environment, "status").status);
  }

  private void stoppedServer() throws Exception {
    CommandLine.configure(
        dir.resolve("next"), "n1/notebook", List.of("zeppelin.cluster.addr=127.0.0.1:6000"));
    environment.put("ZEPPELIN_CONF_DIR", dir.resolve("next/n1/conf").toString());
    command("export DIR/cluster/n1/raft DIR/export");
    command("restore DIR/backup");
  }
}
