// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** Files as people and programs write them. */
public class NoteTextTest {
  private static final String NOTE =
      "{\"paragraphs\":[{\"text\":\"a,] \\\",} # //\\n<<<<<<< b\"}]}";

  @Test
  public void unambiguousFormsGiveTheSameNote() {
    for (String text :
        List.of(
            NOTE,
            "\uFEFF" + NOTE + "\r\n",
            NOTE.replace("}]}", ",},\n], /* ' */ }"),
            "// Ann's note\n" + NOTE,
            "{'status':'OK','body':" + NOTE + "}",
            new Gson().toJson(Map.of("status", "OK", "body", NOTE)))) {
      assertEquals(text, NOTE, new NoteText(text).json.toString());
    }
  }

  private static String date(String given) {
    JsonObject note = new NoteText("{'paragraphs':[{'dateCreated':'" + given + "'}]}").json;
    return note.getAsJsonArray("paragraphs")
        .get(0)
        .getAsJsonObject()
        .get("dateCreated")
        .getAsString();
  }

  @Test
  public void isoDatesKeepTheirInstant() {
    for (String given :
        List.of("2026-01-31T08:00:00Z", "2026-01-31T09:00:00.000+0100", "2026-01-31 03:00-05:00")) {
      assertEquals(
          Instant.parse("2026-01-31T08:00:00Z"),
          LocalDateTime.parse(date(given).replace(' ', 'T'))
              .atZone(ZoneId.systemDefault())
              .toInstant());
    }
    assertEquals("Jan 31, 2026 8:00:00 PM", date("Jan 31, 2026, 8:00:00\u202fPM"));
    assertEquals("2026-01-31 00:00:00.000", date("2026-01-31"));
    assertEquals("2026-01-31 08:00:01.234", date("2026-01-31 08:00:01.234"));
  }

  @Test
  public void constantsAreUnderstoodInAnyCase() {
    String file =
        "{'paragraphs':[{'status':'%s','results':{'code':'%s','msg':[{'type':'%s'}]},"
            + "'apps':[{'status':'%s'}]}]}";
    assertEquals(
        new NoteText(String.format(file, "READY", "SUCCESS", "HTML", "LOADED")).json,
        new NoteText(String.format(file, "ready", "Success", " html", "loaded")).json);
    for (String none : List.of("null", "''")) {
      assertEquals(
          "{\"paragraphs\":[{}]}",
          new NoteText("{'paragraphs':[{'status':" + none + "}]}").json.toString());
    }
  }

  @Test
  public void anUnknownConstantIsNamedWithItsLine() {
    for (String paragraph :
        List.of(
            "'status':'done'",
            "'results':{'code':'done'}",
            "'results':{'msg':[{'type':'done'}]}",
            "'apps':[{'status':'done'}]")) {
      String file = "{'paragraphs':[{},\n{" + paragraph + "}]}";
      String message =
          assertThrows(IllegalArgumentException.class, () -> new NoteText(file)).getMessage();
      assertTrue(message, message.contains("in line 2, \"done\" is no "));
    }
  }

  @Test
  public void refusalsNameLineAndCause() {
    Map.of(
            "{\n<<<<<<< HEAD\n",
            "line 2, it has the marks of a merge conflict",
            "{\n\n'a':" + "[".repeat(100_000),
            "line 3, it nests deeper than 200",
            "{'a':1\n'b':2}",
            "line 2, a comma",
            "{'paragraphs':[\n",
            "line 2, it ends too early",
            "{}\n{}",
            "line 2, more text",
            "{'paragraphs':[{},\nnull]}",
            "line 2, paragraph 2",
            "{\n'a':'C:\\users'}",
            "line 2, invalid escape",
            "{}",
            "no list",
            "",
            "is empty")
        .forEach(
            (text, cause) -> {
              String message =
                  assertThrows(IllegalArgumentException.class, () -> new NoteText(text))
                      .getMessage();
              assertTrue(message, message.contains(cause));
            });
  }
}
