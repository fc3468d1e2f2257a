// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.websocket.RemoteEndpoint;
import javax.websocket.Session;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ByteArrayClassLoader;
import net.bytebuddy.implementation.MethodCall;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Rule;
import org.junit.Test;

/**
 * In Zeppelin 0.11, sending to a browser blocks until the message is transmitted. The hooks make it
 * asynchronous.
 */
public class SendHooksTest {

  private static final String TYPE = "org.apache.zeppelin.socket.NotebookSocket";

  @Rule public final TestHooks hooks = new TestHooks();

  private final Session session = mock(Session.class);
  private final RemoteEndpoint.Basic waiting = mock(RemoteEndpoint.Basic.class);
  private final RemoteEndpoint.Async later = mock(RemoteEndpoint.Async.class);

  /**
   * Creates a class whose {@code send} calls {@code session.getBasicRemote().sendText(text)}, as in
   * Zeppelin 0.11.
   */
  private static byte[] connection() throws NoSuchMethodException {
    return new ByteBuddy()
        .subclass(Object.class)
        .name(TYPE)
        .defineField("session", Session.class, Modifier.PUBLIC)
        .defineMethod("send", void.class, Modifier.PUBLIC)
        .withParameters(String.class)
        .throwing(IOException.class)
        .intercept(
            MethodCall.invoke(RemoteEndpoint.Basic.class.getMethod("sendText", String.class))
                .onMethodCall(
                    MethodCall.invoke(Session.class.getMethod("getBasicRemote")).onField("session"))
                .withArgument(0))
        .make()
        .getBytes();
  }

  private void send(byte[] type, String text) throws ReflectiveOperationException {
    Class<?> loaded =
        new ByteArrayClassLoader.ChildFirst(getClass().getClassLoader(), Map.of(TYPE, type))
            .loadClass(TYPE);
    Object connection = loaded.getConstructor().newInstance();
    loaded.getField("session").set(connection, session);
    loaded.getMethod("send", String.class).invoke(connection, text);
  }

  @Test
  public void sendDoesNotWaitForTheBrowser() throws Exception {
    when(session.getBasicRemote()).thenReturn(waiting);
    when(session.getAsyncRemote()).thenReturn(later);
    send(connection(), "without hooks");
    verify(waiting).sendText("without hooks");

    Weaving weaving = new Weaving(ClassFileLocator.ForClassLoader.of(getClass().getClassLoader()));
    Optional<byte[]> woven = weaving.weave(TYPE, connection());
    Cluster cluster = mock(Cluster.class);
    when(cluster.holds(any(), eq("held"))).thenReturn(true);
    hooks.call(cluster);
    send(woven.orElseThrow(), "held");
    send(woven.orElseThrow(), "with hooks");
    hooks.after();
    verify(later, never()).sendText("held");
    verify(waiting, never()).sendText("held");
    verify(later).sendText("with hooks");
    verify(waiting, never()).sendText("with hooks");
    send(woven.get(), "without a cluster");
    verify(waiting).sendText("without a cluster");
  }

  @Test
  public void sendIsNotReplacedInReleasesWhereItDoesNotBlock() {
    List<String> advice =
        Weaving.hooksOf(TypeDescription.ForLoadedType.of(NotebookSocket.class)).stream()
            .flatMap(
                hook ->
                    TypeDescription.ForLoadedType.of(NotebookSocket.class)
                        .getDeclaredMethods()
                        .filter(hook.methods().and(named("send")))
                        .stream()
                        .map(method -> hook.adviceType()))
            .collect(Collectors.toList());
    assertEquals(List.of(SocketHooks.Held.class.getName()), advice);
  }
}
