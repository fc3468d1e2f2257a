// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.mockito.Mockito;

public class RemoteBrowsersTest {

  private static final BrowserCall CALL = new BrowserCall("note", false, true, "ann", "{}");

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Metadata metadata = Mockito.mock(Metadata.class);
  private final BrowserRef browser = new BrowserRef("other", "session", 1);
  private final AtomicInteger ended = new AtomicInteger();
  private final RemoteBrowser.Factory factory = Mockito.mock(RemoteBrowser.Factory.class);
  private final RemoteBrowsers browsers =
      new RemoteBrowsers(
          "self",
          metadata,
          Mockito.mock(Peers.class),
          factory,
          threads,
          Config.DEFAULTS
              .with(Fixed.HANDLING_MS, 60_000)
              .with(Fixed.NOTE_CALL_MS, 1_000)
              .with(Fixed.WAITING_TEXTS_MAX, 1_000)
              .with(Settings.RPC_THREADS_MAX, 8));

  @Before
  public void openSession() {
    MetadataView view = Mockito.mock(MetadataView.class);
    Mockito.when(view.session("session")).thenReturn(Optional.of(new Session()));
    Mockito.when(metadata.local()).thenReturn(view);
  }

  @After
  public void end() {
    threads.shutdownNow();
  }

  private void receive() throws Exception {
    browsers.receive(new BrowserMessage().setBrowser(browser), CALL, ended::incrementAndGet);
  }

  /** Otherwise this server could never release the note. */
  @Test
  public void theUseOfTheNoteEndsWhenZeppelinIsStillStarting() {
    Mockito.when(factory.open(Mockito.any(), Mockito.any()))
        .thenThrow(new IllegalStateException("Zeppelin is still starting"));
    assertThrows(IllegalStateException.class, this::receive);
    assertEquals(1, ended.get());
  }

  @Test
  public void aBrowserThatComesBackGetsAnotherRemoteBrowser() throws Exception {
    RemoteBrowser first = Mockito.mock(RemoteBrowser.class);
    RemoteBrowser second = Mockito.mock(RemoteBrowser.class);
    Mockito.when(factory.open(Mockito.any(), Mockito.any())).thenReturn(first, second);
    receive();
    browsers.left(browser);
    receive();
    Mockito.verify(first).receive(CALL);
    Mockito.verify(second).receive(CALL);
    assertEquals(2, ended.get());
  }
}
