// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;
import org.junit.rules.ErrorCollector;
import org.junit.rules.TemporaryFolder;

/**
 * What an administrator gets from the page "Cluster" and the command line while servers are frozen
 * or down, behind both load balancers.
 */
public class OutageCases {

  @ClassRule @Rule public static final UserServers SHARED = HealthIT.SHARED;

  private static final String PAGE = "/api/cluster/console/";
  private static final String SHOWN = "Open notes";
  private static final String NO_MAJORITY = "2 of 3 servers do not answer";
  private static final String OF_THE_PAGE = "(?s).*(this page|This page|cannot show).*";
  private static final long LIMIT_SECONDS = 30;

  /** From now on, keeps each verdict of the page, and counts its requests for the status. */
  private static final String WATCH =
      "window.verdicts = new Set(); window.polls = 0;"
          + " const said = document.getElementById('said');"
          + " const keep = () => verdicts.add(said.textContent);"
          + " keep(); new MutationObserver(keep).observe(said, {childList: true});"
          + " window.real = window.real || fetch.bind(window); window.fake = null;"
          + " window.fetch = (url, options) => !url.endsWith('/status') ? real(url, options)"
          + " : (fake || real)(url, options).finally(() => polls++); return ''";

  @Rule public final TemporaryFolder files = new TemporaryFolder();
  @Rule public final ErrorCollector failures = new ErrorCollector();

  private final Map<String, Balancer> balancers = new LinkedHashMap<>();
  private final Map<String, String> tabs = new LinkedHashMap<>();
  private RealCluster cluster;
  private RealCluster ann;
  private Caller admin;
  private Chromium browser;

  private interface Step {
    void behind(String name, String url) throws Exception;
  }

  @Before
  public void openThePages() throws Exception {
    cluster = SHARED.cluster();
    ann = SHARED.as("ann", "spring");
    ann.lead(1);
    admin = Caller.http1().logIn(cluster.url(1), "ann", "spring", LIMIT_SECONDS);
    browser = Chromium.start(LocalProgram.require("chromedriver"), cluster);
    browser.logIn(cluster.url(1), "ann", "spring");
    for (int server = 1; server <= 3; server++) {
      admin.get(cluster.url(server) + "/api/cluster/status", LIMIT_SECONDS);
      browser.open(cluster.url(server) + "/api/cluster/status");
    }
    String nginx = LocalProgram.require("nginx");
    String haproxy = LocalProgram.require("haproxy");
    balancers.put("nginx", Balancer.nginx(nginx, cluster, 3, folder(), OutageCases::shorter));
    balancers.put("haproxy", Balancer.haproxy(haproxy, cluster, 3, folder(), OutageCases::shorter));
    for (String name : balancers.keySet()) {
      tabs.put(name, browser.newTab());
      browser.switchTo(tabs.get(name));
      browser.open(balancers.get(name).url() + PAGE + "#runs");
      awaitText(SHOWN);
    }
  }

  /** Only shortens the minute that an ordinary call may take. */
  private static String shorter(String configuration) {
    return configuration.replace(" 60s", " 12s").replace(" 30s", " 6s");
  }

