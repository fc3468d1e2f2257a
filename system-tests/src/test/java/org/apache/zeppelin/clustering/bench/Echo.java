// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.bench;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/** A server that returns each block of bytes, to measure plain round trips. */
final class Echo implements AutoCloseable {

  private final ServerSocket listening;
  private final int block;

  Echo(int block) throws IOException {
    this.block = block;
    listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    DaemonThreads.start("echo", this::serve);
  }

  int port() {
    return listening.getLocalPort();
  }

  private void serve() {
    while (!listening.isClosed()) {
      try (Socket socket = listening.accept()) {
        socket.setTcpNoDelay(true);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] bytes = new byte[block];
        while (true) {
          in.readFully(bytes);
          socket.getOutputStream().write(bytes);
        }
      } catch (IOException e) {
        // The client has closed the connection, or this server was closed.
      }
    }
  }

  /** Measures round trips to an echo server on a new connection, in nanoseconds. */
  static long[] trips(int port, int bytes, int count) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setTcpNoDelay(true);
      return trips(socket, bytes, count);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot measure round trips over loopback", e);
    }
  }

  /** Measures round trips on a connection that leads to an echo server, in nanoseconds. */
  static long[] trips(Socket socket, int bytes, int count) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] block = new byte[bytes];
    long[] nanos = new long[count];
    for (int i = 0; i < count; i++) {
      long begin = System.nanoTime();
      socket.getOutputStream().write(block);
      in.readFully(block);
      nanos[i] = System.nanoTime() - begin;
    }
    return nanos;
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
