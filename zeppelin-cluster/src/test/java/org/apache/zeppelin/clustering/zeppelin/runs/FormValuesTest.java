// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Test;

/** Which form values get into the record of a run. */
public class FormValuesTest {
  private final Note note = new Note();
  private final Paragraph paragraph = new Paragraph("p", note, null);
  private final FormValues forms = new FormValues(note);

  private Map<String, String> recorded(String text, Map<String, Object> given) {
    forms.add(paragraph, new Code(text, given, Map.of()));
    return forms.recorded(given);
  }

  @Test
  public void aFormThatHasBecomeAPasswordIsHiddenBeforeItsCodeRuns() {
    paragraph.settings.textbox("key");
    paragraph.settings.textbox("day");
    assertEquals(
        Map.of("day", "1", "key", "***"),
        recorded("z.password('key'); z.textbox('day')", Map.of("day", "1", "key", "secret")));
  }

  @Test
  public void aPasswordWithAComputedNameIsHiddenAlthoughTheTextLooksLikeAForm() {
    paragraph.settings.password("key");
    assertEquals(
        Map.of("key", "***"), recorded("z.password(name); s\"${key}\"", Map.of("key", "secret")));
  }

  @Test
  public void valuesBecomeShortTexts() {
    assertEquals(
        Map.of("list", "[\"a\",\"b\"]", "long", "𠮷".repeat(200) + "..."),
        recorded("${list} ${long}", Map.of("list", List.of("a", "b"), "long", "𠮷".repeat(201))));
  }

  @Test
  public void anErrorLosesThePasswordsOfTheParagraphAndOfTheNote() {
    Map<String, Object> own = Map.of("key", "abc", "empty", "", "day", "Monday");
    String text = "${password:key} ${password:empty} ${day} $${password:all}";
    forms.add(paragraph, new Code(text, own, Map.of("all", "abcdef")));
    assertEquals("*** *** Monday", forms.withoutPasswords("abc abcdef Monday"));
  }
}
