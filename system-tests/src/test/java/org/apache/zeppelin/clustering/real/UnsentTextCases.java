// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * A user types alone, so Zeppelin's page sends the text only 10 s after the last key, or when the
 * cursor leaves the editor.
 */
public class UnsentTextCases {
  @ClassRule public static final TwoBrowsers SHARED = WebInterfacesIT.SHARED;

  private static final String ASKS =
      "!dispatchEvent(new Event('beforeunload', {cancelable: true}))";

  @Before
  public void openBrowsers() throws Exception {
    SHARED.open();
  }

  private static void typeInNewNote(Typist user) throws Exception {
    RealCluster rest = SHARED.rest;
    String note = rest.note(1, "unsent-" + System.nanoTime(), String.format(Typist.FORM, "", ""));
    rest.permit(1, note, List.of("ann", "bob"));
    user.show(note, rest.paragraphIds(1, note));
    user.moveToLine(1);
    user.type(2);
  }

  private static String saved(Typist user) throws IOException, InterruptedException {
    return SHARED.rest.paragraphOf(1, user.note, user.paragraphs.get(0)).get("text").getAsString();
  }

  @Test
  public void aNewConnectionSavesTheTextWhileItsUserKeepsTyping() throws Exception {
    for (Typist user : SHARED.users) {
      typeInNewNote(user);
      String before = user.typed();
      user.ask("probe.wire.close()");
      user.await(
          "the saved text",
          () -> {
            user.type(1);
            return saved(user);
          },
          text -> text.contains(before));
      String all = String.format(Typist.FORM, user.typed(), "");
      assertEquals(all, user.text());
      user.leaveEditor();
      user.await("the rest", () -> saved(user), all::equals);
    }
  }

  @Test
  public void aPageThatIsLeftSavesTheTextAndAsksFirst() throws Exception {
    for (Typist user : SHARED.users) {
      typeInNewNote(user);
      String asks = user.ask(ASKS);
      user.type(1);
      String all = String.format(Typist.FORM, user.typed(), "");
      // Chromedriver answers the browser's question with "Leave".
      SHARED.enter(user);
      user.await("the saved text", () -> saved(user), all::equals);
      assertEquals(user + " is asked", "true", asks);
    }
  }
}
