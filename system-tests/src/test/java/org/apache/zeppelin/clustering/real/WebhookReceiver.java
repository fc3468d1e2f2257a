// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Receives the messages of the webhook of {@link SecurityIT}. */
final class WebhookReceiver implements AutoCloseable {
  private final List<JsonObject> posted = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private volatile boolean available = true;

  WebhookReceiver() throws IOException {
    URI url =
        URI.create(Files.readString(SecurityIT.SHARED.dir().resolveSibling("webhook/url")).strip());
    server = HttpServer.create(new InetSocketAddress(url.getHost(), url.getPort()), 0);
    server.createContext(
        url.getPath(),
        exchange -> {
          boolean accepts = available;
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          if (accepts) {
            posted.add(new Gson().fromJson(body, JsonObject.class));
          }
          exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
          exchange.close();
        });
    server.start();
  }

  void setAvailable(boolean accepts) {
    available = accepts;
  }

  Stream<JsonObject> posts(String note, String outcome) {
    return posted.stream()
        .filter(run -> run.get("noteId").getAsString().equals(note))
        .filter(run -> run.get("outcome").getAsString().equals(outcome));
  }

  JsonObject awaitPost(String note, String outcome) throws IOException, InterruptedException {
    return SecurityIT.SHARED
        .cluster()
        .await("the post " + outcome, () -> posts(note, outcome).findFirst(), Optional::isPresent)
        .orElseThrow();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
