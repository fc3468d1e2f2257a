// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.figures.Report;

/** Measures what Chromium loads and computes for the new web interface. */
public final class PagesBench extends Bench {
  private static final int PARAGRAPHS = 60;
  private static final String RENAME = "processor time of the browser for a rename";

  /** A browser that uses less processor time in a second has drawn its page. */
  private static final long QUIET_MILLIS = 150;

  /** The interface logs each message, and chromedriver would keep them all. */
  private static final String PREPARATION =
      "performance.setResourceTimingBufferSize(10000); console.log = () => {};";

  private static final String BYTES =
      "return performance.getEntries().reduce((sum, each) => sum + (each.transferSize ?? 0), 0)";

  /** The figures of a browser with an empty cache. */
  private static final class Visit {
    private double megabytes;
    private long openingMillis;
    private final List<Long> renameMillis = new ArrayList<>();
  }

  public PagesBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  public void run() throws Exception {
    Visit plain;
    try (RealCluster one = BenchServers.up(dir.resolve("plain"), 1, "", List.of("--fresh"))) {
      plain = visit(BenchServers.administrator(one, 1), one.url(1));
    }
    Path home = dir.resolve("cluster");
    try (RealCluster cluster = BenchServers.up(home, SERVERS, "", List.of("--fresh"));
        Balancer nginx =
            Balancer.nginx(
                program("nginx"),
                cluster,
                SERVERS,
                Files.createDirectories(home.resolve("nginx")));
        Balancer haproxy =
            Balancer.haproxy(
                program("haproxy"),
                cluster,
                SERVERS,
                Files.createDirectories(home.resolve("haproxy")))) {
      RealCluster user = BenchServers.administrator(cluster, SERVERS);
      compare("nginx", visit(user, nginx.url()), plain);
      compare("HAProxy", visit(user, haproxy.url()), plain);
    }
    report.atMostTimes(RENAME, 0.2);
  }

  private static String program(String name) {
    return LocalProgram.find(name)
        .orElseThrow(() -> new IllegalStateException("The benchmark needs the program " + name));
  }

  private void compare(String balancer, Visit cluster, Visit plain) {
    String loaded = "first visit through " + balancer;
    report.add(loaded, "MB", cluster.megabytes, PLAIN, plain.megabytes);
    report.atMostTimes(loaded, 0.27);
    report.add(
        "processor time of the browser for that visit",
        "ms",
        cluster.openingMillis,
        PLAIN,
        plain.openingMillis);
    for (int i = 0; i < rounds; i++) {
      report.add(RENAME, "ms", cluster.renameMillis.get(i), PLAIN, plain.renameMillis.get(i));
    }
  }

  private Visit visit(RealCluster user, String url) throws Exception {
    String note = importNote(user);
    Visit visit = new Visit();
    try (Chromium browser = Chromium.start(program("chromedriver"), user)) {
      browser.devTools("Page.addScriptToEvaluateOnNewDocument", Map.of("source", PREPARATION));
      browser.logIn(url, "ann", "spring");
      long before = cpuMillis(browser);
      browser.open(url + "/#/notebook/" + note);
      visit.openingMillis = cpuMillisWhenDrawn(user, browser, "visited") - before;
      visit.megabytes = Double.parseDouble(browser.run(BYTES)) / 1e6;
      for (int i = 0; i < rounds; i++) {
        String name = note + "-" + i;
        before = cpuMillis(browser);
        user.put(1, "/notebook/" + note + "/rename", Map.of("name", name));
        visit.renameMillis.add(cpuMillisWhenDrawn(user, browser, name) - before);
      }
    }
    return visit;
  }

  /**
   * Each paragraph has six lines of code. Every third result is a table, and the others are text.
   */
  private static String importNote(RealCluster user) throws Exception {
    List<Object> paragraphs = new ArrayList<>();
    for (int i = 0; i < PARAGRAPHS; i++) {
      Object message =
          Map.of(
              "type",
              i % 3 == 0 ? "TABLE" : "TEXT",
              "data",
              "name\tamount\n" + "item\t1\n".repeat(10));
      Object results = Map.of("code", "SUCCESS", "msg", List.of(message));
      paragraphs.add(
          Map.of(
              "id",
              "p" + i,
              "text",
              "%sample" + "\necho line".repeat(5),
              "status",
              "FINISHED",
              "results",
              results));
    }
    return user.post(1, "/notebook/import", Map.of("name", "visited", "paragraphs", paragraphs))
        .getAsString();
  }

  private static long cpuMillisWhenDrawn(RealCluster user, Chromium browser, String name)
      throws Exception {
    String drawn =
        "return document.querySelectorAll('.monaco-editor[data-uri]').length == "
            + PARAGRAPHS
            + " && document.querySelector('zeppelin-notebook-action-bar').textContent.includes(arguments[0])";
    user.await("the note " + name, () -> browser.run(drawn, name), "true"::equals);
    user.await(
        "a quiet browser",
        () -> {
          long before = cpuMillis(browser);
          TimeUnit.SECONDS.sleep(1);
          return cpuMillis(browser) - before;
        },
        used -> used < QUIET_MILLIS);
    return cpuMillis(browser);
  }

  private static long cpuMillis(Chromium browser) {
    return browser.processIds().stream()
        .flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream())
        .mapToLong(process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
        .sum();
  }
}