  @After
  public void close() throws Exception {
    balancers.values().forEach(Balancer::close);
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  public void onlyCallsThatBlockByDesignWaitForAFrozenServer() throws Exception {
    String note = ann.note(1, "frozen");
    String slow = ann.note(1, "slow");
    String run = "/api/notebook/run/" + slow + "/" + ann.paragraph(1, slow, "%sample sleep 14000");
    List<String> reads =
        List.of("/", PAGE, "/api/security/ticket", "/api/cluster/status", "/api/notebook/" + note);
    Map<String, List<CompletableFuture<HttpResponse<String>>>> calls = new LinkedHashMap<>();
    behindEach((name, url) -> browser.run(WATCH));
    long pid = cluster.pid(3);
    cluster.script("pause", "3");
    try {
      balancers.forEach(
          (name, balancer) -> {
            calls.put(name + " GET", begin("GET", balancer, reads, 3));
            calls.put(
                name + " PUT",
                begin("PUT", balancer, List.of("/api/notebook/" + note + "/clear"), 12));
          });
      behindEach((name, url) -> assertEquals(Set.of("200"), outcomes(calls.get(name + " GET"))));
      // The frozen server can still execute a change, so no other one gets it.
      behindEach(
          (name, url) -> assertEquals(Set.of("200", "504"), outcomes(calls.get(name + " PUT"))));
      behindEach(
          (name, url) -> {
            awaitText("does not answer.");
            String verdicts = verdictsAfter(4);
            assertFalse(verdicts, verdicts.matches(OF_THE_PAGE));
          });
    } finally {
      cluster.script("resume", "3");
    }
    cluster.awaitOnline(3);
    assertEquals(pid, cluster.pid(3));

    String other = ann.note(1, "slow too");
    String second =
        "/api/notebook/run/" + other + "/" + ann.paragraph(1, other, "%sample sleep 14000");
    List<CompletableFuture<HttpResponse<String>>> runs =
        List.of(
            admin.begin("POST", balancers.get("nginx").url() + run, 90),
            admin.begin("POST", balancers.get("haproxy").url() + second, 90));
    check("the page", this::thePageBlamesNoServerThatWorks);
    assertEquals(Set.of("200"), outcomes(runs));
    UserServers.endSampleProcesses(ann);
  }

  /** The answers are those of a load balancer, and of a server that is cut off from the others. */
  private void thePageBlamesNoServerThatWorks() throws Exception {
    awaitText(SHOWN);
    browser.run(
        WATCH.replace("return ''", "")
            + " const cutOff = {server: 'cut:1', majority: false, notes: [], processes: [],"
            + " health: [{level: 'error', title: 'The others are down.'}]};"
            + " fake = async () => polls === 0 ? new Response(JSON.stringify({body: cutOff}))"
            + " : new Response('<h1>Bad Gateway</h1>', {status: 502}); return ''");
    awaitText("The page tries again");
    String verdicts = verdictsAfter(1);
    assertFalse(verdicts, verdicts.contains("The others are down"));
    assertFalse(verdicts, verdicts.matches(".*localhost\\S* (has not answered|cannot show).*"));
  }

  @Test
  @SpoilsServers("two servers are down")
  public void theSurvivorSaysWhatIsWrong() throws Exception {
    check(
        "no login is needed",
        () -> assertHas(onServer(0, "status", "--url=" + cluster.url(1)), "All is well"));
    check("another cluster's URL", () -> onServer(4, "status", "--url=" + cluster.url(2)));
    ann.run(1, "%sample echo hi").success();
    int manager = ann.manager(1, "sample");
    cluster.script("kill", "2");
    cluster.script("kill", "3");
    cluster.awaitReadiness(1, 500, "majority");

    behindEach(
        (name, url) -> {
          awaitText(NO_MAJORITY);
          browser.run(WATCH);
        });
    behindEach(this::theDiagnosisIsSteady);
    check("the command line", () -> zeppelinsUserNeedsNoLogin(manager));
    behindEach(this::theCommandLineNamesTheOutage);
    check("without the key", this::nobodyElseGetsTheStatus);
    behindEach(this::aBrowserWithoutALoginLearnsWhatToDo);
  }

  private void theDiagnosisIsSteady(String name, String url) throws Exception {
    admin.get(url + "/api/cluster/runs", LIMIT_SECONDS);
    HttpResponse<String> status = admin.get(url + "/api/cluster/status", LIMIT_SECONDS);
    assertHas(status.body(), NO_MAJORITY);
    String verdicts = verdictsAfter(3);
    assertFalse(verdicts, verdicts.matches(OF_THE_PAGE));
    browser.open(url + PAGE);
    awaitText(NO_MAJORITY);
    assertHas(browser.run("return document.querySelector('.health ol').innerText"), "Zeppelin");
  }

  private void zeppelinsUserNeedsNoLogin(int manager) throws Exception {
    String home = CommandLine.zeppelinHome();
    assertHas(onServer(1, "status", "--url=" + cluster.url(1), "--login", login()), NO_MAJORITY);
    assertHas(onServer(0, "events", "--local", home), "became the leader");
    assertHas(onServer(0, "logs", cluster.id(1), "--local", home), "INFO");
    assertHas(onServer(2, "logs", "localhost", "--local", home), "use one of", cluster.id(2));
    assertHas(onServer(1, "logs", cluster.id(2), "--local", home), "refuses connections");
    assertHas(
        onServer(manager == 1 ? 0 : 1, "logs", "sample-shared_process", "--local", home),
        manager == 1 ? "finished by" : "refuses connections");
  }

  private void theCommandLineNamesTheOutage(String name, String url) throws Exception {
    assertHas(onServer(1, "status", "--url=" + url), NO_MAJORITY, "  1. ");
    StringWriter elsewhere = new StringWriter();
    CommandLine.runHere(List.of("status", "--url", url, "--login", login()), elsewhere, elsewhere);
    assertHas(elsewhere.toString(), "majority", "--local");
    assertFalse(elsewhere.toString(), elsewhere.toString().contains("check the URL"));
  }

  private void nobodyElseGetsTheStatus() throws Exception {
    Path copy = folder();
    Path site = Path.of("n1/conf/zeppelin-site.xml");
    Files.createDirectories(copy.resolve(site).getParent());
    Path keys = folder();
    HealthIT.certify(keys);
    // A key of another authority.
    Files.writeString(
        copy.resolve(site),
        Files.readString(SHARED.dir().resolve(site))
            .replaceAll(">[^<>]*/(localhost(-key)?\\.pem|authority\\.pem)<", ">" + keys + "/$1<"));
    String said = CommandLine.at(copy, 1, 3, "status", "--local", CommandLine.zeppelinHome());
    assertHas(said, "certificates");
  }

  private void aBrowserWithoutALoginLearnsWhatToDo(String name, String url) throws Exception {
    browser.devTools("Network.clearBrowserCookies", Map.of());
    for (String cookie : List.of("other=1", "JSESSIONID=of-an-earlier-login")) {
      browser.open(url + "/health/liveness");
      browser.run("document.cookie = arguments[0] + '; path=/'; return ''", cookie);
      browser.open(url + PAGE);
      awaitText("zeppelin-cluster status");
      assertFalse(browser.text(), browser.text().contains(cluster.id(2)));
      browser.devTools("Network.clearBrowserCookies", Map.of());
    }
    for (String path : List.of("status", "events", "servers/" + cluster.id(1) + "/log")) {
      assertTrue(path, Caller.http1().get(url + "/api/cluster/" + path, 30).statusCode() > 300);
    }
  }

  /** Runs a command as Zeppelin's user on the machine of server 1. */
  private static String onServer(int status, String... arguments) throws Exception {
    return CommandLine.at(SHARED.dir(), 1, status, arguments);
  }

  private String login() throws Exception {
    return Files.writeString(Files.createTempFile(folder(), "login", ""), "ann:spring").toString();
  }

  private Path folder() throws Exception {
    return files.newFolder().toPath();
  }

  private List<CompletableFuture<HttpResponse<String>>> begin(
      String method, Balancer balancer, List<String> paths, int times) {
    List<CompletableFuture<HttpResponse<String>>> calls = new ArrayList<>();
    for (String path : paths) {
      for (int i = 0; i < times; i++) {
        calls.add(admin.begin(method, balancer.url() + path, LIMIT_SECONDS));
      }
    }
    return calls;
  }

  private static Set<String> outcomes(List<CompletableFuture<HttpResponse<String>>> calls) {
    Set<String> all = new TreeSet<>();
    for (CompletableFuture<HttpResponse<String>> call : calls) {
      all.add(
          call.thenApply(answer -> String.valueOf(answer.statusCode()))
              .exceptionally(Throwable::toString)
              .join());
    }
    return all;
  }

  private void awaitText(String text) throws Exception {
    cluster.await(text, LIMIT_SECONDS, 500, browser::text, all -> all.contains(text));
  }

  private String verdictsAfter(int polls) throws Exception {
    cluster.await(
        "polls", () -> Integer.parseInt(browser.run("return String(polls)")), n -> n >= polls);
    return browser.run("return [...verdicts].join(' | ')");
  }

  private void behindEach(Step step) {
    balancers.forEach(
        (name, balancer) ->
            check(
                name,
                () -> {
                  browser.switchTo(tabs.get(name));
                  step.behind(name, balancer.url());
                }));
  }

  /** An outage takes long to prepare, so the case goes on after a failure. */
  private void check(String what, ThrowingRunnable part) {
    try {
      part.run();
    } catch (Throwable e) {
      failures.addError(new AssertionError(what + ": " + e.getMessage(), e));
    }
  }
}
