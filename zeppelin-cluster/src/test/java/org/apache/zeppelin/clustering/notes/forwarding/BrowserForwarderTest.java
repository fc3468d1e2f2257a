// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Test;

public class BrowserForwarderTest {

  private final OwnerCalls owners = mock(OwnerCalls.class);
  private final Views views = new Views(visit -> {});
  private final LocalBrowser browser = mock(LocalBrowser.class);
  private final UserRequests forwarder =
      new UserRequests(
          mock(Servers.class),
          owners,
          null,
          new NoteUses(() -> 0),
          views,
          null,
          mock(PageMoves.class),
          "release",
          null);

  private void fail(boolean opensNote) {
    BrowserCall call = new BrowserCall("note", false, opensNote, "ann", "text");
    assertThrows(IOException.class, () -> forwarder.forward(browser, call));
  }

  /**
   * After the loss of an owner, the cluster opens the note again while its user continues to work.
   */
  @Test
  public void aNoteStillOpensWhenAnotherMessageAboutItFails() throws Exception {
    when(owners.call(any(), anyBoolean(), any())).thenThrow(new IOException("on purpose"));
    View view = views.of(browser);
    Visit opens = view.visit("next", "session", "note");
    fail(false);
    assertTrue(view.looksAt("note", opens));
  }

  @Test
  public void aNoteIsNotShownAfterOpeningItFailed() throws Exception {
    when(owners.call(any(), anyBoolean(), any())).thenThrow(new IOException("on purpose"));
    View view = views.of(browser);
    Visit opens = view.visit("next", "session", "note");
    fail(true);
    assertFalse(view.looksAt("note", opens));
  }
}
