// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.EOFException;
import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.TProcessor;
import org.apache.zeppelin.clustering.shaded.thrift.TProcessorFactory;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TProtocol;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransport;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;

/**
 * Adds the handshake, timeouts and tunnels to the calls of a connection. An invalid message closes
 * that connection only.
 */
final class GuardedProcessors extends TProcessorFactory {

  private final TProcessor service;
  private final Config limits;
  private final Handshake handshake;
  private final BadConnections badConnections;
  private final Optional<TunnelServer> tunnels;

  GuardedProcessors(
      TProcessor service,
      Config limits,
      Handshake handshake,
      BadConnections badConnections,
      Optional<TunnelServer> tunnels) {
    super(service);
    this.service = service;
    this.limits = limits;
    this.handshake = handshake;
    this.badConnections = badConnections;
    this.tunnels = tunnels;
  }

  @Override
  public TProcessor getProcessor(TTransport transport) {
    RpcConnection connection = (RpcConnection) transport;
    return (in, out) -> process(connection, in, out);
  }

  private void process(RpcConnection connection, TProtocol in, TProtocol out) throws TException {
    boolean tunnel;
    try {
      connection.admit(handshake, limits.get(Fixed.RPC_READ_MS));
      connection.expect(limits.get(Fixed.RPC_IDLE_MS), limits.get(Fixed.RPC_READ_MS));
      tunnel = awaitMessage(connection);
      // The client may have been removed from the cluster while the connection was idle.
      handshake.check(connection.spoken());
    } catch (IOException | RuntimeException e) {
      // A client that only checks whether the port is open is not logged.
      if (!(e.getCause() instanceof EOFException)) {
        badConnections.report(connection.peer(), e);
      }
      throw new TTransportException(TTransportException.END_OF_FILE, "not admitted");
    }
    if (tunnel && tunnels.isPresent()) {
      carry(connection, tunnels.get());
    }
    try {
      service.process(in, out);
    } catch (TException | RuntimeException | StackOverflowError e) {
      if (connection.begun()) {
        badConnections.report(connection.peer(), e);
      }
      // Thrift's server closes the connection on END_OF_FILE, and logs nothing.
      throw new TTransportException(TTransportException.END_OF_FILE, "dropped");
    }
  }

  /** Waits for the next message. Returns true if it requests a tunnel. */
  private boolean awaitMessage(RpcConnection connection) throws TTransportException {
    try {
      return connection.beginsWith(TunnelRequest.MARK, limits.get(Fixed.RPC_IDLE_MS));
    } catch (IOException e) {
      throw new TTransportException(TTransportException.END_OF_FILE, "no data received");
    }
  }

  /** Serves a tunnel until it ends. */
  private void carry(RpcConnection connection, TunnelServer server) throws TTransportException {
    try {
      server.serve(connection, limits.get(Fixed.RPC_READ_MS));
    } catch (IOException | RuntimeException e) {
      badConnections.report(connection.peer(), e);
    }
    throw new TTransportException(TTransportException.END_OF_FILE, "the tunnel has ended");
  }
}
