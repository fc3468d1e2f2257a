// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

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
  private final WebSocket[] sockets;
  private final JsonObject[] tickets;

  /**
   * @param notes the id of the note that the page with this index shows
   */
  OpenPages(RealCluster cluster, int servers, int pages, IntFunction<String> notes)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.servers = servers;
    this.notes = notes;
    this.sockets = new WebSocket[pages];
    this.tickets = new JsonObject[pages];
    reopen();
    timer.scheduleWithFixedDelay(this::ping, PING_SECONDS, PING_SECONDS, TimeUnit.SECONDS);
  }

  /** Opens the pages that have no connection, and returns their number. */
  synchronized int reopen() throws IOException, InterruptedException {
    int opened = 0;
    for (int page = 0; page < sockets.length; page++) {
      if (sockets[page] == null || sockets[page].isInputClosed()) {
        open(page);
        opened++;
      }
    }
    return opened;
  }

  private void open(int page) throws IOException, InterruptedException {
    String url = cluster.url(page % servers + 1);
    tickets[page] = cluster.get(page % servers + 1, "/security/ticket").getAsJsonObject();
    String note = notes.apply(page);
    CompletableFuture<Void> shown = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          private final StringBuilder heard = new StringBuilder();

          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            if (!shown.isDone() && heard.append(part).indexOf("\"paragraphs\"") >= 0) {
              shown.complete(null);
            }
            socket.request(1);
            return null;
          }
        };
    URI address = URI.create(url.replace("http", "ws") + "/ws");
    sockets[page] =
        await(
            "a websocket to " + url,
            http.newWebSocketBuilder().header("Origin", url).buildAsync(address, listener));
    send(page, "GET_NOTE", Map.of("id", note));
    await("note " + note + " from " + url, shown);
  }

  /** Sends an operation from a page of this server. */
  synchronized void say(int server, String op, Map<String, String> data)
      throws IOException, InterruptedException {
    send(server - 1, op, data);
  }

  private void send(int page, String op, Map<String, String> data)
      throws IOException, InterruptedException {
    JsonObject message = tickets[page].deepCopy();
    message.addProperty("op", op);
    message.add("data", GSON.toJsonTree(data));
    await("the sending of " + op, sockets[page].sendText(GSON.toJson(message), true));
  }

  /** Servers close connections that are silent. */
  private synchronized void ping() {
    for (int page = 0; page < sockets.length; page++) {
      try {
        send(page, "PING", Map.of());
      } catch (IOException e) {
        sockets[page].abort();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private static <T> T await(String what, Future<T> future)
      throws IOException, InterruptedException {
    try {
      return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("Waited in vain for " + what + ": " + e, e);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    synchronized (this) {
      for (WebSocket socket : sockets) {
        socket.abort();
      }
    }
  }
}
