// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService.Client;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;
import org.apache.zeppelin.resource.DistributedResourcePool;
import org.apache.zeppelin.resource.RemoteResource;
import org.apache.zeppelin.resource.ResourceId;
import org.apache.zeppelin.resource.ResourcePool;
import org.apache.zeppelin.resource.ResourceSet;

/**
 * Lets {@code z.run} and {@code z.runNote} fail if no server has confirmed them. Zeppelin's client
 * only logs that, so the calling paragraph would succeed. Lets {@code z.get} wait for the next
 * manager, and for {@linkplain ListedValues other processes}. This class runs in the interpreter
 * process, and makes all calls through the present client there.
 */
@TouchesZeppelin("fail a z.run that no server has confirmed, and let z.get wait for a server")
public final class CheckedEvents extends RemoteInterpreterEventClient {
  private static final long WAIT_SECONDS = 60;
  private static final long PAUSE_MILLIS = 1_000;

  private final Thread server;
  private final String group;

  CheckedEvents(Thread server) {
    super("", 0, 1);
    this.server = server;
    this.group = ((InterpreterGroup) read(ProcessServer.GROUP)).getId();
    setIntpGroupId(group);
  }

  /** Makes the pool read the values of other processes through this client. */
  void connect(ResourcePool pool) {
    if (pool instanceof DistributedResourcePool) {
      ProcessServer.CONNECTOR.write(pool, this);
    }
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
      throw new IllegalStateException(
          "The paragraphs may not have started. Check them before you try again: " + reason, e);
    }
  }

  /** Zeppelin's client returns null after an error, at which its pool fails without the reason. */
  @Override
  public ResourceSet getAllResources() {
    long end = endOfWait();
    return new ListedValues(
        list(),
        silent -> {
          pause(
              end,
              "the process of interpreter group "
                  + silent
                  + " may have the value, but does not answer. Restart that interpreter, or try"
                  + " again later");
          return list();
        });
  }

  private ResourceSet list() {
    ResourceSet all = new ResourceSet();
    for (String json : awaitServer(() -> callRemoteFunction(call -> call.getAllResources(group)))) {
      RemoteResource value = RemoteResource.fromJson(json);
      value.setResourcePoolConnector(this);
      all.add(value);
    }
    return all;
  }

  @Override
  public Object readResource(ResourceId id) {
    return awaitServer(() -> super.readResource(id));
  }

  /** Repeats a call without effects until a server answers. */
  private static <T> T awaitServer(Supplier<T> call) {
    long end = endOfWait();
    while (true) {
      try {
        return call.get();
      } catch (RuntimeException e) {
        // Zeppelin's client throws this very class, and only a server's answer has a message.
        if (e.getClass() != RuntimeException.class || e.getMessage() != null) {
          throw e;
        }
      }
      pause(end, "no server has answered for " + WAIT_SECONDS + " s. Try again later");
    }
  }

  private static long endOfWait() {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
  }

  private static void pause(long end, String error) {
    if (end - System.nanoTime() <= 0) {
      throw new IllegalStateException("The values of other interpreters cannot be read: " + error);
    }
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The wait for a value of another interpreter was ended", e);
    }
  }
}
