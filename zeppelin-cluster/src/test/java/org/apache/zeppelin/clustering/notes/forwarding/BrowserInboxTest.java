// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.junit.Before;
import org.junit.Test;
import org.mockito.Mockito;

public class BrowserInboxTest {

  private final Views views = new Views(visit -> {});
  private final List<Long> gone = new ArrayList<>();
  private final BrowserInbox inbox = new BrowserInbox(views, (server, number) -> gone.add(number));
  private final List<String> heard = new ArrayList<>();
  private final LocalBrowser browser = Mockito.mock(LocalBrowser.class);
  private long number;

  @Before
  public void browser() {
    Mockito.doAnswer(call -> heard.add(call.getArgument(0))).when(browser).send(Mockito.any());
    number = open("n", "s");
  }

  /** Returns the number of the visit. */
  private long open(String noteId, String server) {
    View view = views.of(browser);
    Visit visit = view.visit(server, "session", noteId);
    view.looksAt(noteId, visit);
    return visit.number();
  }

  private boolean take(String life, long sequence, boolean gap, String... texts) {
    List<BrowserText> list = new ArrayList<>();
    for (String text : texts) {
      list.add(new BrowserText(number, text));
    }
    return inbox.take(new BrowserTexts("s", life, sequence, list, gap));
  }

  @Test
  public void repeatedCallsAreDeliveredOnce() {
    take("life", 1, false, "a", "b");
    take("life", 1, false, "a", "b");
    take("life", 2, false, "c");
    take("life", 1, false, "a", "b");
    assertEquals(List.of("a", "b", "c"), heard);
  }

  @Test
  public void eachBrowserOfASharedMessageGetsItOnceAndInOrder() {
    BrowserText shared = new BrowserText(99, "b").setOthers(List.of(98L, number));
    List<BrowserText> texts =
        List.of(new BrowserText(number, "a"), shared, new BrowserText(number, "c"));
    inbox.take(new BrowserTexts("s", "life", 1, texts, false));
    inbox.take(new BrowserTexts("s", "life", 1, texts, false));
    assertEquals(List.of("a", "b", "c"), heard);
  }

  @Test
  public void lateCallsOfAFormerQueueAreDropped() {
    take("one", 7, false, "a");
    take("two", 1, false, "b");
    assertEquals("numbers restart with a new queue", List.of("a", "b"), heard);
    take("one", 8, false, "late");
    take("two", 2, false, "c");
    take("two", 1, false, "b");
    assertEquals(List.of("a", "b", "c"), heard);
  }

  @Test
  public void aGapIsReportedOnce() {
    assertFalse(take("life", 1, false, "a"));
    assertTrue(take("life", 2, true, "b"));
    assertFalse(take("life", 2, true, "b"));
  }

  @Test
  public void lateMessagesOfAFormerNoteAreDroppedExceptErrors() {
    Mockito.when(browser.isForUser("error")).thenReturn(true);
    long second = open("m", "t");
    take("life", 1, false, "the first note", "error");
    inbox.take(new BrowserTexts("t", "life", 1, List.of(new BrowserText(second, "a")), false));
    views.of(browser).looksHere();
    inbox.take(new BrowserTexts("t", "life", 2, List.of(new BrowserText(second, "b")), false));
    assertEquals(List.of("error", "a"), heard);
  }

  /** The answer to the browser's message and the content of the note use different connections. */
  @Test
  public void aNoteThatArrivesBeforeTheAnswerReplacesTheFormerNote() {
    Visit next = views.of(browser).visit("t", "session", "m");
    take("life", 1, false, "a");
    Mockito.verify(browser).lookAway();
    inbox.take(
        new BrowserTexts("t", "life", 1, List.of(new BrowserText(next.number(), "m")), false));
    Mockito.verify(browser, Mockito.times(2)).lookAway();
    take("life", 2, false, "b");
    assertEquals(List.of("a", "m"), heard);
    assertEquals(Optional.of("m"), views.of(browser).noteId());
  }

  @Test
  public void anErrorWhileOpeningANoteKeepsTheFormerNote() {
    Mockito.when(browser.isForUser("error")).thenReturn(true);
    Visit next = views.of(browser).visit("t", "session", "m");
    inbox.take(
        new BrowserTexts("t", "life", 1, List.of(new BrowserText(next.number(), "error")), false));
    next.view().refused("m", next);
    take("life", 1, false, "a");
    assertEquals(List.of("error", "a"), heard);
    assertEquals(Optional.of("n"), views.of(browser).noteId());
  }

  @Test
  public void messagesForAnUnknownVisitAreDropped() {
    inbox.take(new BrowserTexts("s", "life", 1, List.of(new BrowserText(99, "x")), false));
    assertEquals(List.of(), heard);
  }

  @Test
  public void theSenderIsNotifiedWhenABrowserNoLongerUsesIt() {
    take("life", 1, false, BrowserInbox.STILL_THERE, "a", BrowserInbox.STILL_THERE);
    assertEquals(List.of(), gone);
    open("m", "t");
    take("life", 2, false, BrowserInbox.STILL_THERE);
    take("life", 3, false, "b");
    assertEquals("the browser uses another server", List.of(number), gone);
    views.remove(browser);
    take("life", 4, false, BrowserInbox.STILL_THERE);
    assertEquals("the browser has disconnected", List.of(number, number), gone);
    assertEquals(List.of("a"), heard);
  }

  /**
   * The owner may be behind in the log, and send messages for the former process of this server.
   */
  @Test
  public void messagesForBrowsersOfAFormerProcessAreDropped() {
    Views anew = new Views(visit -> {});
    LocalBrowser other = Mockito.mock(LocalBrowser.class);
    anew.of(other).visit("s", "session", "n");
    BrowserText late = new BrowserText(number, "output of a note");
    new BrowserInbox(anew, (server, number) -> {})
        .take(new BrowserTexts("s", "life", 1, List.of(late), false));
    Mockito.verify(other, Mockito.never()).send(Mockito.any());
  }
}
