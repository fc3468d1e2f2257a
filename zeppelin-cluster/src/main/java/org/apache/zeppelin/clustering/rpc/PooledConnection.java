// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;

/** A connection to another server, with its Thrift client. Used by one thread at a time. */
final class PooledConnection extends RpcConnection {

  private final InetSocketAddress peer;
  private final ClusterService.Client client;
  private volatile boolean cut;

  PooledConnection(
      InetSocketAddress peer,
      Socket connected,
      Socket spoken,
      int maxCallBytes,
      CallIdentity identity,
      LongSupplier nanoTicker,
      Consumer<PooledConnection> onClose)
      throws TTransportException {
    super(connected, spoken, nanoTicker, closed -> onClose.accept((PooledConnection) closed));
    this.peer = peer;
    this.client =
        new ClusterService.Client(
            new FragmentProtocol(
                new FragmentTransport(this, maxCallBytes),
                maxCallBytes,
                Integer.MAX_VALUE,
                identity));
  }

  /** As dialled, not resolved. */
  @Override
  InetSocketAddress peer() {
    return peer;
  }

  ClusterService.Iface client() {
    return client;
  }

  /** Closes the connection during a call, which then fails. Any thread can call this. */
  void cut() {
    cut = true;
    close();
  }

  boolean isCut() {
    return cut;
  }
}
