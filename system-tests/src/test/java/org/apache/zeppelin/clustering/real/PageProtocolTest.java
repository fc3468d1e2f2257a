// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.notes.saves.Mark.Outcome;
import org.junit.Test;

/** A benchmark may count only a saved change as a success. */
public class PageProtocolTest {

  private final PageProtocol page = new PageProtocol();

  private Mark send(String op, Map<String, String> data) {
    JsonObject message = new Gson().toJsonTree(Map.of("op", op, "data", data)).getAsJsonObject();
    page.mark(message);
    return Mark.parse(message.get("cluster").getAsString()).orElseThrow();
  }

  private Mark openAndEdit() throws IOException {
    send("GET_NOTE", Map.of("id", "note"));
    page.receive("+1 {\"op\":\"NOTE\",\"data\":{\"note\":");
    page.receive(".1 {\"paragraphs\":[{\"id\":\"p\",\"text\":\"old\"}]}}}");
    return send("COMMIT_PARAGRAPH", Map.of("id", "p", "paragraph", "new"));
  }

  @Test
  public void aPingGetsNoMark() {
    JsonObject ping = new JsonObject();
    ping.addProperty("op", "PING");
    ping.add("data", null);
    page.mark(ping);
    assertEquals("{\"op\":\"PING\"}", new Gson().toJson(ping));
  }

  @Test
  public void aChangeIsDoneBeforeItIsSaved() throws IOException {
    Mark edit = openAndEdit();
    assertFalse(page.done().isDone());
    page.receive(edit.receipt(Outcome.DONE, Map.of()));
    assertTrue(page.done().isDone());
    assertFalse(page.saved().isDone());
    page.receive(edit.receipt(Outcome.SAVED, Map.of()));
    assertEquals(Long.valueOf(2), page.saved().getNow(null));
  }

  @Test
  public void eachOtherOutcomeFailsItsRound() throws IOException {
    for (Outcome outcome : List.of(Outcome.STALE, Outcome.AGAIN, Outcome.FAILED, Outcome.REFUSED)) {
      Mark edit = openAndEdit();
      assertFalse(page.saved().isDone());
      assertThrows(IOException.class, () -> page.receive(edit.receipt(outcome, Map.of())));
      assertTrue(page.saved().isCompletedExceptionally());
    }
  }
}
