// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;

/** Reaches the websockets below Zeppelin's connections. Each release has another API for them. */
@TouchesZeppelin("keep the connections of browsers alive")
public final class Websockets {
  private static final String PURPOSE = "keep the connections of browsers alive";

  static final NamedMember ALL =
      NamedMember.field(
          PURPOSE, "org.apache.zeppelin.socket.ConnectionManager", "connectedSockets");

  private Websockets() {}

  /** The constructor of a connection, where Zeppelin uses the standard API and not Jetty's. */
  private static NamedMember standard() {
    return Adaptations.JAKARTA_SOCKET.or(Adaptations.JAVAX_SOCKET);
  }

  static NotebookSocket remoteBrowser(String name, Consumer<String> out) {
    if (!standard().exists()) {
      return RemoteBrowserSocket010.create(name, out);
    }
    String session = standard().parameters().get(0);
    InvocationHandler sender =
        (proxy, method, arguments) -> {
          if (method.getName().equals("sendText")) {
            out.accept((String) arguments[0]);
          }
          return null;
        };
    Object basic = Proxies.of(session.replace("Session", "RemoteEndpoint$Basic"), sender);
    Object async = Proxies.of(session.replace("Session", "RemoteEndpoint$Async"), sender);
    Object connection =
        Proxies.of(
            session,
            (proxy, method, arguments) -> {
              switch (method.getName()) {
                case "getId":
                case "toString":
                  return name;
                case "getBasicRemote":
                  return basic;
                case "getAsyncRemote":
                  return async;
                case "getUserProperties":
                  return Map.of();
                default:
                  throw new UnsupportedOperationException(method.getName());
              }
            });
    try {
      return (NotebookSocket) standard().create(connection, Map.of());
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Connection " + name + " cannot be created", e.getCause());
    }
  }

  /** The connections of this server, also those that have sent nothing yet. */
  @SuppressWarnings("unchecked")
  public static List<NotebookSocket> all(ConnectionManager connections) {
    return new ArrayList<>((Collection<NotebookSocket>) ALL.read(connections));
  }

  /** Sends a Pong frame, the heartbeat of RFC 6455 that needs no answer. May block. */
  public static void pong(NotebookSocket socket) throws IOException {
    boolean standard = standard().exists();
    Object session = (standard ? Adaptations.SESSION : Adaptations.JETTY_SESSION).read(socket);
    try {
      Method remote = session.getClass().getMethod(standard ? "getAsyncRemote" : "getRemote");
      remote
          .getReturnType()
          .getMethod("sendPong", ByteBuffer.class)
          .invoke(remote.invoke(session), ByteBuffer.allocate(0));
    } catch (ReflectiveOperationException e) {
      throw new IOException("The heartbeat was not sent", e);
    }
  }
}
