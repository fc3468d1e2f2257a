// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Websocket of a user that keeps all received messages as text. Hundreds of them can share one HTTP
 * client and its threads.
 */
final class Line implements AutoCloseable {

  private static final Gson GSON = new Gson();
  private static final int LONGEST = 300;
  private static final Pattern OPERATION = Pattern.compile("\"op\"\\s*:\\s*\"([A-Z_]+)\"");

  private final JsonObject ticket;
  private final WebSocket socket;
  private final List<String> heard = new ArrayList<>();

  /** Reason for the end of the connection. Empty while it is open. */
  private String closed = "";

  /**
   * @param ticket principal, ticket and roles, as the server returned them to the user
   */
  Line(HttpClient http, String url, JsonObject ticket) {
    this.ticket = ticket;
    this.socket =
        http.newWebSocketBuilder()
            .header("Origin", url)
            .buildAsync(URI.create(url.replace("http", "ws") + "/ws"), new Ear())
            .join();
  }

  static String operation(String message) {
    Matcher found = OPERATION.matcher(message);
    return found.find() ? found.group(1) : "";
  }

  void say(String operation, JsonObject data) {
    say(operation, data, ticket);
  }

  /** Sends a message with another ticket than that of this connection. */
  void say(String operation, JsonObject data, JsonObject shown) {
    JsonObject message = new JsonObject();
    message.addProperty("op", operation);
    message.add("data", data);
    for (String part : new String[] {"principal", "ticket", "roles"}) {
      message.add(part, shown.get(part));
    }
    socket.sendText(GSON.toJson(message), true).join();
  }

  /** Returns the number of received messages. */
  int count() {
    synchronized (heard) {
      return heard.size();
    }
  }

  /** Returns the received messages without the first {@code count}. */
  List<String> after(int count) {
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
  String await(int count, int seconds, Predicate<String> fits)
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
        if (left <= 0 || !closed.isEmpty()) {
          throw new IOException(
              (closed.isEmpty() ? "" : "The connection was closed: " + closed + "; ")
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
  void sync() throws IOException, InterruptedException {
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
  String syncWithoutLogin() throws IOException, InterruptedException {
    int before = count();
    socket.sendText("{", true).join();
    return await(before, 60, m -> m.contains("not valid JSON"));
  }

  @Override
  public void close() {
    socket.abort();
  }

  /** Joins the parts of each message. */
  private final class Ear implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        synchronized (heard) {
          heard.add(text.toString());
          heard.notifyAll();
        }
        text.setLength(0);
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
        closed = why;
        heard.notifyAll();
      }
    }
  }
}
