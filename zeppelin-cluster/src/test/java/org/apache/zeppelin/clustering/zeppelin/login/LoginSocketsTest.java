// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.login;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.zeppelin.clustering.fixtures.Timers;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Before;
import org.junit.Test;

/** Tests that a browser receives nothing more about an open note after its login has ended. */
public class LoginSocketsTest {

  private final ConnectionManager connections = mock(ConnectionManager.class);
  private final NotebookServer server = mock(NotebookServer.class);
  private final NotebookSocket socket = mock(NotebookSocket.class);
  private final NotebookSocket other = mock(NotebookSocket.class);
  private final List<Runnable> now = new ArrayList<>();
  private final List<Runnable> later = new ArrayList<>();
  private final ScheduledExecutorService executor = Timers.into(later);
  private final List<NotebookSocket> left = new ArrayList<>();
  private final LoginSockets sockets = new LoginSockets(left::add, "bob"::equals, executor);

  @Before
  public void zeppelin() {
    when(server.getConnectionManager()).thenReturn(connections);
    when(socket.getUser()).thenReturn("ann");
    doAnswer(call -> now.add(call.getArgument(0))).when(executor).execute(any());
    sockets.heard(server, socket, "a", "ann");
    sockets.heard(server, other, "b", "bob");
  }

  private void end(String key) {
    sockets.changed(1, key, Optional.of(new Entry()), Optional.empty());
  }

  @Test
  public void endOfALoginDetachesItsConnectionsAndNotifiesThem() throws Exception {
    sockets.changed(1, "login/a", Optional.of(new Entry()), Optional.of(new Entry()));
    end("login/c");
    assertEquals(List.of(), now);
    end("login/a");
    now.forEach(Runnable::run);
    verify(connections).removeConnectionFromAllNote(socket);
    verify(connections).removeUserConnection("ann", socket);
    verify(connections, never()).removeConnectionFromAllNote(other);
    assertEquals(List.of(socket), left);
    verify(socket, never()).send(any());
    later.forEach(Runnable::run);
    verify(socket).send(contains("Your login has ended"));
    verify(other, never()).send(any());
  }

  @Test
  public void connectionWithANewLoginStaysAttached() throws Exception {
    end("login/a");
    sockets.heard(server, socket, "d", "ann");
    now.forEach(Runnable::run);
    later.forEach(Runnable::run);
    verify(connections, never()).removeConnectionFromAllNote(socket);
    verify(socket, never()).send(any());
    assertEquals(List.of(), left);
  }

  @Test
  public void nothingIsSentToAClosedConnection() throws Exception {
    end("login/a");
    sockets.closed(socket);
    later.forEach(Runnable::run);
    verify(socket, never()).send(any());
  }

  @Test
  public void aLockOutIsNamedAtOnce() throws Exception {
    end("login/b");
    now.forEach(Runnable::run);
    verify(connections).removeConnectionFromAllNote(other);
    verify(other).send(contains("You are locked out"));
    assertEquals(List.of(), later);
  }
}
