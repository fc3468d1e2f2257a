// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService.Client;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;

/**
 * Lets {@code z.run} and {@code z.runNote} fail if no server has confirmed them. Zeppelin's client
 * only logs that, so the calling paragraph would succeed. This class runs in the interpreter
 * process, and makes all calls through the present client there.
 */
@TouchesZeppelin("fail a z.run that no server has confirmed")
public final class CheckedEvents extends RemoteInterpreterEventClient {
  /** Zeppelin's errors for a wrong id. Notes that have one succeed on a plain server. */
  public static final String MISTAKE = "java.io.IOException: Not existed ";

  private final Thread server;

  CheckedEvents(Thread server) {
    super("", 0, 1);
    this.server = server;
    setIntpGroupId(((InterpreterGroup) read(ProcessServer.GROUP)).getId());
  }

  private Object read(NamedMember getter) {
    try {
      return getter.call(server);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  @Override
  public <R> R callRemoteFunction(RemoteFunction<R, Client> call) {
    return ((RemoteInterpreterEventClient) read(ProcessServer.CLIENT)).callRemoteFunction(call);
  }

  @Override
  public void runParagraphs(String noteId, List<String> ids, List<Integer> indices, String caller) {
    try {
      callRemoteFunction(
          client -> {
            client.runParagraphs(new RunParagraphsEvent(noteId, ids, indices, caller));
            return null;
          });
    } catch (RuntimeException e) {
      String reason = Objects.toString(e.getMessage(), "no server has answered");
      if (!reason.startsWith(MISTAKE)) {
        throw new IllegalStateException(
            "The paragraphs may not have started. Check them before you try again: " + reason, e);
      }
    }
  }
}
