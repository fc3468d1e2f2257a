// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.ConnectException;
import java.security.SignatureException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLHandshakeException;
import org.apache.zeppelin.clustering.metadata.Await;
import org.junit.Test;

public class ReachabilityTest {

  @Test
  public void theReasonContainsTheRootCause() {
    assertEquals(
        "io exception: java.net.ConnectException: Connection refused",
        Reachability.reason(
            new IOException(
                "io exception\nChannel Pipeline: []", new ConnectException("Connection refused"))));
    assertEquals("it is closed", Reachability.reason(new IOException("it is closed")));
    assertEquals("null", Reachability.reason(new IOException()));
  }

  @Test
  public void aFailedTlsHandshakeNamesTheSettingsToCheck() {
    Throwable handshake = new SSLHandshakeException("General problem");
    handshake.initCause(new SignatureException("Signature does not match."));
    String reason =
        Reachability.reason(new IOException("io exception\nChannel Pipeline: []", handshake));
    for (String part :
        new String[] {
          "zeppelin.cluster.secret.file", "zeppelin.cluster.tls.authority", "does not match"
        }) {
      assertTrue(reason, reason.contains(part));
    }
    assertEquals(reason, 1, reason.lines().count());
  }

  @Test
  public void aRemovedServerDoesNotStayUnreachable() throws Exception {
    List<String> others = new CopyOnWriteArrayList<>(List.of("good:1", "gone:1"));
    AtomicInteger polls = new AtomicInteger();
    PeerStatusClient client = mock(PeerStatusClient.class);
    when(client.ask("good:1"))
        .thenAnswer(
            call -> {
              polls.incrementAndGet();
              return null;
            });
    when(client.ask("gone:1")).thenThrow(new ConnectException("Connection refused"));
    Reachability reachability =
        new Reachability("self:1", () -> others, List::of, client, status -> {}, server -> {});
    reachability.start();
    try {
      Await.until(
          "the server is unreachable", () -> reachability.missing().equals(List.of("gone:1")));
      others.remove("gone:1");
      int before = polls.get();
      Await.until("the other server was polled twice", () -> polls.get() > before + 1);
      CountDownLatch closed = new CountDownLatch(1);
      doAnswer(
              call -> {
                closed.await();
                return null;
              })
          .when(client)
          .ask("gone:1");
      others.add("gone:1");
      assertEquals("no answer is known yet", List.of(), reachability.missing());
    } finally {
      reachability.close();
    }
  }

  @Test
  public void anAddedServerIsJoiningAtOnceAndUntilItFails() throws Exception {
    List<String> others = new CopyOnWriteArrayList<>(List.of("old:1"));
    PeerStatusClient client = mock(PeerStatusClient.class);
    AtomicBoolean runs = new AtomicBoolean(true);
    Semaphore polls = new Semaphore(0);
    when(client.ask("new:1")).then(call -> answer(polls, runs.get()));
    Reachability reachability =
        new Reachability("self:1", () -> others, List::of, client, status -> {}, server -> {});
    reachability.start();
    try {
      others.add("new:1");
      assertEquals(List.of("new:1"), reachability.returned());
      Await.until("two polls", () -> polls.tryAcquire(2));
      assertEquals(List.of("new:1"), reachability.returned());
      runs.set(false);
      Await.until("the failure", () -> reachability.returned().isEmpty());
    } finally {
      reachability.close();
    }
  }

  private static PeerStatus answer(Semaphore polls, boolean runs) throws ConnectException {
    polls.release();
    if (!runs) {
      throw new ConnectException("Connection refused");
    }
    return null;
  }

  @Test
  public void onlyAServerThatHasAnsweredHasATimeOfSilence() throws Exception {
    PeerStatusClient client = mock(PeerStatusClient.class);
    AtomicBoolean runs = new AtomicBoolean(true);
    Semaphore polls = new Semaphore(0);
    when(client.ask("lost:1")).then(call -> answer(polls, runs.get()));
    when(client.ask("off:1")).thenThrow(new ConnectException("Connection refused"));
    List<String> others = List.of("lost:1", "off:1");
    Reachability reachability =
        new Reachability("self:1", () -> others, List::of, client, status -> {}, server -> {});
    reachability.start();
    try {
      Await.until("an answer", polls::tryAcquire);
      runs.set(false);
      Await.until("both failures", () -> reachability.missing().equals(others));
      assertEquals(Set.of("lost:1"), reachability.silences().keySet());
      runs.set(true);
      Await.until("the return", () -> reachability.silences().isEmpty());
    } finally {
      reachability.close();
    }
  }
}
