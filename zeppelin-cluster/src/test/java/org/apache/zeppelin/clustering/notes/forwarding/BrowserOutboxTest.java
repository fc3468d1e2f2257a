// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.After;
import org.junit.Test;
import org.mockito.Mockito;

public class BrowserOutboxTest {

  private static final String LARGE = "x".repeat(1_000_000);

  private ExecutorService threads = Executors.newCachedThreadPool();
  private final ClusterService.Iface server = Mockito.mock(ClusterService.Iface.class);
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private int failures;
  private int errors;
  private int missingThreads;
  private boolean gap;

  @After
  public void end() {
    threads.shutdownNow();
  }

  private synchronized void receive(BrowserTexts texts) throws Exception {
    if (failures > 0) {
      failures--;
      throw new UnavailableException("starting");
    }
    if (errors > 0) {
      errors--;
      throw new OutOfMemoryError("on purpose");
    }
    gap |= texts.isGap();
    for (BrowserText text : texts.getTexts()) {
      if (text.getText().equals(LARGE) || text.getText().equals("refused")) {
        refusals.incrementAndGet();
        throw new RefusedException("too large");
      }
      TextQueue.browsers(text).forEach(number -> received.add(number + " " + text.getText()));
    }
  }

  private void execute(Runnable work) {
    if (missingThreads > 0) {
      missingThreads--;
      throw new OutOfMemoryError("unable to create native thread, on purpose");
    }
    threads.execute(work);
  }

  private BrowserOutbox outbox() throws Exception {
    Peers peers = Mockito.mock(Peers.class);
    Mockito.when(peers.callIdempotent(Mockito.any(), Mockito.anyLong(), Mockito.any()))
        .then(call -> ((RpcCall<?>) call.getArgument(2)).call(server));
    Mockito.when(
            peers.callUntilAnswered(
                Mockito.any(), Mockito.anyLong(), Mockito.any(), Mockito.any(), Mockito.any()))
        .thenCallRealMethod();
    Mockito.doAnswer(
            call -> {
              receive(call.getArgument(0));
              return null;
            })
        .when(server)
        .browserTexts(Mockito.any());
    return new BrowserOutbox(
        "target",
        "self",
        "life",
        peers,
        () -> true,
        this::execute,
        Config.DEFAULTS.with(Fixed.NOTE_CALL_MS, 1_000).with(Fixed.WAITING_TEXTS_MAX, 1_000),
        sentence -> "error: " + sentence);
  }

  private static void send(BrowserOutbox outbox, long number, String text) {
    outbox.add(new BrowserText(number, text));
    outbox.send();
  }

  @Test
  public void aRefusedLargeMessageIsReplacedByAnErrorForEachOfItsBrowsers() throws Exception {
    BrowserOutbox outbox = outbox();
    outbox.add(new BrowserText(2, LARGE));
    send(outbox, 1, LARGE);
    Await.until("the texts", () -> received.size() >= 2);
    send(outbox, 1, "next");
    Await.until("the texts", () -> received.size() >= 3);
    assertEquals(List.of("2 error: too large", "1 error: too large", "1 next"), received);
    assertEquals(1, refusals.get());
  }

  @Test
  public void theNextBatchReportsThatSmallMessagesWereRefused() throws Exception {
    BrowserOutbox outbox = outbox();
    send(outbox, 1, "refused");
    Await.until("the refusal", () -> refusals.get() >= 1);
    send(outbox, 2, "next");
    Await.until("the texts", () -> received.size() >= 1);
    assertEquals(List.of("2 next"), received);
    assertTrue(gap);
  }

  @Test
  public void deliveryIsRetriedWhileTheServerIsStarting() throws Exception {
    failures = 2;
    BrowserOutbox outbox = outbox();
    send(outbox, 1, "a");
    send(outbox, 1, "b");
    Await.until("the texts", () -> received.size() >= 2);
    assertEquals(List.of("1 a", "1 b"), received);
  }

  @Test
  public void anErrorLosesOnlyTheMessagesOfItsBatch() throws Exception {
    // Each batch ends before the next message, which could otherwise share its thread.
    threads = MoreExecutors.newDirectExecutorService();
    errors = 1;
    BrowserOutbox outbox = outbox();
    send(outbox, 1, "lost");
    missingThreads = 1;
    send(outbox, 2, "lost");
    send(outbox, 3, "next");
    Await.until("the texts", () -> received.size() >= 1);
    assertEquals("3 next", received.get(received.size() - 1));
    assertTrue("the next batch reports the gap", gap);
  }
}
