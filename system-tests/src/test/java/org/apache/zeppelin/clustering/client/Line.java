// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.client;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Websocket of a user. Without a listener, it keeps all received messages as text. Hundreds of them
 * can share one HTTP client and its threads.
 */
public final class Line implements AutoCloseable {

  private static final Gson GSON = new Gson();
  private static final int LONGEST = 300;
  private static final int LIMIT_SECONDS = 60;
  private static final Pattern OPERATION = Pattern.compile("\"op\"\\s*:\\s*\"([A-Z_]+)\"");

  private final JsonObject ticket;
  private final WebSocket socket;
  private final long sendSeconds;
  private final List<String> heard = new ArrayList<>();

  private final CompletableFuture<String> closed = new CompletableFuture<>();

  /**
   * @param ticket principal, ticket and roles, as the server returned them to the user
   */
  public Line(HttpClient http, String url, JsonObject ticket) throws IOException {
    this(http, url, ticket, null);
  }

  /**
   * @param listener gets each message, one at a time, on a thread of the HTTP client; null to keep
   *     them
   */
  public Line(HttpClient http, String url, JsonObject ticket, Consumer<String> listener)
      throws IOException {
    this.ticket = ticket;
    try {
      this.socket =
          http.newWebSocketBuilder()
              .header("Origin", url)
              .buildAsync(
                  URI.create(url.replace("http", "ws") + "/ws"),
                  new Ear(listener == null ? this::keep : listener))
              .orTimeout(limitSeconds(http), TimeUnit.SECONDS)
              .join();
    } catch (CompletionException e) {
      throw new IOException("Cannot open a websocket to " + url, e.getCause());
    }
    this.sendSeconds = limitSeconds(http);
  }

  /**
   * A client that gives up a connection soon, as under faults, also gives up a handshake or a
   * message.
   */
  private static long limitSeconds(HttpClient http) {
    return http.connectTimeout()
        .map(timeout -> 5 * timeout.toSeconds())
        .orElse((long) LIMIT_SECONDS);
  }

  public static JsonObject ticket(String principal, String ticket) {
    return GSON.toJsonTree(Map.of("principal", principal, "ticket", ticket, "roles", "[]"))
        .getAsJsonObject();
  }

  private void keep(String message) {
    synchronized (heard) {
      heard.add(message);
      heard.notifyAll();
    }
  }

  /** Completes with the reason when the connection has ended. */
  public CompletableFuture<String> closed() {
    return closed;
  }

  public static String operation(String message) {
    Matcher found = OPERATION.matcher(message);
    return found.find() ? found.group(1) : "";
  }

  public void say(String operation, JsonObject data) {
    say(operation, data, ticket);
  }

  /** Sends a message with another ticket than that of this connection. */
  public void say(String operation, JsonObject data, JsonObject shown) {
    send(message(operation, data, shown));
  }

  /** Returns what {@link #say} would send. */
  public JsonObject message(String operation, JsonObject data) {
    return message(operation, data, ticket);
  }

  private static JsonObject message(String operation, JsonObject data, JsonObject shown) {
    JsonObject message = new JsonObject();
    message.addProperty("op", operation);
    message.add("data", data);
    for (String part : new String[] {"principal", "ticket", "roles"}) {
      message.add(part, shown.get(part));
    }
    return message;
  }

  public void send(JsonObject message) {
    send(GSON.toJson(message));
  }

  /**
   * @throws CompletionException if that fails; the message may have arrived nevertheless
   */
  public synchronized void send(String text) {
    socket.sendText(text, true).orTimeout(sendSeconds, TimeUnit.SECONDS).join();
  }

  /** Returns the number of received messages. */
  public int count() {
    synchronized (heard) {
      return heard.size();
    }
  }

  /** Returns the received messages without the first {@code count}. */
  public List<String> after(int count) {
    synchronized (heard) {
      return List.copyOf(heard.subList(count, heard.size()));
    }
  }

  /**
   * Waits for a matching message after the first {@code count}.
   *
   * @throws IOException if none arrives in time or the connection ends; contains the messages that
   *     arrived instead
   */
  public String await(int count, int seconds, Predicate<String> fits)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    int next = count;
    synchronized (heard) {
      while (true) {
        for (; next < heard.size(); next++) {
          if (fits.test(heard.get(next))) {
            return heard.get(next);
          }
        }
        long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (left <= 0 || closed.isDone()) {
          throw new IOException(
              (closed.isDone() ? "The connection was closed: " + closed.join() + "; " : "")
                  + "received: "
                  + summary(after(count)));
        }
        heard.wait(left);
      }
    }
  }

  private static String summary(List<String> messages) {
    return messages.stream()
        .map(m -> m.replaceAll("\\s+", " "))
        .map(m -> m.substring(0, Math.min(m.length(), LONGEST)))
        .distinct()
        .collect(Collectors.joining("\n"));
  }

  /**
   * Waits until the server has answered all earlier messages of this connection. Answers from other
   * servers can arrive later.
   */
  public void sync() throws IOException, InterruptedException {
    int before = count();
    say("LIST_CONFIGURATIONS", new JsonObject());
    await(before, 60, m -> operation(m).equals("CONFIGURATIONS_INFO"));
  }

  /**
   * As {@link #sync}, whose valid ticket would subscribe the connection to its user's list of
   * notes.
   *
   * @return the server's answer
   */
  public String syncWithoutLogin() throws IOException, InterruptedException {
    int before = count();
    send("{");
    return await(before, 60, m -> m.contains("not valid JSON"));
  }

  @Override
  public void close() {
    socket.abort();
    closed.complete("by this client");
  }

  /** Joins the parts of each message. */
  private final class Ear implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();
    private final Consumer<String> listener;

    Ear(Consumer<String> listener) {
      this.listener = listener;
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        String whole = text.toString();
        text.setLength(0);
        listener.accept(whole);
      }
      from.request(1);
      return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
      end(code + " " + reason);
      return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
      end(String.valueOf(error));
    }

    private void end(String why) {
      synchronized (heard) {
        closed.complete(why);
        heard.notifyAll();
      }
    }
  }
}
