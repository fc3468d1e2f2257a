// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.util.function.Consumer;

/**
 * A connection to an interpreter process that another server forwards. The part between the servers
 * uses TLS.
 */
public final class Tunnel implements Closeable {

  private final String carrier;
  private final RpcSockets.Line line;
  private final Consumer<Tunnel> onClose;

  Tunnel(String carrier, RpcSockets.Line line, Consumer<Tunnel> onClose) {
    this.carrier = carrier;
    this.line = line;
    this.onClose = onClose;
  }

  /** Id of the server that forwards the connection. */
  public String carrier() {
    return carrier;
  }

  /** The socket for data to and from the process. */
  public Socket socket() {
    return line.spoken;
  }

  /** Any thread can close the tunnel. A blocked read then fails. */
  @Override
  public void close() throws IOException {
    onClose.accept(this);
    // The TCP socket first: closing the TLS socket sends a message and would wait for a peer that
    // does not read it.
    line.connected.close();
    line.spoken.close();
  }
}
