// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.junit.Test;

public class PeerClientTest {

  private static final String PAUSED = "localhost:1";
  private static final String ALIVE = "localhost:2";

  @Test
  public void closingAConnectionDoesNotBlockTheOthers() throws Exception {
    CountDownLatch closing = new CountDownLatch(1);
    CountDownLatch closed = new CountDownLatch(1);
    CountDownLatch again = new CountDownLatch(1);
    RaftClientRpc rpc = mock(RaftClientRpc.class);
    when(rpc.sendRequestAsyncUnordered(any()))
        .thenAnswer(call -> CompletableFuture.failedFuture(new IllegalStateException("broken")));
    when(rpc.handleException(any(RaftPeerId.class), any(), anyBoolean()))
        .thenAnswer(
            call -> {
              if (call.getArgument(0).equals(RaftOptions.peerId(PAUSED))) {
                closing.countDown();
                closed.await(1, TimeUnit.MINUTES);
              } else {
                again.countDown();
              }
              return true;
            });
    Config settings =
        TestConfig.server(PAUSED, ALIVE, "localhost:3").with(Settings.SERVER, "localhost:3");
    PeerClient peers =
        new PeerClient(
            settings,
            new CurrentMembers(settings, () -> null),
            request -> null,
            rpc,
            () -> ClusterIdentity.NEW);
    try {
      peers.ask(PAUSED, RaftClientRequest.readRequestType(), new byte[0], 1_000);
      assertTrue(closing.await(30, TimeUnit.SECONDS));
      peers.ask(ALIVE, RaftClientRequest.readRequestType(), new byte[0], 1_000);
      assertTrue("the second connection waits for the first", again.await(30, TimeUnit.SECONDS));
    } finally {
      closed.countDown();
      peers.close();
    }
  }
}
