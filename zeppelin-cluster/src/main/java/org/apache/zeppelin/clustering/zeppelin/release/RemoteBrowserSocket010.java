// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Represents a browser that is connected to another server, as a websocket connection of Zeppelin
 * 0.10.
 */
@TouchesZeppelin("let browsers of other servers use this server's notes")
final class RemoteBrowserSocket010 extends NotebookSocket {

  private final String name;
  private final Consumer<String> out;

  private RemoteBrowserSocket010(String name, Consumer<String> out) {
    super(null, "", null);
    this.name = name;
    this.out = out;
  }

  /** Returns Zeppelin's type, so that no other release loads this class. */
  static NotebookSocket create(String name, Consumer<String> out) {
    return new RemoteBrowserSocket010(name, out);
  }

  static void closed(NotebookSocket socket, int code, String reason) {
    socket.onWebSocketClose(code, reason);
  }

  @Override
  public synchronized void send(String text) {
    // The hook is in the overridden method.
    Cluster cluster = ClusterHooks.cluster();
    if (cluster == null || !cluster.holds(this, text)) {
      out.accept(text);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
