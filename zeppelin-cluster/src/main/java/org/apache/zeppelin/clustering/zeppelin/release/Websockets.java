// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;

/** Reaches the websockets below Zeppelin's connections. Each release has another API for them. */
@TouchesZeppelin("keep the connections of browsers alive")
public final class Websockets {
  private static final String PURPOSE = "keep the connections of browsers alive";
  private static final String SOCKET = "org.apache.zeppelin.socket.NotebookSocket";

  static final NamedMember ALL =
      NamedMember.field(
          PURPOSE, "org.apache.zeppelin.socket.ConnectionManager", "connectedSockets");

  private static final NamedMember JETTY = NamedMember.field(PURPOSE, SOCKET, "connection");
  private static final NamedMember STANDARD = NamedMember.field(PURPOSE, SOCKET, "session");

  private Websockets() {}

  static NamedMember session(ZeppelinRelease release) {
    return release instanceof Release010 ? JETTY : STANDARD;
  }

  /** The connections of this server, also those that have sent nothing yet. */
  @SuppressWarnings("unchecked")
  public static List<NotebookSocket> all(ConnectionManager connections) {
    return new ArrayList<>((Collection<NotebookSocket>) ALL.read(connections));
  }

  /** Sends a Pong frame, the heartbeat of RFC 6455 that needs no answer. May block. */
  public static void pong(ZeppelinRelease release, NotebookSocket socket) throws IOException {
    Object session = session(release).read(socket);
    try {
      Method remote =
          session
              .getClass()
              .getMethod(release instanceof Release010 ? "getRemote" : "getAsyncRemote");
      remote
          .getReturnType()
          .getMethod("sendPong", ByteBuffer.class)
          .invoke(remote.invoke(session), ByteBuffer.allocate(0));
    } catch (ReflectiveOperationException e) {
      throw new IOException("The heartbeat was not sent", e);
    }
  }
}
