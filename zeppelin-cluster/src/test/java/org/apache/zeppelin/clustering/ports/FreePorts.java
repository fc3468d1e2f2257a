// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.ports;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Chooses free TCP ports for servers in tests. The ports are below the range for outgoing
 * connections (from 32768 on Linux). Otherwise an outgoing connection could take a port before the
 * server uses it.
 */
public final class FreePorts {

  private static final int FIRST = 10_000;
  private static final int END = 20_000;
  private static final int ATTEMPTS = 1_000;

  /**
   * Reserves the numbers of the chosen ports until this JVM ends. Other test JVMs would otherwise
   * choose them before the servers use them.
   */
  private static final List<DatagramSocket> RESERVED = new ArrayList<>();

  private FreePorts() {}

  /** Returns different free ports, chosen at random. */
  public static List<Integer> some(int count) throws IOException {
    Random random = new Random();
    Set<Integer> chosen = new TreeSet<>();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (chosen.size() == count) {
        return new ArrayList<>(chosen);
      }
      int port = FIRST + random.nextInt(END - FIRST);
      if (reserve(port)) {
        chosen.add(port);
      }
    }
    throw new IOException("No " + count + " free ports between " + FIRST + " and " + END);
  }

  /** Returns false if the port is in use, or if any test JVM has reserved it. */
  public static synchronized boolean reserve(int port) {
    try {
      DatagramSocket mark = new DatagramSocket(port, InetAddress.getLoopbackAddress());
      if (isFree(port)) {
        RESERVED.add(mark);
        return true;
      }
      mark.close();
      return false;
    } catch (SocketException e) {
      return false;
    }
  }

  public static int one() throws IOException {
    return some(1).get(0);
  }

  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port)) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
