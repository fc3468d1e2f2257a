// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Client for the agent in one server. Not thread-safe. */
final class AgentClient implements AutoCloseable {

  private static final int CONNECT_MILLIS = 1_000;

  private final InetSocketAddress address;
  private final int answerMillis;
  private Socket socket;
  private BufferedReader in;

  AgentClient(InetSocketAddress address, int answerMillis) {
    this.address = address;
    this.answerMillis = answerMillis;
  }

  /** Connects, unless there is a connection. Returns false if that fails; then nothing was sent. */
  boolean open() {
    if (socket != null) {
      return true;
    }
    Socket next = new Socket();
    try {
      next.connect(address, CONNECT_MILLIS);
      next.setSoTimeout(answerMillis);
      next.setTcpNoDelay(true);
      in = new BufferedReader(new InputStreamReader(next.getInputStream(), StandardCharsets.UTF_8));
      socket = next;
      return true;
    } catch (IOException e) {
      quietly(next);
      return false;
    }
  }

  /**
   * Sends a request and returns the words of the answer, or {@code ERR} if there is none. Requires
   * a successful {@link #open}.
   */
  String[] ask(String question) {
    try {
      socket.getOutputStream().write((question + "\n").getBytes(StandardCharsets.UTF_8));
      String answer = in.readLine();
      if (answer != null) {
        return answer.split(" ");
      }
    } catch (IOException e) {
      // Handled like a closed connection.
    }
    close();
    return new String[] {"ERR"};
  }

  @Override
  public void close() {
    if (socket != null) {
      quietly(socket);
      socket = null;
    }
  }

  private static void quietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is not used again.
    }
  }
}
