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
import java.util.concurrent.Future;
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

  /** Queues a message. The result is done when the message has left the heap. */
  public Future<?> send(NotebookSocket socket, String text) throws IOException {
    return (Future<?>)
        write(socket, standard().exists() ? "sendText" : "sendStringByFuture", String.class, text);
  }

  /** Sends a Pong frame, the heartbeat of RFC 6455 that needs no answer. May block. */
  public void pong(NotebookSocket socket) throws IOException {
    write(socket, "sendPong", ByteBuffer.class, ByteBuffer.allocate(0));
  }

  /** Ends a connection without a Close frame, which would wait behind all queued messages. */
  public void abort(NotebookSocket socket) throws IOException {
    Object session = session(socket);
    try {
      if (Adaptations.JAKARTA_SOCKET.exists()) {
        Method core = session.getClass().getMethod("getCoreSession");
        core.getReturnType().getMethod("abort").invoke(core.invoke(session));
      } else {
        session.getClass().getMethod("disconnect").invoke(session);
      }
    } catch (ReflectiveOperationException e) {
      throw new IOException("The connection was not closed", e);
    }
  }

  private static Object session(NotebookSocket socket) {
    return (standard().exists() ? Adaptations.SESSION : Adaptations.JETTY_SESSION).read(socket);
  }

  private static <T> Object write(NotebookSocket socket, String method, Class<T> type, T content)
      throws IOException {
    Object session = session(socket);
    try {
      Method remote =
          session.getClass().getMethod(standard().exists() ? "getAsyncRemote" : "getRemote");
      return remote.getReturnType().getMethod(method, type).invoke(remote.invoke(session), content);
    } catch (ReflectiveOperationException e) {
      throw new IOException("The message was not sent", e);
    }
  }
}
