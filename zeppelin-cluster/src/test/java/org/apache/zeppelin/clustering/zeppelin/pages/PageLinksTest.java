// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.notes.saves.TextDigest;
import org.apache.zeppelin.clustering.zeppelin.release.Websockets;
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
  private final Websockets wires = mock(Websockets.class);
  private PageLinks.State state = PageLinks.State.READY;
  private final PageLinks links =
      new PageLinks(() -> state, () -> List.of(page, other), wires, 100_000, 8_000_000);

  @Before
  public void greet() throws IOException {
    doAnswer(call -> CompletableFuture.completedFuture(sent.add(call.getArgument(1))))
        .when(wires)
        .send(eq(page), anyString());
    doAnswer(call -> ponged.complete(call.getArgument(0))).when(wires).pong(other);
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
    verify(wires, never()).send(eq(other), anyString());
  }

  @Test
  public void onlyTheConnectionThatDoesNotReadIsClosed() throws IOException {
    String text = "x".repeat(100_001);
    doAnswer(call -> new CompletableFuture<Void>()).when(wires).send(other, text);
    for (int i = 0; i <= SendBacklog.GRACE_BEATS; i++) {
      links.send(page, text);
      links.send(other, text);
      links.beat();
    }
    verify(wires, timeout(10_000)).abort(other);
    verify(wires, never()).abort(page);
  }

  @Test
  public void connectionsThatDoNotReadShareOneLimit() throws IOException {
    List<NotebookSocket> stalled = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      NotebookSocket socket = mock(NotebookSocket.class);
      doAnswer(call -> new CompletableFuture<Void>()).when(wires).send(eq(socket), anyString());
      stalled.add(socket);
    }
    // Only after all stubbing, because another thread then calls the mock.
    for (int i = 0; i < stalled.size(); i++) {
      NotebookSocket socket = stalled.get(i);
      // The last ten are furthest behind, and each is below the limit of one connection.
      links.send(socket, "x".repeat(i < 30 ? 33_000 : 90_000));
      links.send(socket, "x".repeat(90_000));
      links.send(page, "x".repeat(90_000));
    }
    for (NotebookSocket socket : stalled.subList(30, 40)) {
      verify(wires, timeout(10_000)).abort(socket);
    }
    verify(wires, times(10)).abort(any());
  }

  @Test
  public void neitherABurstNorOneLargeMessageIsTooMuch() {
    SendBacklog backlog = new SendBacklog();
    CompletableFuture<Void> first = new CompletableFuture<>();
    backlog.add(first, 1_000);
    backlog.add(new CompletableFuture<>(), 1_000);
    for (int i = 0; i < SendBacklog.GRACE_BEATS; i++) {
      assertFalse(backlog.overflows(10));
    }
    first.complete(null);
    backlog.add(new CompletableFuture<>(), 10);
    assertFalse(backlog.overflows(10));
    backlog.add(new CompletableFuture<>(), 1);
    assertTrue(backlog.overflows(10));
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
    links.send(page, start + "\ud83d\ude00");
    assertEquals(List.of("+1 " + start, ".1 \ud83d\ude00"), sent);
  }

  @Test
  public void answerToAnOpeningLacksWhatThePageHas() {
    String known = "k".repeat(200);
    String note = "{\"op\":\"NOTE\",\"data\":[\"" + known + "\",\"" + "n".repeat(200) + "\",1.0]}";
    links.opens(page, true, TextDigest.of(known));
    links.send(page, note);
    assertEquals(List.of(note), sent);
    links.send(
        page, Mark.parse("open p 1 1").orElseThrow().receipt(Mark.Outcome.OPENING, Map.of()));
    sent.clear();
    links.send(page, note);
    String reference = "{\"clusterKnown\":\"" + TextDigest.of(known) + "\"}";
    assertEquals(List.of(note.replace('"' + known + '"', reference)), sent);
  }

  @Test
  public void aLargeNoteLacksItsResultsOnlyForAScriptThatHasOpenedIt() {
    String table = "t".repeat(PageLinks.PART_CHARS);
    String code = "c".repeat(200);
    String note =
        "{\"op\":\"NOTE\",\"data\":{\"note\":{\"paragraphs\":[{\"text\":\"%s\",\"results\":[\"%s\"]},{}]}}}"
            .formatted(code, table);
    links.opens(page, true, "");
    links.send(
        page, Mark.parse("open p 1 1").orElseThrow().receipt(Mark.Outcome.OPENING, Map.of()));
    links.send(page, note);
    assertEquals("the receipt, and two parts", 3, sent.size());

    sent.clear();
    links.send(page, note);
    String reference = "{\"clusterKnown\":\"" + TextDigest.of(table) + "\"}";
    assertEquals(List.of(note.replace('"' + table + '"', reference)), sent);

    // The script passes the home note on as it is.
    sent.clear();
    links.opens(page, true, "");
    links.send(page, note);
    assertEquals(2, sent.size());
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
