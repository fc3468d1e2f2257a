// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Test;

/** What a run says about parameters that set no form. */
public class UnknownParametersTest {
  private final Note note = new Note();

  private Paragraph add(String text) {
    Paragraph paragraph = new Paragraph("p" + note.getParagraphCount(), note, null);
    paragraph.setText(text);
    note.addParagraph(paragraph);
    return paragraph;
  }

  private String warning(boolean succeeded, String... names) {
    Map<String, Object> given = new HashMap<>();
    for (String name : names) {
      given.put(name, "secret");
    }
    ZeppelinRun run =
        new ZeppelinRun(
            mock(ZeppelinRuns.class), note, null, null, new RunSetup(RunSetup.Mode.NOTE), false);
    run.use(new RunSetup.Parameters(given));
    return run.parameterWarning(succeeded);
  }

  @Test
  public void aMisspelledNameIsShownWithTheFormsOfTheTextAndOfTheLastRun() {
    add("%sh echo ${day=1} ${region(Where)=eu,eu|us}");
    add("%python z.textbox(name)").settings.textbox("limit");
    add(null);
    assertEquals("", warning(false));
    assertEquals("", warning(false, "day", "region", "limit"));
    assertEquals(
        "No paragraph has a form for the parameter \"dya\"."
            + " The forms are \"day\", \"limit\", \"region\"",
        warning(false, "dya", "limit"));
  }

  @Test
  public void codeThatHasNotRunMayStillCreateTheForm() {
    Paragraph code = add("%python z.textbox('day'); print(\"region\")");
    assertEquals("", warning(false, "day", "region"));

    code.settings.textbox("day");
    assertEquals(
        "No paragraph has a form for the parameter \"region\". The forms are \"day\"",
        warning(true, "day", "region"));
  }

  @Test
  public void theTextOfAParagraphThatHasRunProvesNoForm() {
    add("%spark println(s\"${day}\")");
    assertEquals(
        "No paragraph has a form for the parameters \"a\", \"day\". The paragraphs have no forms",
        warning(true, "day", "a"));
  }

  @Test
  public void aFormOfTheWholeNoteTakesNoParameter() {
    add("%sh echo $${day=1}");
    String warning = warning(false, "day");
    assertTrue(warning, warning.endsWith("Parameters do not set the forms of the whole note"));
  }

  @Test
  public void textThatIsNoValidFormFailsNothing() {
    add("%sh echo ${path:1:2} ${}");
    add("%sh echo ${day}");
    assertEquals("", warning(false, "day"));
  }

  @Test
  public void theWarningStaysShort() {
    String[] names =
        IntStream.range(0, 100).mapToObj(i -> i + "x".repeat(1_000)).toArray(String[]::new);
    String warning = warning(false, names);
    assertTrue(warning, warning.length() < 2_000 && warning.contains(" and 80 more."));
  }
}
