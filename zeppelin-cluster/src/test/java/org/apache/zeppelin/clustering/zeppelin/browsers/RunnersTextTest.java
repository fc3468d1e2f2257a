// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Before;
import org.junit.Test;

/** Tests runs by a user who may run a note but not edit it. */
public class RunnersTextTest {

  private static final Gson GSON = new Gson();

  private final Note note = mock(Note.class);

  @Before
  public void save() {
    Paragraph paragraph = mock(Paragraph.class);
    when(paragraph.getText()).thenReturn("%md saved");
    when(paragraph.getTitle()).thenReturn("Title");
    when(paragraph.getConfig()).thenReturn(Map.of("enabled", true));
    when(note.getParagraph("p")).thenReturn(paragraph);
    Paragraph empty = mock(Paragraph.class);
    when(note.getParagraph("empty")).thenReturn(empty);
  }

  private static String paragraph(String id, String text) {
    return GSON.toJson(
        Map.of(
            "id",
            id,
            "paragraph",
            text,
            "title",
            "Mine",
            "config",
            Map.of("enabled", false),
            "params",
            Map.of("city", "Rome")));
  }

  private Optional<String> one(String id, String text) {
    String message = "{\"op\":\"RUN_PARAGRAPH\",\"data\":" + paragraph(id, text) + "}";
    return RunnersText.asSaved(message, false, note, "ron");
  }

  private Optional<String> all(Object paragraphs) {
    JsonObject data = new JsonObject();
    data.add("paragraphs", GSON.toJsonTree(paragraphs));
    return RunnersText.asSaved("{\"data\":" + data + "}", true, note, "ron");
  }

  @Test
  public void whatAnEditorChangesByItselfIsNoEdit() {
    String saved = "\uFEFFa\r\nb\rc\n";
    when(note.getParagraph("p").getText()).thenReturn(saved);
    JsonObject run = GSON.fromJson(one("p", "a\nb\nc\n").orElseThrow(), JsonObject.class);
    assertEquals(saved, run.getAsJsonObject("data").get("paragraph").getAsString());
    assertEquals(Optional.empty(), one("p", "a\nbc\n"));
  }

  @Test
  public void theOlderCopyOfAPersonalisedNoteRunsTheSavedText() {
    Paragraph own = mock(Paragraph.class);
    when(own.getText()).thenReturn("%md older");
    Paragraph shared = note.getParagraph("p");
    when(shared.getUserParagraphMap()).thenReturn(Map.of("ron", own));
    assertEquals(Optional.empty(), one("p", "%md older"));
    when(note.isPersonalizedMode()).thenReturn(true);
    JsonObject run = GSON.fromJson(one("p", "%md older").orElseThrow(), JsonObject.class);
    assertEquals("%md saved", run.getAsJsonObject("data").get("paragraph").getAsString());
    assertEquals(Optional.empty(), one("p", "%md mine"));
  }

  @Test
  public void savedTextRunsWithFormValuesOfTheUser() {
    JsonObject data = GSON.fromJson(one("p", "%md saved").get(), JsonObject.class);
    data = data.getAsJsonObject("data");
    assertEquals("%md saved", data.get("paragraph").getAsString());
    assertEquals("Title", data.get("title").getAsString());
    assertTrue(data.getAsJsonObject("config").get("enabled").getAsBoolean());
    assertEquals("Rome", data.getAsJsonObject("params").get("city").getAsString());
    assertTrue("an empty paragraph has no text", one("empty", "").isPresent());
  }

  @Test
  public void changedTextIsRejected() {
    assertFalse(one("p", "%sh other").isPresent());
    assertFalse(one("empty", "%sh other").isPresent());
    assertFalse(
        all("[" + paragraph("p", "%md saved") + "," + paragraph("p", "x") + "]").isPresent());
  }

  @Test
  public void runOfAllParagraphsUsesTheSavedText() {
    String message = all("[" + paragraph("p", "%md saved") + "]").get();
    assertTrue(message, message.contains("Title") && !message.contains("Mine"));
    assertTrue("without a list, Zeppelin runs the saved paragraphs", all(null).isPresent());
  }

  @Test
  public void invalidMessagesAreRejected() {
    assertFalse(all(Map.of("id", "p")).isPresent());
    assertFalse(all("no list").isPresent());
    assertFalse(RunnersText.asSaved("{}", false, note, "ron").isPresent());
  }
}
