// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.junit.Test;
import org.mockito.Mockito;

public class ViewsTest {

  private final List<Visit> ended = new ArrayList<>();
  private final Views views = new Views(ended::add);
  private final LocalBrowser browser = Mockito.mock(LocalBrowser.class);
  private final View view = views.of(browser);

  private Visit open(View of, String noteId, String server, String session) {
    Visit visit = of.visit(server, session, noteId);
    assertTrue(of.looksAt(noteId, visit));
    return visit;
  }

  @Test
  public void aVisitLastsUntilTheBrowserShowsAnotherNote() {
    Visit first = open(view, "n1", "a", "s");
    assertSame(first, view.visit("a", "s", null));
    assertSame("the same note again", first, open(view, "n1", "a", "s"));
    Visit beside = view.visit("b", "s", null);
    assertEquals(List.of(), ended);
    Visit second = open(view, "n2", "a", "s");
    assertEquals(List.of(first, beside), ended);
    view.looksHere();
    assertEquals(List.of(first, beside, second), ended);
    view.looksHere();
    assertEquals(3, ended.size());
  }

  /** As without the cluster, other users see only then that the browser has left. */
  @Test
  public void theVisitOfARemovedNoteLastsUntilTheBrowserOpensAnother() {
    Visit visit = open(view, "removed", "a", "s");
    view.removed("another");
    assertEquals(Optional.of("removed"), view.noteId());
    view.removed("removed");
    assertEquals(Optional.empty(), view.noteId());
    assertEquals(List.of(), ended);
    open(view, "next", "b", "s");
    assertEquals(List.of(visit), ended);
  }

  /** Otherwise a late message that ends the first visit would end the second one. */
  @Test
  public void aBrowserThatReturnsToAServerBeginsANewVisit() {
    Visit first = open(view, "x", "a", "s");
    open(view, "y", "b", "s");
    assertNotEquals(first.number(), open(view, "x", "a", "s").number());
  }

  @Test
  public void aNoteThatOpensLateDoesNotReplaceTheOneOpenedAfterIt() {
    Visit slow = view.visit("a", "s", "x");
    open(view, "y", "b", "s");
    assertFalse(view.looksAt("x", slow));
    assertEquals(Optional.of("y"), view.noteId());
    assertEquals(Optional.of("b"), view.server());
  }

  @Test
  public void aRetryBelongsToTheSameVisit() {
    Visit visit = view.visit("a", "s", "x");
    assertSame(visit, view.visit("a", "s", "x"));
    view.refused("x", visit);
    assertEquals(List.of(visit), ended);
    assertNotEquals(visit, view.visit("a", "s", "x"));
  }

  @Test
  public void aNoteIsNotShownAfterOpeningItFailed() {
    Visit present = open(view, "n", "a", "s");
    Visit failed = view.visit("b", "s", "x");
    view.failed("x");
    view.failed("n");
    assertEquals(List.of(failed), ended);
    assertFalse(view.looksAt("x", failed));
    assertSame(present, view.visit("a", "s", null));
  }

  @Test
  public void aNoteIsNotReopenedWhileTheBrowserOpensAnother() {
    open(view, "n", "a", "s");
    view.visit("b", "s", null);
    Mockito.when(browser.reopen("n")).thenReturn(false);
    assertFalse(view.reopen("n"));
    view.visit("a", "s", "x");
    assertTrue(view.reopen("n"));
    Mockito.verify(browser, Mockito.times(1)).reopen("n");
  }

  @Test
  public void aBrowserThatLosesAccessToItsNoteShowsNone() {
    Visit visit = open(view, "x", "a", "s");
    view.refused("x", view.visit("a", "s", "x"));
    assertEquals(List.of(visit), ended);
    assertEquals(Optional.empty(), view.noteId());
  }

  @Test
  public void aDisconnectedBrowserHasNoVisits() {
    Visit first = open(view, "x", "a", "s");
    Visit second = open(view, "y", "b", "s");
    assertEquals(Optional.of(first), views.numbered(first.number()));
    views.remove(browser);
    assertEquals(List.of(first, second), ended);
    assertEquals(Optional.empty(), views.numbered(first.number()));
    assertEquals(Optional.empty(), views.numbered(second.number()));
    assertEquals(Optional.empty(), views.known(browser));
  }

  @Test
  public void onlyTheLastFormerVisitsAreKept() {
    Visit first = open(view, "x", "a", "s");
    for (int i = 0; i < 100; i++) {
      open(view, "x", "a" + i, "s");
    }
    assertEquals(Optional.empty(), views.numbered(first.number()));
    Visit last = ended.get(ended.size() - 1);
    assertEquals(Optional.of(last), views.numbered(last.number()));
  }

  @Test
  public void browsersAreFoundByNoteAndByServer() {
    View other = views.of(Mockito.mock(LocalBrowser.class));
    open(view, "n", "a", "s");
    open(other, "m", "a", "t");
    assertEquals(List.of(view), views.lookingAt("n"));
    assertEquals(Set.of(view, other), Set.copyOf(views.lookingOn("a")));
    view.looksHere();
    assertEquals(List.of(), views.lookingAt("n"));
  }

  @Test
  public void browsersOfAFormerSessionAreFoundUntilTheyReopenTheirNote() {
    assertEquals(List.of(), views.before("s"));
    open(view, "n", "a", "s");
    assertEquals(List.of(), views.before("s"));
    assertEquals(List.of(view), views.before("t"));
    view.visit("b", "t", null);
    assertEquals("a message to another server does not count", List.of(view), views.before("t"));
    view.looksAt("n", view.visit("a", "t", null));
    assertEquals(List.of(), views.before("t"));
    view.looksHere();
    assertEquals(List.of(), views.before("u"));
  }
}
