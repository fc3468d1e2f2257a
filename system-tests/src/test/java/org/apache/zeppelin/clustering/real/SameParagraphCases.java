// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;

/**
 * Two users type at the same place of a paragraph in Chromium, one in each web interface. Each case
 * is played twice, so that each interface is the first once.
 */
public class SameParagraphCases {
  @ClassRule public static final TwoBrowsers SHARED = WebInterfacesIT.SHARED;

  private static final String BACKSPACE = "\uE003";
  private static final String EMOJI = Character.toString(0x1F600);
  private static final String OTHER_EMOJI = Character.toString(0x1F601);
  private static final String IDEOGRAPH = Character.toString(0x20BB7);

  @Rule public final ErrorCollector failures = new ErrorCollector();

  private RealCluster rest;
  private Typist first;
  private Typist second;

  @Before
  public void openBrowsers() throws Exception {
    SHARED.open();
    rest = SHARED.rest;
  }

  @Test
  public void eachAddsALineAtTheSamePlace() {
    inBothOrders(
        "# todo",
        () -> {
          type(first, Typist.ENTER + "1", "# todo\n1");
          type(second, Typist.ENTER + "7", "# todo\n7\n1");
          type(first, "2", "# todo\n7\n12");
          type(second, "8", "# todo\n78\n12");
        });
  }

  /** The texts alone do not tell which of two empty lines is the new one. */
  @Test
  public void bothPressEnterBeforeTheyType() {
    inBothOrders(
        "# todo",
        () -> {
          type(first, Typist.ENTER, "# todo\n");
          type(second, Typist.ENTER, "# todo\n\n");
          type(first, "1", "# todo\n\n1");
          type(second, "7", "# todo\n7\n1");
        });
  }

  @Test
  public void aCursorThatTheMouseHasPlacedOnAnEmptyLineStays() {
    inBothOrders(
        "# todo\n",
        this::clickOnLastLine,
        () -> {
          type(first, Typist.ENTER + "1", "# todo\n\n1");
          type(second, "7", "# todo\n7\n1");
          type(first, "2", "# todo\n7\n12");
        });
  }

  @Test
  public void eachKeyAroundASurrogatePairIsSaved() {
    inBothOrders(
        "# ",
        () -> {
          // Zeppelin's patches have the eight UTF-16 code units before a change.
          String line = "# ";
          for (String keys : List.of(EMOJI, "1234567", "8", IDEOGRAPH, "1234567", EMOJI, EMOJI)) {
            line += keys;
            insert(first, keys, line);
          }
          line = line.substring(0, line.length() - EMOJI.length());
          type(first, BACKSPACE, line);
          // The two emojis differ only in their second halves.
          first.browser.press(Typist.SHIFT + Typist.LEFT);
          String end = line.substring(2, line.length() - EMOJI.length()) + OTHER_EMOJI;
          insert(first, OTHER_EMOJI, "# " + end);
          type(second, "789", "# 789" + end);
          type(first, "5", "# 789" + end + "5");
        });
  }

  /** The new interface fails to make a patch for this too. */
  @Test
  public void anEmptiedEditorIsSaved() {
    inBothOrders(
        "# todo",
        () -> {
          first.browser.press(Typist.CONTROL + "a");
          type(first, BACKSPACE, "");
          type(second, "7", "7");
        });
  }

  private void inBothOrders(String text, Office.Event check) {
    inBothOrders(text, this::moveToEnd, check);
  }

  private void inBothOrders(String text, Placement placement, Office.Event check) {
    for (int i = 0; i < 2; i++) {
      first = SHARED.users.get(i);
      second = SHARED.users.get(1 - i);
      failures.checkSucceeds(
          () -> {
            try {
              seat(text, placement);
              check.happen();
              assertEquals("", first.notices() + second.notices());
            } catch (AssertionError e) {
              throw new AssertionError(first + " begins", e);
            } finally {
              first.leaveEditor();
              second.leaveEditor();
            }
            return null;
          });
    }
  }

  private interface Placement {
    void putCursor(Typist user) throws Exception;
  }

  private void seat(String text, Placement placement) throws Exception {
    String note = rest.note(1, "together-" + System.nanoTime(), text);
    rest.permit(1, note, List.of("ann", "bob"));
    for (Typist user : SHARED.users) {
      user.show(note, rest.paragraphIds(1, note), text);
    }
    for (Typist user : SHARED.users) {
      user.await("the colleague", () -> user.ask("probe.together"), "true"::equals);
      placement.putCursor(user);
    }
  }

  private void moveToEnd(Typist user) throws Exception {
    user.moveToLine(0);
    user.browser.press(Typist.CONTROL + Typist.END);
  }

  private void clickOnLastLine(Typist user) throws Exception {
    String line =
        "[...probe.editor('"
            + user.paragraphs.get(0)
            + "').querySelectorAll('.view-line, .ace_line')][1]?.getBoundingClientRect()";
    user.await("the line", () -> user.ask(line + "?.height > 0"), "true"::equals);
    user.awaitHeartbeats(1);
    int x = user.count("Math.round(" + line + ".left) + 200");
    int y = user.count("Math.round(" + line + ".top) + 6");
    for (String type : List.of("mousePressed", "mouseReleased")) {
      user.browser.devTools(
          "Input.dispatchMouseEvent",
          Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", 1));
    }
  }

  private void type(Typist user, String keys, String result) throws Exception {
    user.browser.type(keys);
    awaitEverywhere(result);
  }

  /** Enters text as an input method does. */
  private void insert(Typist user, String text, String result) throws Exception {
    user.browser.devTools("Input.insertText", Map.of("text", text));
    awaitEverywhere(result);
  }

  /** Waits for the text in both editors and in the note, while both editors keep the focus. */
  private void awaitEverywhere(String text) throws Exception {
    first.await(
        "the text " + text,
        () ->
            List.of(
                first.text(),
                second.text(),
                rest.paragraphOf(1, first.note, first.paragraphs.get(0)).get("text").getAsString()),
        List.of(text, text, text)::equals);
  }
}
