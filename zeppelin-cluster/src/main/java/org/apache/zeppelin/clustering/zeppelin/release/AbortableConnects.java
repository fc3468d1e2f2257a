// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.Closeable;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.remote.SupplierWithIO;

/**
 * Opens the connections of a process to its manager so that a takeover can end the wait for them.
 * Zeppelin's event client connects without a timeout, and nothing else can reach its socket until
 * then. A manager whose host has vanished would block a paragraph for two minutes. A timeout would
 * drop events in a short outage.
 *
 * <p>This class runs in the interpreter process. Thread-safe.
 */
@TouchesZeppelin("end the calls of a process to its lost manager")
final class AbortableConnects implements SupplierWithIO<Object> {

  private final SupplierWithIO<?> opener;
  private final Set<CompletableFuture<Object>> waiting = ConcurrentHashMap.newKeySet();
  private volatile boolean aborted;

  private AbortableConnects(SupplierWithIO<?> opener) {
    this.opener = opener;
  }

  /** Applies to the later connects of the event client. Repeating it changes nothing. */
  static void install(Object eventClient) {
    Object connections = ProcessServer.CONNECTIONS.read(ProcessServer.CALLS.read(eventClient));
    Object present = ProcessServer.OPENER.read(connections);
    if (!(present instanceof AbortableConnects)) {
      ProcessServer.OPENER.write(connections, new AbortableConnects((SupplierWithIO<?>) present));
    }
  }

  /** Lets the present and all later connects of Zeppelin's factory of connections fail. */
  static void abort(Object connections) {
    Object present = ProcessServer.OPENER.read(connections);
    if (present instanceof AbortableConnects) {
      AbortableConnects connects = (AbortableConnects) present;
      connects.aborted = true;
      connects.waiting.forEach(connect -> connect.cancel(false));
    }
  }

  @Override
  @SuppressWarnings("CollectionUndefinedEquality") // Each call removes its own object.
  public Object getWithIO() throws IOException {
    CompletableFuture<Object> connect = new CompletableFuture<>();
    waiting.add(connect);
    try {
      if (aborted) {
        throw new IOException("Another server manages this process");
      }
      Thread thread = new Thread(() -> open(connect), "zeppelin-cluster-connect");
      thread.setDaemon(true);
      thread.start();
      // Like Zeppelin's connect, this ignores the interrupt of a cancelled paragraph.
      return connect.join();
    } catch (CancellationException | CompletionException e) {
      throw new IOException("No connection to the manager of this process", e);
    } finally {
      waiting.remove(connect);
    }
  }

  private void open(CompletableFuture<Object> connect) {
    try {
      Object client = opener.getWithIO();
      if (!connect.complete(client)) {
        // Thrift's classes are relocated.
        Object protocol = client.getClass().getMethod("getInputProtocol").invoke(client);
        ((Closeable) protocol.getClass().getMethod("getTransport").invoke(protocol)).close();
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException | Error e) {
      connect.completeExceptionally(e);
    }
  }
}
