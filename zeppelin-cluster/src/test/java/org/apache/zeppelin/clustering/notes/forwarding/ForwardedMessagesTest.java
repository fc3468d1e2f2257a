// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Browsers of three servers send messages to the owner of a note, and receive its messages. */
public class ForwardedMessagesTest extends NoteServers {

  /** Otherwise the text that the user types would go into the wrong note. */
  @Category(Slow.class)
  @Test
  public void aSlowNoteIsNotShownInPlaceOfTheNoteOpenedAfterIt() throws Exception {
    storage.put("slow", List.of());
    browsers.get(0).say("slow", false, "open");
    browsers.get(1).say(NOTE, false, "open");
    FakeZeppelin.Browser other = servers.get(2).browser();
    other.say("slow", false, "open");
    browsers.get(0).say("slow", true, "text of the slow note");
    for (String second : List.of("of this server", NOTE)) {
      if (!storage.has(second)) {
        storage.put(second, List.of());
      }
      CountDownLatch reading = new CountDownLatch(1);
      servers.get(0).slow.put("slow", reading);
      FakeZeppelin.Browser browser = servers.get(2).browser();
      browser.say("slow", false, "open");
      browser.say(second, false, "open");
      await("the browser shows the second note", () -> browser.heard.equals(List.of("note ")));
      reading.countDown();
      await("the first opening has ended", () -> servers.get(0).remoteBrowsers() == 1);
      String edit = "edit after " + second;
      browsers.get(0).say("slow", true, edit);
      // The owner sends this edit after the slow note.
      await("the edit has arrived", () -> other.edits().contains(edit));
      assertEquals(List.of("note "), browser.heard);
    }
  }

  @Test
  public void aBrowserThatCannotOpenAnotherNoteKeepsTheFirst() throws Exception {
    openAll();
    FakeZeppelin.Browser browser = browsers.get(2);
    browser.say("gone", false, "open");
    browsers.get(0).say(NOTE, true, "edit");
    await("the edit has arrived", () -> browser.edits().equals(List.of("edit")));
  }

  @Test
  public void allBrowsersReceiveConcurrentEditsOnceInTheSameOrder() throws Exception {
    openAll();
    threads.runAll(150, 3, i -> browsers.get(i % 3).say(NOTE, true, i % 3 + "-" + i / 3));
    List<String> order = storage.get(NOTE);
    assertEquals(150, order.size());
    for (FakeZeppelin.Browser browser : browsers) {
      await("the browser has all edits", () -> browser.edits().size() >= 150);
      assertEquals(order, browser.edits());
    }
  }

  @Test
  public void largeEditsReachTheBrowsersOfAllServers() throws Exception {
    openAll();
    String large = "0123456789".repeat(2_000_000);
    browsers.get(1).say(NOTE, true, large);
    browsers.get(2).say(NOTE, true, "small");
    for (FakeZeppelin.Browser browser : browsers) {
      await("the browser has both edits", () -> browser.edits().equals(List.of(large, "small")));
    }
  }

  @Category(Slow.class)
  @Test
  public void remoteBrowsersEndWithTheirBrowserOrServer() throws Exception {
    openAll();
    assertEquals(2, servers.get(0).remoteBrowsers());
    browsers.get(1).leave();
    await("the remote browser has ended", () -> servers.get(0).remoteBrowsers() == 1);
    nodes.get(2).crash();
    await(
        "the remote browsers of the dead server have ended",
        () -> servers.get(0).remoteBrowsers() == 0);
  }

  @Test
  public void cleanupEndsARemoteBrowserWhoseEndWasNotReported() throws Exception {
    openAll();
    Semaphore lost = new Semaphore(0);
    servers.get(0).uponLeft =
        () -> {
          lost.release();
          return false;
        };
    browsers.get(1).leave();
    lost.acquire();
    servers.get(0).uponLeft = () -> true;
    servers.get(0).notes.cleanUp();
    await("the remote browser has ended", () -> servers.get(0).remoteBrowsers() == 1);
    browsers.get(0).say(NOTE, true, "a");
    await("the other browser has the edit", () -> browsers.get(2).edits().equals(List.of("a")));
  }

  /** The owner receives the end of the first visit during the second one. */
  @Test
  public void aBrowserThatReturnsToANoteReceivesItsEdits() throws Exception {
    storage.put("other", List.of());
    browsers.get(0).say(NOTE, false, "open");
    browsers.get(1).say("other", false, "open");
    CountDownLatch returned = new CountDownLatch(1);
    Semaphore ended = new Semaphore(0);
    servers.get(0).uponLeft =
        () -> {
          Await.open(returned);
          ended.release();
          return true;
        };
    FakeZeppelin.Browser browser = browsers.get(2);
    for (String noteId : List.of(NOTE, "other", NOTE)) {
      browser.say(noteId, false, "open");
    }
    returned.countDown();
    ended.acquire();
    await("one remote browser is left", () -> servers.get(0).remoteBrowsers() == 1);
    browsers.get(0).say(NOTE, true, "a");
    await("the browser has the edit", () -> browser.edits().equals(List.of("a")));
  }

  /** The owner closes the remote browser with the session, even if the interruption was short. */
  @Test
  public void aBrowserReceivesEditsAfterItsServerOpensANewSession() throws Exception {
    browsers.get(1).say(NOTE, false, "open");
    openAll();
    // Send many edits, so that the sequence numbers in the new session are lower than these.
    List<String> edits = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      edits.add("before " + i);
      browsers.get(1).say(NOTE, true, "before " + i);
      await("the browser has the edits", () -> browsers.get(0).edits().equals(edits));
    }
    TestNode node = nodes.get(0);
    String former = node.servers.session().get();
    long openings = openings(browsers.get(0));
    node.metadata.commit(List.of(Commands.expire(former))).get();
    await(
        "the server has a new session",
        () -> node.servers.session().filter(s -> !s.equals(former)).isPresent());
    await("the browser has opened the note again", () -> openings(browsers.get(0)) > openings);
    browsers.get(1).say(NOTE, true, "a");
    edits.add("a");
    await("the browser has the edit", () -> browsers.get(0).edits().equals(edits));
  }

  private static long openings(FakeZeppelin.Browser browser) {
    return browser.heard.stream().filter(text -> text.startsWith("note ")).count();
  }
}
