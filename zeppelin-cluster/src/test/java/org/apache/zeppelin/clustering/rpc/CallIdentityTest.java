// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.junit.Test;

/** Checks that the service port serves only the own cluster. */
public class CallIdentityTest extends RpcPorts {

  private static final ClusterIdentity OURS = ClusterIdentity.NEW.completed(1);

  private static RpcSockets sockets(ClusterIdentity identity) {
    return RpcSockets.plain().of(() -> identity, identity::matches);
  }

  private void call(ClusterIdentity identity, int port) throws TException {
    RpcClients clients = clients(sockets(identity));
    for (int onOneConnection = 0; onOneConnection < 2; onOneConnection++) {
      clients.call(LOOPBACK, port, 60_000, FakeService.CHECK);
    }
  }

  @Test
  public void aCallOfAnotherClusterIsRefusedAndNotExecuted() throws Exception {
    Config limits =
        TestLimits.SMALL.with(Fixed.RPC_IDLE_MS, 600_000).with(Fixed.RPC_READ_MS, 60_000);
    int port = serve(0, limits, sockets(OURS)).port();
    for (ClusterIdentity other : List.of(ClusterIdentity.NEW.completed(2), ClusterIdentity.NONE)) {
      String reason = assertThrows(RefusedException.class, () -> call(other, port)).getMessage();
      assertTrue(reason, reason.contains("another cluster, with the identity " + OURS));
    }
    assertEquals(0, service.calls.get());
    call(OURS, port);
    assertEquals(2, service.calls.get());
  }
}
