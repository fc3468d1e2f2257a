// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Test;

/** Compares what pages learn about each other with what Zeppelin's own broadcasts tell them. */
public class CollaborationStatusTest {

  private final ManualReconciler background = new ManualReconciler();
  private final Broadcasts broadcasts =
      new Broadcasts(page -> false, Runnable::run, background.reconciler);
  private final ConnectionManager plain = new ConnectionManager(null);
  private final ConnectionManager hooked =
      new ConnectionManager(null) {
        @Override
        public void broadcast(String noteId, Message message) {
          broadcasts.send(this, noteId, message, null);
        }
      };

  private static final class Connection extends NotebookSocket {
    private final List<String> received = new ArrayList<>();

    Connection(String user) {
      super(null, "", null);
      setUser(user);
    }

    @Override
    public synchronized void send(String text) {
      received.add(text);
    }

    /** The sorted words of the last message, because the users have no order. */
    List<String> last() {
      String[] words = Iterables.getLast(received, "").split("\\W+", -1);
      return Stream.of(words).sorted().collect(Collectors.toList());
    }

    @Override
    public String toString() {
      return getUser();
    }
  }

  /** The same page on both kinds of server. */
  private final class Page {
    private final Connection ours;
    private final Connection zeppelins;

    Page(int user) {
      ours = new Connection("user" + user);
      zeppelins = new Connection("user" + user);
    }

    /** A page forgets its status when it leaves a note, also for the same one. */
    void leave() {
      hooked.removeConnectionFromAllNote(ours);
      plain.removeConnectionFromAllNote(zeppelins);
      ours.received.clear();
      zeppelins.received.clear();
    }

    void open(String noteId) {
      ours.received.clear();
      hooked.addNoteConnection(noteId, ours);
      plain.addNoteConnection(noteId, zeppelins);
    }
  }

  private List<Page> pages(int count) {
    return IntStream.range(0, count).mapToObj(Page::new).collect(Collectors.toList());
  }

  @Test
  public void eachPageOfACrowdGetsTheNamesOnceAfterItHasArrived() {
    Page elsewhere = new Page(0);
    elsewhere.open("other");
    List<Page> crowd = pages(100);
    crowd.forEach(page -> page.open("dashboard"));
    background.pass(CollaborationStatus.MERGE_MILLIS);

    assertEquals(1, elsewhere.ours.received.size());
    for (Page page : crowd.subList(CollaborationStatus.FEW_PAGES, crowd.size())) {
      assertTrue(page.ours.received.size() + " messages", page.ours.received.size() <= 2);
    }
    crowd.forEach(page -> assertEquals(page.zeppelins.last(), page.ours.last()));
  }

  @Test
  public void onlyTheNamesInACrowdAreLate() {
    Random random = new Random(1);
    List<Page> pages = pages(3 * CollaborationStatus.FEW_PAGES);
    boolean late = false;
    for (int step = 0; step < 2_000; step++) {
      Page moving = pages.get(random.nextInt(pages.size()));
      // The note "a" has a crowd about half of the time, and the others never.
      int choice = random.nextInt(20);
      if (choice < 9) {
        moving.open(choice < 7 ? "a" : "note" + choice);
        assertEquals(moving.zeppelins.last(), moving.ours.last());
      } else {
        moving.leave();
      }
      boolean pause = random.nextInt(10) == 0;
      background.pass(pause ? CollaborationStatus.MERGE_MILLIS : 0);
      for (Page page : pages) {
        List<String> expected = page.zeppelins.last();
        if (!expected.equals(page.ours.last())) {
          late = true;
          assertFalse("step " + step, pause);
          assertEquals("a", hooked.getAssociatedNoteId(page.ours));
          assertTrue(expected.contains("true") && page.ours.last().contains("true"));
        }
      }
    }
    assertTrue("no crowd was tested", late);
  }
}
