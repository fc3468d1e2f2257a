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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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
}
