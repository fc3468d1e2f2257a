// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.After;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/** Tests what shows the state of servers: readiness, a real Prometheus, and a waiting start. */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class MetricsCases {

  private static final int SERVERS = 3;
  private static final int NOT_READY = 500;

  @ClassRule public static final SharedServers SHARED = SurroundingsIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final Caller HTTP = new Caller();

  private final RealCluster cluster = SHARED.cluster();

  @After
  public void startThird() throws Exception {
    SHARED.startIfDown(3);
  }

  private static String drainOfThird() {
    return "/cluster/servers/" + SurroundingsIT.id(3) + "/drain";
  }

  @Test
  public void aServerIsReadyIfItAcceptsWork() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      cluster.awaitReadiness(server, 200, "cluster");
    }
    cluster.post(1, drainOfThird(), Map.of("processes", "stay"));
    cluster.awaitReadiness(3, NOT_READY, "drained");
    assertEquals(200, cluster.health(3, "liveness").statusCode());
    cluster.awaitReadiness(1, 200, "cluster");
    cluster.delete(1, drainOfThird());
    cluster.awaitReadiness(3, 200, "cluster");

    cluster.script("pause", "2");
    cluster.script("pause", "3");
    try {
      cluster.awaitReadiness(1, NOT_READY, "majority");
      assertEquals(200, cluster.health(1, "liveness").statusCode());
    } finally {
      cluster.script("resume", "2");
      cluster.script("resume", "3");
    }
    for (int server = 1; server <= SERVERS; server++) {
      cluster.awaitReadiness(server, 200, "cluster");
    }
  }

  @Test
  public void aLimitThatDelaysAStartIsNamedOnThePageWithAProcessToStop() throws Exception {
    try (Chromium browser = Chromium.start(LocalProgram.require("chromedriver"), cluster)) {
      cluster.changeOption(SERVERS, "md", option -> option.addProperty("perNote", "isolated"));
      for (int used = 0; used < SERVERS; used++) {
        cluster.run(1, "%md first").success();
      }
      browser.open(cluster.url(1) + "/api/cluster/console/");
      String note = cluster.note(1, "late");
      String paragraph = cluster.paragraph(1, note, "%md late");
      cluster.start(1, note, paragraph);
      press(browser, "runs 1 of 1 processes (zeppelin.cluster.placement.max)", "Stop this process");
      press(browser, "Cancel", "Stop ");
      cluster.awaitStatus(1, note, paragraph, "FINISHED");
    } finally {
      cluster.put(1, "/interpreter/setting/restart/md", null);
    }
    cluster.await("the end of the processes", () -> cluster.processes(1), List::isEmpty);
  }

  private void press(Chromium browser, String shown, String button) throws Exception {
    cluster.await(shown, browser::text, all -> all.contains(shown));
    cluster.await(button, () -> browser.run(ConsoleCases.PRESS, button), "true"::equals);
  }

  @Test
  public void haproxySendsNoRequestsToADrainedServer() throws Exception {
    String program = LocalProgram.require("haproxy");
    try (Balancer balancer =
        Balancer.haproxy(program, cluster, SERVERS, FOLDER.newFolder("haproxy").toPath())) {
      awaitAnswering(balancer, SERVERS);
      cluster.post(1, drainOfThird(), Map.of("processes", "stay"));
      awaitAnswering(balancer, SERVERS - 1);
      cluster.delete(1, drainOfThird());
      awaitAnswering(balancer, SERVERS);
    }
  }

  /** Waits until a few requests through the load balancer reach this number of servers. */
  private void awaitAnswering(Balancer balancer, int servers) throws Exception {
    cluster.await(
        "answers of " + servers + " servers",
        () -> {
          Set<String> answering = new TreeSet<>();
          for (int i = 0; i < 2 * SERVERS; i++) {
            HTTP.get(balancer.url() + "/api/version", 60)
                .headers()
                .firstValue(Balancer.ANSWERED_BY)
                .ifPresent(answering::add);
          }
          return answering;
        },
        answering -> answering.size() == servers);
  }

  /** Prometheus 3 refuses an answer without this type. */
  @Test
  public void metricsNameTheirFormat() throws Exception {
    HttpResponse<String> metrics = HTTP.get(cluster.url(1) + "/metrics", 60);
    assertTrue(metrics.body().contains("zeppelin_cluster_members"));
    assertEquals(
        "text/plain;version=0.0.4;charset=utf-8",
        metrics.headers().firstValue("Content-Type").orElse("").replace(" ", ""));
  }

  @Test
  public void aPartOfAFileHasTheBytesThatItsHeadersName() throws Exception {
    Matcher style =
        Pattern.compile("href=\"(styles[^\"]*css)\"").matcher(HTTP.get(cluster.url(1), 60).body());
    assertTrue(style.find());
    String url = cluster.url(1) + "/" + style.group(1);
    Caller compressing = HTTP.withHeader("Accept-Encoding", "gzip");
    HttpResponse<String> whole = compressing.get(url, 60);
    assertEquals(List.of("gzip"), whole.headers().allValues("Content-Encoding"));

    HttpResponse<InputStream> part =
        compressing.withHeader("Range", "bytes=10-109").download(url, 60);
    try (InputStream body = part.body();
        InputStream file = HTTP.download(url, 60).body()) {
      assertEquals(206, part.statusCode());
      assertEquals(List.of(), part.headers().allValues("Content-Encoding"));
      assertArrayEquals(Arrays.copyOfRange(file.readAllBytes(), 10, 110), body.readAllBytes());
    }
  }

  @Test
  public void alertsPassTheirOwnTests() throws Exception {
    Process check =
        new ProcessBuilder(LocalProgram.require("promtool"), "test", "rules", "alerts-test.yml")
            .directory(Balancer.conf("monitoring").toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(output, 0, check.waitFor());
  }

  @Test
  public void prometheusReportsALostServer() throws Exception {
    String program = LocalProgram.require("prometheus");
    for (JsonObject former : ZeppelinClient.objects(cluster.get(1, "/notebook"))) {
      cluster.delete(1, "/notebook/" + former.get("id").getAsString());
    }
    String note = cluster.note(1, "metrics", "%sample echo hi");
    String paragraph = cluster.paragraphIds(1, note).get(0);
    for (int server = 1; server <= SERVERS; server++) {
      cluster.run(server, note, paragraph).success();
    }
    UserServers.endSampleProcesses(cluster);
    try (Prometheus prometheus =
        Prometheus.start(program, cluster, SERVERS, FOLDER.newFolder("prometheus").toPath())) {
      for (String query : dashboard()) {
        JsonArray found =
            cluster.await(
                "an answer to " + query, () -> prometheus.query(query), any -> any.size() > 0);
        assertTrue(query, found.size() <= 2 * SERVERS);
      }
      awaitSum(prometheus, "zeppelin_cluster_leader", "== 1");
      awaitSum(prometheus, "zeppelin_cluster_owned_notes", "== 1");
      awaitSum(prometheus, "zeppelin_cluster_process_start_seconds_count", ">= 1");
      awaitSum(prometheus, "zeppelin_cluster_forwarded_call_seconds_count", ">= 2");

      String lost = "ZeppelinServerDown " + cluster.url(3).replace("http://localhost", "127.0.0.1");
      awaitNone(prometheus, lost, "ZeppelinNoFailureTolerated");
      cluster.script("kill", "3");
      cluster.await(
          "the alerts about server 3",
          prometheus::alerts,
          alerts -> alerts.containsAll(List.of(lost, "ZeppelinNoFailureTolerated")));
    }
  }

  private void awaitNone(Prometheus prometheus, String... names) throws Exception {
    cluster.await(
        "no alert",
        prometheus::alerts,
        alerts -> List.of(names).stream().noneMatch(alerts::contains));
  }

  /** Waits, because Prometheus drops the values of a server that answers one request late. */
  private void awaitSum(Prometheus prometheus, String metric, String condition) throws Exception {
    String query = "sum(%1$s) %2$s and count(%1$s) == %3$d";
    cluster.await(
        "sum of " + metric + " " + condition,
        () -> prometheus.query(String.format(query, metric, condition, SERVERS)),
        found -> found.size() == 1);
  }

  /** All queries of conf/monitoring/dashboard.json. */
  private static Set<String> dashboard() throws IOException {
    Set<String> queries = new TreeSet<>();
    String text = Files.readString(Balancer.conf("monitoring/dashboard.json"));
    for (JsonElement panel : new Gson().fromJson(text, JsonObject.class).getAsJsonArray("panels")) {
      for (JsonElement target : panel.getAsJsonObject().getAsJsonArray("targets")) {
        String query = target.getAsJsonObject().get("expr").getAsString();
        queries.add(query.replace("$job", "zeppelin").replace("$__rate_interval", "1m"));
      }
    }
    assertTrue(queries.toString(), queries.size() > 10);
    return queries;
  }
}
