// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import org.apache.zeppelin.clustering.client.Line;

/**
 * Pages of one user that stay open, spread evenly over the servers. Unlike a {@link Browser}, they
 * discard what they receive, so lists of any length cost no memory.
 */
final class OpenPages implements AutoCloseable {

  private static final Gson GSON = new Gson();
  private static final long PING_SECONDS = 10;
  private static final long LIMIT_SECONDS = 60;

  private final HttpClient http = HttpClient.newHttpClient();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final RealCluster cluster;
  private final int servers;
  private final IntFunction<String> notes;
  private final Line[] lines;

  /**
   * @param notes the id of the note that the page with this index shows
   */
  OpenPages(RealCluster cluster, int servers, int pages, IntFunction<String> notes)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.servers = servers;
    this.notes = notes;
    this.lines = new Line[pages];
    reopen();
    timer.scheduleWithFixedDelay(this::ping, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
  }

  /** Opens the pages that have no connection, and returns their number. */
  synchronized int reopen() throws IOException, InterruptedException {
    int opened = 0;
    for (int page = 0; page < lines.length; page++) {
      if (lines[page] == null || lines[page].closed().isDone()) {
        open(page);
        opened++;
      }
    }
    return opened;
  }

  private void open(int page) throws IOException, InterruptedException {
    String url = cluster.url(page % servers + 1);
    JsonObject ticket = cluster.get(page % servers + 1, "/security/ticket").getAsJsonObject();
    String note = notes.apply(page);
    CompletableFuture<Void> shown = new CompletableFuture<>();
    lines[page] =
        new Line(
            http,
            url,
            ticket,
            message -> {
              if (!shown.isDone() && message.contains("\"paragraphs\"")) {
                shown.complete(null);
              }
            });
    send(page, "GET_NOTE", Map.of("id", note));
    try {
      shown.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("Note " + note + " did not arrive from " + url, e);
    }
  }

  /** Sends an operation from a page of this server. */
  synchronized void say(int server, String op, Map<String, String> data) throws IOException {
    send(server - 1, op, data);
  }

  private void send(int page, String op, Map<String, String> data) throws IOException {
    try {
      lines[page].say(op, GSON.toJsonTree(data).getAsJsonObject());
    } catch (CompletionException e) {
      throw new IOException("Cannot send " + op, e.getCause());
    }
  }

  /** Servers close connections that are silent. */
  private synchronized void ping() {
    for (int page = 0; page < lines.length; page++) {
      try {
        send(page, "PING", Map.of());
      } catch (IOException e) {
        lines[page].close();
      }
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    synchronized (this) {
      for (Line line : lines) {
        line.close();
      }
    }
  }
}
