// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import static org.junit.Assert.assertEquals;

import java.util.List;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.junit.Test;

/** The lines of messages of browsers. */
public class MessageAuditTest {

  private static final String TEXT = "{\"data\":{\"id\":\"P\",\"paragraph\":\"secret\"}}";

  private final RecordedAudit audit = new RecordedAudit();
  private final MessageAudit messages = new MessageAudit(audit.log());

  private void handle(String operation, String noteId, String answer) {
    messages.begin(operation, "ann", TEXT);
    messages.forwarding(noteId);
    messages.about(noteId);
    messages.answered(answer);
    messages.end();
  }

  @Test
  public void zeppelinsAnswerDecidesTheOutcome() {
    for (String answer : List.of("PARAGRAPH", "ERROR_INFO", "AUTH_INFO")) {
      handle("RUN_PARAGRAPH", "N", answer);
      handle("PATCH_PARAGRAPH", "N", answer);
    }
    handle("RUN_ALL_PARAGRAPHS", "missing", "NOTE");
    assertEquals(
        List.of(
            "ann paragraph.run accepted RUN_PARAGRAPH N /a P",
            "ann paragraph.run failed RUN_PARAGRAPH N /a P",
            "ann paragraph.run refused RUN_PARAGRAPH N /a P",
            "ann request refused PATCH_PARAGRAPH N /a",
            "ann note.run failed RUN_ALL_PARAGRAPHS missing"),
        audit.take());
  }

  @Test
  public void aForwardedMessageIsLoggedOnlyIfTheOwnerDoesNotAnswer() {
    messages.begin("DEL_NOTE", "ann", TEXT);
    messages.forwarding("N");
    messages.discard();
    messages.end();
    messages.begin("DEL_NOTE", "ann", TEXT);
    messages.forwarding("N");
    messages.end(Outcome.FAILED);
    assertEquals(List.of("ann note.remove unknown DEL_NOTE N /a"), audit.take());
  }

  @Test
  public void pingsOfAnEndedLoginAreNotLogged() {
    messages.notLoggedIn("PING", "ann", null);
    messages.notLoggedIn("LIST_NOTES", "ann", null);
    assertEquals(List.of("request refused LIST_NOTES ann"), audit.take());
  }

  @Test
  public void nothingIsWrittenIfTheLogIsOff() {
    audit.turn(false);
    handle("DEL_NOTE", "N", "AUTH_INFO");
    assertEquals(List.of(), audit.take());
  }
}
