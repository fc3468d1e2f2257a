// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.util.List;

/**
 * The links between the servers, and the faults of these links. The tool itself reaches every
 * server during these faults. Faults of single links take effect with {@link #apply} and last until
 * their cause is healed. Thread-safe.
 */
interface Network extends AutoCloseable {

  /** Returns the address at which the tool reaches the server. */
  String address(int server);

  /** Returns the name or address at which the servers reach the server. */
  String host(int server);

  /** Returns the options of {@code dev/cluster.sh} for this network. */
  List<String> options();

  /**
   * Returns options for the JVMs of servers and interpreter processes. "{n}" stands for the number
   * of the server.
   */
  List<String> jvmOptions();

  /** Called once, after the first start of the servers and before any client works. */
  default void started() throws IOException, InterruptedException {}

  /** Called before a machine loses power. Its links get no faults until {@link #booted}. */
  default void losesPower(int server) throws IOException, InterruptedException {}

  /** Called when the machine is on again, before its server launches a process. */
  default void booted(int server) throws IOException, InterruptedException {}

  /** Returns how faults differ from those of a real network; empty if they do not. */
  String remark();

  /** Returns why this network cannot make faults of this kind; empty if it can. */
  String obstacle(Fault.Kind kind);

  /** Loses this share of the packets from one server to the other. */
  void drop(Object cause, int from, int to, int percent);

  /** Resets the connections from one server to the other. */
  void reset(Object cause, int from, int to);

  /** Loses all packets in this direction. */
  default void silence(Object cause, int from, int to) {
    drop(cause, from, to, Drops.ALL);
  }

  /** Loses all packets in both directions. */
  default void cut(Object cause, int one, int other) {
    silence(cause, one, other);
    silence(cause, other, one);
  }

  void heal(Object cause);

  void apply() throws IOException, InterruptedException;

  /** Delays what the server sends by about this time, until {@link #prompt}. */
  void late(int server, long millis) throws IOException, InterruptedException;

  /** Limits the bandwidth at which the server sends to 1 Mbit/s, until {@link #prompt}. */
  void narrow(int server) throws IOException, InterruptedException;

  void prompt(int server) throws IOException, InterruptedException;

  @Override
  void close();
}
