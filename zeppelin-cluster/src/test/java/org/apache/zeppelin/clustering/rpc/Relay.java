// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;

/** Forwards one connection to a port, and records the bytes that the client sends. */
public final class Relay implements AutoCloseable {
  private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final ByteArrayOutputStream heard = new ByteArrayOutputStream();
  private final Socket there;
  private Socket here;

  public Relay(int port) throws IOException {
    there = new Socket(InetAddress.getLoopbackAddress(), port);
    CompletableFuture.runAsync(this::run);
  }

  public int port() {
    return listening.getLocalPort();
  }

  public byte[] heard() {
    return heard.toByteArray();
  }

  private void run() {
    try {
      here = listening.accept();
      CompletableFuture.runAsync(() -> pass(there, here, OutputStream.nullOutputStream()));
      pass(here, there, heard);
    } catch (IOException e) {
      // Closed.
    }
  }

  private static void pass(Socket from, Socket to, OutputStream copy) {
    byte[] buffer = new byte[8192];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        copy.write(buffer, 0, n);
        out.write(buffer, 0, n);
      }
    } catch (IOException e) {
      // Closed.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
    there.close();
    if (here != null) {
      here.close();
    }
  }

  /**
   * Sends recorded bytes to the port, and reads until the server closes the connection.
   *
   * @throws AssertionError if nothing arrives for {@code patienceMillis}
   */
  public static void replay(byte[] said, int port, int patienceMillis) throws IOException {
    try (Socket replay = new Socket(InetAddress.getLoopbackAddress(), port)) {
      replay.setSoTimeout(patienceMillis);
      replay.getOutputStream().write(said);
      // The server answers the first message of the handshake, and closes the connection after
      // the second one.
      assertClosedByPeer(replay);
    }
  }

  /** Ignores what the server sends before, such as an error. */
  static void assertClosedByPeer(Socket socket) {
    try {
      while (socket.getInputStream().read() >= 0) {}
    } catch (SocketTimeoutException e) {
      throw new AssertionError("the server did not close the connection", e);
    } catch (IOException reset) {
      // A reset also ends the connection.
    }
  }
}
