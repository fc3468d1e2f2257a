// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.junit.Test;

/** The form of a line, whatever users have typed. */
public class AuditLineTest {

  private static final List<String> PIECES =
      List.of("a", "\"", "\\", "\n", "\r", "\0", "\u001b[2J", "${env:HOME}", "{}", "%n", "\",\"");

  private static AuditLine line(String user) {
    return new AuditLine(Instant.EPOCH, "login", user);
  }

  private static JsonObject parsed(AuditLine line) {
    return JsonParser.parseString(line.json("s", Outcome.OK)).getAsJsonObject();
  }

  @Test
  public void fieldsHaveAFixedOrderAndCannotReplaceTheFirstOnes() {
    assertEquals(
        "{\"time\":\"1970-01-01T00:00:00.000Z\",\"server\":\"s\",\"user\":\"ann\","
            + "\"action\":\"login\",\"outcome\":\"refused\",\"status\":403,\"to\":[\"a\"]}",
        line("ann")
            .with("status", 403)
            .with("user", "bob")
            .with("note", null)
            .with("to", List.of("a"))
            .json("s", Outcome.REFUSED));
  }

  @Test
  public void anyTextStaysTextInOneLineOfPrintableAscii() {
    Random random = new Random(32);
    for (int round = 0; round < 2_000; round++) {
      StringBuilder text = new StringBuilder();
      for (int i = random.nextInt(20); i > 0; i--) {
        if (random.nextBoolean()) {
          text.append(PIECES.get(random.nextInt(PIECES.size())));
        } else {
          text.appendCodePoint(random.nextInt(random.nextBoolean() ? 0x100 : 0x20000));
        }
      }
      AuditLine line = line(text.toString()).with("to", List.of(text.toString()));
      String json = line.json("s", Outcome.OK);
      assertTrue(json, json.matches("[ -~]*"));
      assertFalse(json, json.contains("$"));
      assertEquals(text.toString(), parsed(line).get("user").getAsString());
      assertEquals(text.toString(), parsed(line).getAsJsonArray("to").get(0).getAsString());
    }
  }

  @Test
  public void longTextsAndListsAreCut() {
    String most = "x".repeat(AuditLine.MAX_CHARACTERS - 1);
    assertEquals(most + "y", parsed(line(most + "y")).get("user").getAsString());
    assertEquals(most + "y...", parsed(line(most + "yz")).get("user").getAsString());
    String pair = Character.toString(0x1F600);
    assertEquals(most + "...", parsed(line(most + pair)).get("user").getAsString());

    List<String> many = Collections.nCopies(AuditLine.MAX_ELEMENTS + 7, "n");
    JsonArray notes = parsed(line("ann").with("notes", many)).getAsJsonArray("notes");
    assertEquals(AuditLine.MAX_ELEMENTS + 1, notes.size());
    assertEquals("... 7 more", notes.get(AuditLine.MAX_ELEMENTS).getAsString());
  }
}
