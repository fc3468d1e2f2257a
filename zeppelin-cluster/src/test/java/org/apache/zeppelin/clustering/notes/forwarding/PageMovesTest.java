// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.servers.Drain;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** The first server owns the note, and a page on the second one edits it. */
@Category(Slow.class)
public class PageMovesTest extends NoteServers {
  private final MoveHost host = mock(MoveHost.class);
  private final List<String> edits = new ArrayList<>();
  private FakeZeppelin.Browser page;

  @Before
  public void open() throws Exception {
    when(host.aloneMillis()).thenReturn(1L);
    when(host.takesNotes()).thenReturn(true);
    when(host.isPortable(NOTE)).thenReturn(true);
    when(host.rounds(NOTE)).thenReturn("page:7");
    servers.forEach(server -> server.notes.followPages(host));
    servers.get(0).notes.owners().take(NOTE);
    openOn(1);
  }

  private void openOn(int server) throws Exception {
    await("the claim", () -> servers.get(server).notes.owners().known(NOTE).isPresent());
    page = browsers.get(server);
    page.say(NOTE, false, "open");
    await("the note", () -> !page.heard.isEmpty());
  }

  /** Returns whether the note has left the first server. */
  private boolean edit() throws Exception {
    String text = "edit" + edits.size();
    edits.add(text);
    page.say(NOTE, true, text);
    await(text, () -> page.heard.toString().contains(text));
    return !servers.get(0).notes.owners().owns(NOTE);
  }

  private void assertStays() throws Exception {
    int end = edits.size() + 8;
    await("the edits", () -> edit() || edits.size() == end);
    assertTrue(servers.get(0).notes.owners().owns(NOTE));
  }

  @OnRaft
  @Test
  public void pageGetsOnlyItsEditsWhileTheNoteMoves() throws Exception {
    await("the move", this::edit);
    await("the end of the visit", () -> servers.get(0).remoteBrowsers() == 0);
    edit();

    assertTrue(servers.get(1).notes.owners().owns(NOTE));
    assertEquals(edits, storage.get(NOTE));
    assertEquals(edits, page.heard.subList(1, page.heard.size()));
    verify(host).continueRounds(NOTE, "page:7");
  }

  @Test
  public void eachObstacleKeepsTheNote() throws Exception {
    servers.get(0).busy.add(NOTE);
    assertStays();
    servers.get(0).busy.clear();

    when(host.isPortable(NOTE)).thenReturn(false);
    assertStays();
    when(host.isPortable(NOTE)).thenReturn(true);

    when(host.takesNotes()).thenReturn(false);
    assertStays();
    when(host.takesNotes()).thenReturn(true);

    when(host.aloneMillis()).thenReturn(0L);
    assertStays();
    when(host.aloneMillis()).thenReturn(1L);

    nodes.get(0).servers.drain(nodes.get(1).id, Drain.STAY);
    nodes.get(0).metadata.get("note/" + NOTE).join();
    assertStays();
    nodes.get(0).servers.undrain(nodes.get(1).id);
    await("the move", this::edit);
  }

  @Test
  public void noEditIsLostIfAThirdServerClaimsTheReleasedNote() throws Exception {
    loseTheClaimTo(2);
  }

  @Test
  public void pageGetsTheNoteIfAnotherRequestOfItsServerClaimsIt() throws Exception {
    loseTheClaimTo(1);
  }

  private void loseTheClaimTo(int server) throws Exception {
    when(host.takesNotes())
        .thenAnswer(
            call -> {
              servers.get(server).notes.owners().take(NOTE);
              return true;
            });

    await("the release", this::edit);
    await("the note", () -> page.heard.stream().anyMatch(text -> text.startsWith("note edit0")));

    assertTrue(servers.get(server).notes.owners().owns(NOTE));
    assertEquals(edits, storage.get(NOTE));
    verify(host, never()).continueRounds(NOTE, "page:7");
  }
}
