// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.display.Input;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.ParagraphTextParser;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;

/** What can be saved can be loaded: generated texts pass a save and Zeppelin's parser. */
public class SavedTextsTest {
  private static final String HALF_TYPED = "%python(a=1";
  private static final List<String> VALID =
      List.of(
          "%python(a=1, b=2)\nprint(1)",
          " \n%spark.sql(pool=\"a, (b)=\\\"\", tab=\\t, flag) select '€'",
          "%sh echo ${day} ${n(Number)=3} $${db=test,test(Test)|live} _${hidden=1}",
          "%jdbc(db) ${checkbox( or ):c(Country)=de|fr,de(Germany)|fr} ${password:secret}");
  private static final String SIGNS = "%()=,\"\\${}:|. \n\0";

  @Rule public final TestHooks hooks = new TestHooks();

  @Before
  public void weave() {
    hooks.weave(Paragraph.class);
  }

  private void join() {
    hooks.call(mock(Cluster.class, RETURNS_DEEP_STUBS));
  }

  @Test
  public void everyPrefixOfAValidTextIsLoaded() throws IOException {
    join();
    List<String> prefixes = new ArrayList<>();
    for (String text : VALID) {
      assertTrue(text, BrokenHeader.objection(text).isEmpty());
      for (int end = 0; end <= text.length(); end++) {
        prefixes.add(text.substring(0, end));
      }
    }
    assertLoaded("prefixes", prefixes);
  }

  @Test
  public void mistypedTextsAreLoaded() throws IOException {
    join();
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder(VALID.get(seed % VALID.size()));
      List<String> versions = new ArrayList<>();
      for (int key = 0; key < 20; key++) {
        int at = random.nextInt(text.length());
        if (random.nextBoolean()) {
          text.deleteCharAt(at);
        } else {
          text.insert(at, SIGNS.charAt(random.nextInt(SIGNS.length())));
        }
        versions.add(text.toString());
      }
      assertLoaded("seed " + seed, versions);
    }
  }

  @Test
  public void aNameThatOverflowsTheStackOfTheParserIsLoaded() throws IOException {
    join();
    assertLoaded("dots", List.of("%a" + ".a".repeat(200_000)));
  }

  @Test
  public void aBrokenHeaderKeepsNothingOfTheFormerCode() {
    join();
    Paragraph paragraph = new Paragraph("p", new Note(), null);
    paragraph.setText("%sh(b=2) former");
    paragraph.setText(HALF_TYPED);
    assertEquals("python", paragraph.getIntpText());
    assertEquals(Map.of(), paragraph.getLocalProperties());
    assertTrue(paragraph.getScriptText().isBlank());
    assertFalse(paragraph.shouldSkipRunParagraph());
  }

  @Test
  public void withoutAClusterZeppelinSavesWhatItCannotLoad() throws IOException {
    Note note = new Note();
    note.addParagraph(new Paragraph("p", note, null));
    assertThrows(RuntimeException.class, () -> note.getParagraph(0).setText(HALF_TYPED));
    String stored = note.toJson();
    assertThrows(IOException.class, () -> Note.fromJson(note.getId(), stored));
    join();
    assertEquals(HALF_TYPED, Note.fromJson(note.getId(), stored).getParagraph(0).getText());
  }

  private static void assertLoaded(String trial, List<String> texts) throws IOException {
    Note note = new Note();
    note.setPersonalizedMode(true);
    for (String text : texts) {
      Paragraph paragraph = new Paragraph("p" + note.getParagraphCount(), note, null);
      note.addParagraph(paragraph);
      paragraph.getUserParagraph("ann").setText(text + "=");
      paragraph.setText(text);
      fillForms(paragraph);
    }
    String stored = new String(NoteBytes.of(note, UTF_8), UTF_8);
    Note loaded = Note.fromJson(note.getId(), stored);
    PersonalCopies.restore(loaded, stored);

    assertEquals(trial, note.getNoteForms().keySet(), loaded.getNoteForms().keySet());
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i);
      Paragraph paragraph = loaded.getParagraph(i);
      assertEquals(trial, text, paragraph.getText());
      assertEquals(trial, text + "=", paragraph.getUserParagraph("ann").getText());
      assertEquals(trial, note.getParagraph(i).settings.toJson(), paragraph.settings.toJson());
      if (BrokenHeader.objection(text).isEmpty()) {
        assertEquals(
            trial, ParagraphTextParser.parse(text).getScriptText(), paragraph.getScriptText());
      }
    }
  }

  /** Leaves in the note what a job would. */
  private static void fillForms(Paragraph paragraph) {
    String text = paragraph.getText();
    try {
      paragraph.settings.setForms(Input.extractSimpleQueryForm(text, false));
      paragraph.getNote().getNoteForms().putAll(Input.extractSimpleQueryForm(text, true));
      Input.getSimpleQuery(paragraph.settings.getParams(), text, false);
    } catch (RuntimeException e) {
      paragraph.setReturn(new InterpreterResult(InterpreterResult.Code.ERROR, e.toString()), e);
    }
  }
}
