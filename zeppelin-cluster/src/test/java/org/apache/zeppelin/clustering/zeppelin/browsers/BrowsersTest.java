// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.audit.MessageAudit;
import org.apache.zeppelin.clustering.notes.forwarding.UserRequests;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Test;

public class BrowsersTest {

  private final ZeppelinRelease release = mock(ZeppelinRelease.class);
  private final NotebookServer server = mock(NotebookServer.class);
  private final NotebookSocket socket = mock(NotebookSocket.class);
  private final UserRequests requests = mock(UserRequests.class);
  private final Subscriptions subscriptions = mock(Subscriptions.class);
  private Optional<String> notice = Optional.empty();
  private int comparisons;
  private final PageLinks links = mock(PageLinks.class);
  private final Browsers browsers =
      new Browsers(
          release,
          head -> Optional.empty(),
          () -> Optional.of(server),
          subscriptions,
          () -> notice,
          links,
          mock(MessageAudit.class));

  @Test
  public void appendedOutputDoesNotOvertakeTheNoteThatAPageOpens() {
    String append = "{\"op\":\"PARAGRAPH_APPEND_OUTPUT\"}";
    browsers.opens(socket);
    assertTrue(browsers.holds(socket, append));
    String note = "{\"op\":\"NOTE\"}";
    browsers.holds(socket, note);
    verify(links).send(socket, note);
    verify(links, never()).send(socket, append);
    browsers.handled(requests, socket);
    browsers.holds(socket, append);
    verify(links).send(socket, append);
  }

  /** Jetty reports the end of a connection on another thread than the last message. */
  @Test
  public void connectionThatClosesDuringItsLastMessageIsRemoved() {
    browsers.ended(requests, socket);
    ZeppelinBrowser browser = browsers.speaking(server, socket, MessageHead.of("{}"));
    browsers.handled(requests, socket);
    verify(requests, times(2)).left(browser);
    assertEquals(Optional.empty(), browsers.of(socket));
  }

  /** Otherwise the owner of the note keeps the browser until this server stops. */
  @Test
  public void ownerIsToldAgainIfTheConnectionClosesWhileAMessageIsForwarded() {
    ZeppelinBrowser browser = browsers.speaking(server, socket, MessageHead.of("{}"));
    browsers.ended(requests, socket);
    browsers.handled(requests, socket);
    verify(requests, times(2)).left(browser);
  }

  @Test
  public void connectionIsRegisteredAgainAfterTheNextLogin() {
    ZeppelinBrowser browser = browsers.speaking(server, socket, MessageHead.of("{}"));
    browsers.left(requests, socket);
    assertEquals(browser, browsers.speaking(server, socket, MessageHead.of("{}")));
    browsers.handled(requests, socket);
    verify(requests, times(1)).left(browser);
    assertEquals(Optional.of(browser), browsers.of(socket));
  }

  /** Also a browser that has used no note: it may show the list of notes. */
  @Test
  public void aNoticeReachesEachBrowserOfThisServerOnce() throws Exception {
    NotebookSocket standIn = mock(NotebookSocket.class);
    when(release.remoteBrowser(any(), any())).thenReturn(standIn);
    browsers.open("a browser of another server", text -> {});
    when(subscriptions.all()).thenReturn(Set.of(socket, standIn));
    CompletableFuture<String> sent = new CompletableFuture<>();
    doAnswer(call -> sent.complete(call.getArgument(0))).when(socket).send(any());
    notice = Optional.of("Stop at 5");
    assertEquals(1, browsers.showNotice());
    String message = sent.get(1, TimeUnit.MINUTES);
    assertTrue(message, message.contains("Stop at 5"));
    verify(standIn, never()).send(any());
  }

  @Test
  public void aBrowserThatConnectsLaterGetsTheNotice() throws Exception {
    browsers.arrived(socket);
    verify(socket, never()).send(any());
    notice = Optional.of("Stop at 5");
    browsers.arrived(socket);
    verify(socket).send(contains("Stop at 5"));
  }

  /** Counts the comparisons with other connections. */
  private final class CountedSocket extends NotebookSocket {
    private CountedSocket() {
      super(null, "", null);
    }

    @Override
    public boolean equals(Object other) {
      comparisons++;
      return this == other;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(this);
    }

    @Override
    public synchronized void send(String text) {}

    @Override
    public String toString() {
      return "a browser";
    }
  }

  /** Zeppelin compares connections under a lock for which each message to a browser waits. */
  @Test
  public void viewersAreFoundWithoutComparingAllConnections() {
    ConnectionManager connections = new ConnectionManager(mock(AuthorizationService.class));
    when(server.getConnectionManager()).thenReturn(connections);
    int notes = 100;
    for (int i = 0; i < notes; i++) {
      NotebookSocket viewer = new CountedSocket();
      browsers.speaking(server, viewer, MessageHead.of("{}"));
      connections.addNoteConnection("note" + i, viewer);
    }
    connections.addNoteConnection("left", new CountedSocket());
    comparisons = 0;
    for (int i = 0; i < notes; i++) {
      assertFalse(browsers.unwatched("note" + i));
      assertEquals(1, browsers.viewers("note" + i).size());
    }
    assertTrue("the connection is not registered", browsers.unwatched("left"));
    assertTrue(browsers.unwatched("never opened"));
    assertTrue(comparisons + " comparisons", comparisons < 10 * notes);
  }
}
