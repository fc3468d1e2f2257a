// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.notes.saves.TextDigest;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Tests what a server sends on a connection with the script, and on one without it. */
public class PageLinksTest {
  private final NotebookSocket page = mock(NotebookSocket.class);
  private final NotebookSocket other = mock(NotebookSocket.class);
  private final List<String> sent = new ArrayList<>();
  private final CompletableFuture<NotebookSocket> ponged = new CompletableFuture<>();
  private PageLinks.State state = PageLinks.State.READY;
  private final PageLinks links =
      new PageLinks(() -> state, () -> List.of(page, other), ponged::complete);

  @Before
  public void greet() throws IOException {
    doAnswer(call -> sent.add(call.getArgument(0))).when(page).send(anyString());
    assertTrue(links.greets(page, "zeppelin-cluster page 1"));
    assertEquals("!ready", sent.remove(0));
  }

  @After
  public void close() {
    links.close();
  }

  @Test
  public void onlyTheScriptGetsHeartbeatsAsText() throws Exception {
    state = PageLinks.State.LEAVING;
    links.beat();
    assertEquals(List.of("!leaving"), sent);
    assertSame(other, ponged.get());
    assertFalse(links.rewrites(other, "x".repeat(100_000)));
    verify(other, never()).send(anyString());
  }

  @Test
  public void changeIsOverdueWhenItsPageHasGivenUpTheConnection() {
    for (int missed = 0; missed <= 3; missed++) {
      assertFalse(links.isOverdue(page, 1));
      links.beat();
    }
    assertTrue(links.isOverdue(page, 1));
    // The owner sends no heartbeats to the page of another server.
    assertFalse(links.isOverdue(other, 1));
  }

  @Test
  public void partsHaveWholeCharacters() {
    String start = "x".repeat(PageLinks.PART_CHARS - 1);
    assertTrue(links.rewrites(page, start + "\ud83d\ude00"));
    assertEquals(List.of("+1 " + start, ".1 \ud83d\ude00"), sent);
  }

  @Test
  public void answerToAnOpeningLacksWhatThePageHas() {
    String known = "k".repeat(200);
    String note = "{\"op\":\"NOTE\",\"data\":[\"" + known + "\",\"" + "n".repeat(200) + "\",1.0]}";
    links.opens(page, true, TextDigest.of(known));
    assertFalse(links.rewrites(page, note));
    links.rewrites(
        page, Mark.parse("open p 1 1").orElseThrow().receipt(Mark.Outcome.OPENING, Map.of()));
    assertTrue(links.rewrites(page, note));
    String reference = "{\"clusterKnown\":\"" + TextDigest.of(known) + "\"}";
    assertEquals(List.of(".1 " + note.replace('"' + known + '"', reference)), sent);
  }

  @Test
  public void scriptIsToldOnceToOpenItsNoteAgainUnlessItHasSteppedAside() {
    assertTrue(links.reopens(page) && links.reopens(page));
    assertEquals(1, sent.size());
    links.opens(page, false, "");
    assertFalse(links.reopens(page) || links.reopens(other));
  }

  /** Pages of an earlier release stay open over an upgrade. */
  @Test
  public void digestIsThatOfTheScript() {
    assertEquals("8.wy5sf7.gb4tir", TextDigest.of("%md \u00e4 \ud83d\ude00"));
  }
}
