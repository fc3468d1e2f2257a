// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.mockito.Answers.RETURNS_DEEP_STUBS;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.thrift.transport.TTransportException;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.junit.Rule;
import org.junit.Test;

/**
 * When the connection to an interpreter process breaks, Zeppelin sends the paragraph again. The
 * hook must run before each attempt.
 */
public class BrokenConnectionHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  private final List<Map<String, String>> sent = new ArrayList<>();

  /** Creates an interpreter whose connection breaks during the first two calls. */
  private RemoteInterpreter interpreter() throws Exception {
    RemoteInterpreterService.Client client =
        mock(RemoteInterpreterService.Client.class, RETURNS_DEEP_STUBS);
    when(client.interpret(any(), any(), any(), any()))
        .thenAnswer(
            call -> {
              RemoteInterpreterContext context = call.getArgument(3);
              sent.add(Map.copyOf(context.getLocalProperties()));
              if (sent.size() <= 2) {
                throw new TTransportException("broken");
              }
              return new RemoteInterpreterResult("SUCCESS", List.of(), "{}", "{}", "{}");
            });
    PooledRemoteClient<RemoteInterpreterService.Client> pool =
        new PooledRemoteClient<>(() -> client);
    RemoteInterpreterProcess process = mock(RemoteInterpreterProcess.class);
    when(process.isRunning()).thenReturn(true);
    when(process.callRemoteFunction(any()))
        .thenAnswer(call -> pool.callRemoteFunction(call.getArgument(0)));
    RemoteInterpreter interpreter =
        new RemoteInterpreter(new Properties(), "session", "Class", "user");
    set(interpreter, "interpreterProcess", process);
    set(interpreter, "formType", Interpreter.FormType.NONE);
    return interpreter;
  }

  /** Sets a private field, because a Mockito spy does not survive the weaving. */
  private static void set(RemoteInterpreter interpreter, String name, Object value)
      throws ReflectiveOperationException {
    Field field = RemoteInterpreter.class.getDeclaredField(name);
    field.setAccessible(true);
    field.set(interpreter, value);
  }

  @Test
  public void hookRunsBeforeEachAttemptToSendAParagraph() throws Exception {
    Cluster cluster = mock(Cluster.class);
    ClusterRuns runs = mock(ClusterRuns.class);
    when(cluster.runs()).thenReturn(runs);
    List<RemoteInterpreterContext> asked = new ArrayList<>();
    doAnswer(
            call -> {
              RemoteInterpreterContext context = call.getArgument(0);
              asked.add(context);
              context.setLocalProperties(Map.of("time", String.valueOf(asked.size())));
              return null;
            })
        .when(runs)
        .sends(any());
    RemoteInterpreter interpreter = interpreter();
    InterpreterContext context = InterpreterContext.builder().build();
    hooks.weave(RemoteInterpreter.class);
    hooks.call(cluster);
    interpreter.interpret("text", context);
    assertEquals(3, asked.size());
    assertEquals(List.of(Map.of("time", "1"), Map.of("time", "2"), Map.of("time", "3")), sent);
  }
}
