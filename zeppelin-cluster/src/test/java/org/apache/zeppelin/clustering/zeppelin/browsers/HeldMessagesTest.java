// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.notes.forwarding.OutputBacklog;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Before;
import org.junit.Test;

/** A page gets its messages in order, and none before the save that it follows. */
public class HeldMessagesTest {

  private final HeldMessages held = new HeldMessages(new OutputBacklog(1_000));
  private final NotebookSocket socket = mock(NotebookSocket.class);
  private final List<String> received = new ArrayList<>();
  private final CompletableFuture<Boolean> first = new CompletableFuture<>();
  private final CompletableFuture<Boolean> second = new CompletableFuture<>();
  private Runnable afterMessage = () -> {};

  @Before
  public void hook() throws IOException {
    doAnswer(
            call -> {
              if (!held.holds(socket, call.getArgument(0))) {
                received.add(BrowserMessage.operationOf(call.getArgument(0)));
                afterMessage.run();
              }
              return null;
            })
        .when(socket)
        .send(any());
  }

  private void send(String... operations) {
    for (String operation : operations) {
      ZeppelinBrowser.send(socket, "{\"op\":\"" + operation + "\"}");
    }
  }

  @Test
  public void eachMessageWaitsForAllSavesBeforeIt() {
    send("A");
    held.hold(socket, first);
    send("B");
    held.hold(socket, second);
    send("C");
    assertEquals(List.of("A"), received);
    assertFalse(held.holds(mock(NotebookSocket.class), "{}"));

    first.complete(true);
    assertEquals(List.of("A", "B"), received);
    second.complete(true);
    send("D");
    assertEquals(List.of("A", "B", "C", "D"), received);
  }

  @Test
  public void aLaterSaveThatEndsFirstReleasesNothing() {
    held.hold(socket, first);
    send("A");
    held.hold(socket, second);
    send("B");
    second.complete(true);
    assertEquals(List.of(), received);
    first.complete(true);
    assertEquals(List.of("A", "B"), received);
  }

  @Test
  public void aMessageOfAnotherThreadDoesNotOvertakeThoseThatAreBeingReleased() {
    held.hold(socket, first);
    send("A", "B");
    afterMessage =
        () -> {
          afterMessage = () -> {};
          // Not by send, which would wait for the lock of the connection.
          assertTrue(
              CompletableFuture.supplyAsync(() -> held.holds(socket, "{\"op\":\"C\"}")).join());
        };
    first.complete(true);
    assertEquals(List.of("A", "B", "C"), received);
  }

  @Test
  public void errorsDoNotWait() {
    held.hold(socket, first);
    send("PARAGRAPH", "ERROR_INFO");
    assertEquals(List.of("ERROR_INFO"), received);
  }

  @Test
  public void onlyTheParagraphsOfTheNextOwnerAreShown() {
    held.hold(socket, first);
    send("PARAGRAPH", "NOTES_INFO", "PARAGRAPH_ADDED", "NOTE", "PARAGRAPH");
    first.complete(false);
    assertEquals(List.of("NOTES_INFO", "NOTE", "PARAGRAPH"), received);
  }

  @Test
  public void outputThatWaitsForASaveHasABound() {
    for (CompletableFuture<Boolean> save : List.of(first, second)) {
      received.clear();
      held.hold(socket, save);
      for (int i = 0; i < 200; i++) {
        send("PARAGRAPH_APPEND_OUTPUT");
      }
      send("PARAGRAPH");
      save.complete(true);
      // 63 messages of 32 characters reach twice the limit.
      assertEquals(63, received.indexOf("PARAGRAPH"));
    }
  }
}
