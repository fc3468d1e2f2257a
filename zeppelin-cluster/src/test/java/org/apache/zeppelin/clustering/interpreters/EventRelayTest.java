// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.Before;
import org.junit.Test;
import org.mockito.Mockito;
import org.mockito.stubbing.OngoingStubbing;

public class EventRelayTest {

  private static final byte[] ANSWER = {42};

  private final Peers peers = Mockito.mock(Peers.class);
  private final EventRelay relay = new EventRelay(peers, "self", 1_000);

  @Before
  public void retry() throws Exception {
    Mockito.when(
            peers.callUntilAnswered(
                Mockito.any(), Mockito.anyLong(), Mockito.any(), Mockito.any(), Mockito.any()))
        .thenCallRealMethod();
    Mockito.when(peers.isListed("other")).thenReturn(true);
  }

  private OngoingStubbing<Object> calls() throws Exception {
    return Mockito.when(peers.callIdempotent(Mockito.any(), Mockito.anyLong(), Mockito.any()));
  }

  private static EventCall event(byte[] message) {
    return new EventCall().setInterpreterGroupId("group").setMessage(message);
  }

  private byte[] deliver() throws IOException {
    return relay.deliver("other", event(new byte[1]));
  }

  @Test
  public void anEventIsRetriedUntilItIsAnswered() throws Exception {
    calls().thenThrow(new UnavailableException("starting")).thenReturn(ByteBuffer.wrap(ANSWER));
    assertArrayEquals(ANSWER, deliver());
  }

  /** The answer can be lost while other paragraphs print thousands of lines. */
  @Test
  public void anEventIsHandledOnceIfItIsRepeatedAfterManyOthers() throws Exception {
    List<ByteBuffer> handled = new ArrayList<>();
    EventInbox inbox =
        new EventInbox(
            call -> {
              handled.add(ByteBuffer.wrap(call.getMessage()));
              return ANSWER;
            },
            3);
    ClusterService.Iface other = Mockito.mock(ClusterService.Iface.class);
    Mockito.when(other.deliverEvent(Mockito.any()))
        .then(call -> ByteBuffer.wrap(inbox.take(call.getArgument(0))));
    AtomicBoolean lost = new AtomicBoolean();
    calls()
        .then(
            call -> {
              Object answer = call.<RpcCall<?>>getArgument(2).call(other);
              if (lost.compareAndSet(false, true)) {
                for (int i = 0; i < 100; i++) {
                  deliver();
                }
                throw new UnavailableException("the answer is lost");
              }
              return answer;
            });
    byte[] first = {1};
    assertArrayEquals(ANSWER, relay.deliver("other", event(first)));
    assertEquals(1, Collections.frequency(handled, ByteBuffer.wrap(first)));
    assertEquals(101, handled.size());
  }

  @Test
  public void aRefusedEventIsNotRetried() throws Exception {
    calls().thenThrow(new RefusedException("not allowed")).thenReturn(ByteBuffer.wrap(ANSWER));
    String message = assertThrows(IOException.class, this::deliver).getMessage();
    assertEquals("other refused an event of group: not allowed", message);
  }

  @Test
  public void anEventFailsWhenItsServerLeavesTheCluster() throws Exception {
    calls()
        .then(
            call -> {
              Mockito.when(peers.isListed("other")).thenReturn(false);
              throw new UnavailableException("stopping");
            });
    String message = assertThrows(IOException.class, this::deliver).getMessage();
    assertTrue(message, message.startsWith("other left the cluster"));
  }

  @Test
  public void anEventFailsWhenThisServerStops() throws Exception {
    relay.close();
    String message = assertThrows(IOException.class, this::deliver).getMessage();
    assertTrue(message, message.endsWith("this server is stopping"));
  }
}
