// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;

import com.google.common.io.Closer;
import com.google.gson.JsonObject;
import java.net.http.HttpClient;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.client.Line;
import org.junit.ClassRule;
import org.junit.Test;

/** Pages that have stopped reading do not fill the heap of their server. */
public class StalledPagesCases {

  @ClassRule public static final SharedServers SHARED = OneServerIT.SHARED;

  private static final int PAGES = 40;

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void aColleagueGoesOnWhileFortyPagesReadNothing() throws Exception {
    String note = cluster.note(1, "stalled", "%md small");
    String paragraph = "/notebook/" + note + "/paragraph/" + cluster.paragraphIds(1, note).get(0);
    JsonObject ticket = cluster.get(1, "/security/ticket").getAsJsonObject();
    JsonObject id = new JsonObject();
    id.addProperty("id", note);
    HttpClient http = HttpClient.newHttpClient();
    AtomicInteger stalled = new AtomicInteger();
    CompletableFuture<Void> awake = new CompletableFuture<>();
    try (Closer pages = Closer.create()) {
      for (int i = 0; i < PAGES; i++) {
        Line page =
            new Line(
                http,
                cluster.url(1),
                ticket,
                any -> {
                  stalled.incrementAndGet();
                  awake.join();
                });
        pages.register(page::close);
        page.say("GET_NOTE", id);
      }
      pages.register(() -> awake.complete(null));
      cluster.await("the first message of each page", stalled::get, count -> count == PAGES);

      String large = "%md " + LargeNote.text(new Random(1), 1_000_000);
      for (int change = 0; change < 25; change++) {
        cluster.put(1, paragraph, Map.of("text", large + change));
      }
      cluster.put(1, paragraph, Map.of("text", "%md small again"));
      try (Browser colleague = Browser.open(cluster, 1, note)) {
        colleague.awaitHeard("NOTE", "small again");
      }
      cluster.awaitText("the log", () -> cluster.log(1), "has stopped reading");
      assertFalse(cluster.log(1).contains("OutOfMemoryError"));
    }
    cluster.delete(1, "/notebook/" + note);
  }
}
