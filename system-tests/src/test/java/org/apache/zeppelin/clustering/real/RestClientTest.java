// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** Tests repeat a request after an {@link IOException}, and fail after any other exception. */
public class RestClientTest {
  @Test
  public void refusalsAreIoExceptionsInAnyFormat() {
    for (String body :
        List.of("", "No majority", "<html><h2>No majority</h2></html>", "{\"message\":\"No\"}")) {
      assertEquals(
          "503: " + body, assertThrows(IOException.class, () -> get(503, body)).getMessage());
    }
  }

  @Test
  public void failedRunHasItsResult() throws Exception {
    assertEquals("ERROR", get(500, "{\"body\":\"ERROR\"}"));
  }

  private static String get(int status, String body) throws IOException, InterruptedException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    try {
      return new RestClient(server.getAddress().getPort(), Map.of())
          .get(1, "/notebook")
          .getAsString();
    } finally {
      server.stop(0);
    }
  }
}
