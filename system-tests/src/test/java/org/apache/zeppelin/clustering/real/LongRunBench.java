// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Measures the run of a note with many short paragraphs, which a browser on another server than the
 * owner shows. A plain Zeppelin, and three servers with another build of the module, then get the
 * same time. The report has the paragraphs that they have finished.
 */
public final class LongRunBench {

  private static final int SERVERS = 3;
  private static final String TEXT = "%md paragraph-";

  private final Path dir;
  private final int paragraphs;
  private final Report report;
  private final HttpClient http = HttpClient.newHttpClient();

  /** The limit of the next run: the time of the first one, when that has ended. */
  private long nanos = TimeUnit.HOURS.toNanos(1);

  private boolean limited;

  public LongRunBench(Path dir, int paragraphs, Report report) {
    this.dir = dir;
    this.paragraphs = paragraphs;
    this.report = report;
  }

  /**
   * Starts the servers, measures, and stops the servers.
   *
   * @param otherModule the jar of another build
   */
  public void run(Optional<String> otherModule)
      throws IOException, InterruptedException, ExecutionException {
    int finished = finished("cluster", SERVERS, List.of());
    report.add("run of " + paragraphs + " paragraphs", "ms", ServedNote.millis(nanos));
    compare(finished, "a plain Zeppelin", finished("plain", 1, List.of("--plain")));
    if (otherModule.isPresent()) {
      List<String> options = new ArrayList<>();
      for (int server = 1; server <= SERVERS; server++) {
        options.addAll(List.of("--module", server + ":" + otherModule.get()));
      }
      compare(finished, "the other build", finished("cluster", SERVERS, options));
    }
  }

  private void compare(int finished, String other, int ofOther) {
    String name = "paragraphs in that time, vs " + other;
    report.add(name, "", finished, other, ofOther);
    report.atLeastTimes(name, 1);
  }

  private int finished(String name, int servers, List<String> given)
      throws IOException, InterruptedException, ExecutionException {
    // Zeppelin would still index the new note during the run.
    List<String> options = new ArrayList<>(List.of("--set", "zeppelin.search.enable=false"));
    options.add("--fresh");
    options.addAll(given);
    try (RealCluster cluster =
        Launcher.USUAL.up(
            dir.resolve(name), servers, RealCluster.USUAL_JVMS, options.toArray(new String[0]))) {
      cluster.run(1, TEXT).success();
      String note = note(cluster);
      run(cluster, servers, note);
      int finished = 0;
      for (JsonElement paragraph :
          cluster.get(1, "/notebook/" + note).getAsJsonObject().getAsJsonArray("paragraphs")) {
        if (paragraph.getAsJsonObject().get("status").getAsString().equals("FINISHED")) {
          finished++;
        }
      }
      return finished;
    }
  }

  private String note(RealCluster cluster) throws IOException, InterruptedException {
    List<Map<String, String>> texts = new ArrayList<>();
    for (int i = 1; i <= paragraphs; i++) {
      texts.add(Map.of("title", "", "text", TEXT + i + "-"));
    }
    return cluster
        .post(1, "/notebook", Map.of("name", "long", "notePath", "/long", "paragraphs", texts))
        .getAsString();
  }

  private void run(RealCluster cluster, int server, String note)
      throws IOException, InterruptedException, ExecutionException {
    JsonElement ticket = cluster.get(server, "/security/ticket");
    try (Watcher page = new Watcher(http, cluster, server, ticket.getAsJsonObject())) {
      page.open(note);
      CompletableFuture<Long> last =
          page.next("\"op\":\"PARAGRAPH\"", "\"FINISHED\"", TEXT + paragraphs + "-");
      long begin = System.nanoTime();
      cluster.post(server, "/notebook/job/" + note + "?blocking=false", null);
      long end = last.get(begin + nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (!limited) {
        limited = true;
        nanos = end - begin;
      }
    } catch (TimeoutException e) {
      System.err.println("Run not ended after " + TimeUnit.NANOSECONDS.toSeconds(nanos) + " s");
    }
  }
}
