// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.socket.NotebookSocketListener;
import org.eclipse.jetty.websocket.api.RemoteEndpoint;
import org.eclipse.jetty.websocket.api.Session;
import org.junit.Rule;
import org.junit.Test;

/**
 * Jetty reports a broken connection in the thread that sends to it and holds its lock. With the
 * hooks, another thread handles the close without that lock, which avoids a deadlock.
 */
public class SocketHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  private final NotebookSocketListener zeppelin = mock(NotebookSocketListener.class);
  private final NotebookSocket socket = new NotebookSocket(null, "", zeppelin);
  private final List<String> told = new CopyOnWriteArrayList<>();

  /**
   * Connects a browser whose connection breaks during the next send. Like Jetty, reports the close
   * in the same call.
   */
  private void connect() {
    RemoteEndpoint remote = mock(RemoteEndpoint.class);
    when(remote.sendStringByFuture(anyString()))
        .thenAnswer(
            call -> {
              socket.onWebSocketClose(1006, "gone");
              return null;
            });
    Session session = mock(Session.class);
    when(session.getRemote()).thenReturn(remote);
    doAnswer(call -> told.add(Thread.holdsLock(socket) ? "locked" : "free"))
        .when(zeppelin)
        .onClose(any(), anyInt(), anyString());
    socket.onWebSocketConnect(session);
  }

  @Test
  public void closeDuringSendIsHandledWithoutTheLockOfTheSocket() throws Exception {
    Cluster cluster = mock(Cluster.class);
    doAnswer(
            call -> {
              new Thread(() -> socket.onWebSocketClose(call.getArgument(1), call.getArgument(2)))
                  .start();
              return null;
            })
        .when(cluster)
        .brokenWhileSending(any(), anyInt(), anyString());
    connect();
    socket.send("without hooks");
    assertEquals(List.of("locked"), told);

    hooks.weave(NotebookSocket.class);
    hooks.call(cluster);
    socket.send("with hooks");
    Await.until("the close is handled", () -> told.size() == 2);
    assertEquals(List.of("locked", "free"), told);
    socket.onWebSocketClose(1000, "by itself");
    assertEquals(List.of("locked", "free", "free"), told);
  }
}
