// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** The limits of each kind of route, with and without a declared length. */
public class RequestBodiesTest {

  private final RequestBodies bodies = new RequestBodies(100, 10, () -> 5_000);

  private String refusal(String path, long declared, byte[] body) {
    ByteArrayInputStream sent = new ByteArrayInputStream(body);
    String message =
        assertThrows(IllegalArgumentException.class, () -> bodies.read(path, declared, sent))
            .getMessage();
    assertEquals("the client could not end its request", 0, sent.available());
    return message;
  }

  @Test
  public void eachRouteTakesItsLimitAndNoByteMore() throws IOException {
    Map<String, Integer> limits =
        Map.of(
            "cluster/import", (1 << 20) + 300,
            "cluster/%69mport/", (1 << 20) + 300,
            "cluster/runs/A", (1 << 20) + 30,
            "notebook/import", 5_000,
            "login", (1 << 20) + 30,
            "", 5_000);
    for (Map.Entry<String, Integer> route : limits.entrySet()) {
      byte[] full = " ".repeat(route.getValue()).getBytes(UTF_8);
      for (int declared : List.of(-1, full.length)) {
        assertArrayEquals(
            full, bodies.read(route.getKey(), declared, new ByteArrayInputStream(full)));
      }
      for (int declared : List.of(-1, full.length + 1)) {
        String message = refusal(route.getKey(), declared, new byte[full.length + 1]);
        assertTrue(message, message.contains("larger than"));
        assertEquals(message, route.getKey().matches("cluster.*mport/?"), message.contains("file"));
      }
    }
  }

  @Test
  public void aCallerWithoutALoginGetsNoRoomForANote() {
    RequestBodies roomy = new RequestBodies(100, 10, () -> 4 << 20);
    for (String path : List.of("login", "login/logout", "version", "cluster/address")) {
      ByteArrayInputStream sent = new ByteArrayInputStream(new byte[2 << 20]);
      String message =
          assertThrows(path, IllegalArgumentException.class, () -> roomy.read(path, -1, sent))
              .getMessage();
      assertTrue(message, message.contains("larger than") && !message.contains("note"));
    }
  }

  @Test
  public void onlyJsonThatNestsTooDeeplyIsRefused() throws IOException {
    String deep = "[".repeat(JsonDepth.MAX + 1);
    assertTrue(refusal("notebook", -1, deep.getBytes(UTF_8)).contains("deeper than"));
    for (String text : List.of("", "{\"text\":\"" + deep + "\"}", "userName=a&password=" + deep)) {
      byte[] body = text.getBytes(UTF_8);
      assertArrayEquals(body, bodies.read("login", -1, new ByteArrayInputStream(body)));
    }
  }
}
