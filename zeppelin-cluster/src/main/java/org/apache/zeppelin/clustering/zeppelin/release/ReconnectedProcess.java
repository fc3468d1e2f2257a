// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.display.AngularObjectRegistryListener;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteClientFactory;
import org.apache.zeppelin.resource.DistributedResourcePool;
import org.apache.zeppelin.resource.Resource;
import org.apache.zeppelin.resource.ResourceId;

/**
 * Keeps the shared values and angular variables of an interpreter process when another server takes
 * the process over.
 *
 * <p>This class runs in the interpreter process, after Zeppelin's {@code reconnect}. That call
 * leaves the interpreter group with a resource pool and an angular registry that call the former
 * server. This class replaces them by a pool and a registry that call the new server, and copies
 * all values and variables. Repeating it changes nothing.
 *
 * <p>Other code keeps the event client that it once got, as Spark's listener does for the links to
 * jobs. All earlier clients therefore get the connections of the present one.
 *
 * <p>Calls of a process have no timeout. If the former manager is lost, this class therefore makes
 * all calls to it fail, as its crash would.
 */
@TouchesZeppelin("keep the values of a process that another server manages from now on")
final class ReconnectedProcess {

  private static final int CLOSE_ATTEMPTS = 10;

  private ReconnectedProcess() {}

  /**
   * @param lost true if the former manager is lost
   * @throws ReflectiveOperationException with the exception of a method of Zeppelin
   */
  static void complete(Thread server, boolean lost) throws ReflectiveOperationException {
    InterpreterGroup group = (InterpreterGroup) ProcessServer.GROUP.call(server);
    AngularObjectRegistryListener former = group.getAngularObjectRegistry().getListener();
    AngularObjectRegistryListener client =
        (AngularObjectRegistryListener) ProcessServer.CLIENT.call(server);
    AbortableConnects.install(client);
    Object formerCalls = ProcessServer.CALLS.read(former);
    replace(group, (DistributedResourcePool) ProcessServer.POOL.call(server), client);
    CheckedEvents events = new CheckedEvents(server);
    events.connect(group.getResourcePool());
    InterpreterContext.getAllContexts().values().forEach(each -> each.setIntpEventClient(events));
    if (former != client && lost) {
      hangUp(formerCalls);
    }
  }

  /** Keeps the earlier event clients for the next takeover. */
  private static final class Registry extends AngularObjectRegistry {
    private final List<Object> earlierClients = new ArrayList<>();

    Registry(String group, AngularObjectRegistryListener client, AngularObjectRegistry former) {
      super(group, client);
      if (former instanceof Registry) {
        earlierClients.addAll(((Registry) former).earlierClients);
      }
      earlierClients.add(former.getListener());
    }
  }

  private static void hangUp(Object calls) throws ReflectiveOperationException {
    // First, because a call that fails is repeated on a new connection. The class is relocated.
    Object pool = ProcessServer.IDLE.read(calls);
    pool.getClass().getMethod("close").invoke(pool);
    RemoteClientFactory<?> connections =
        (RemoteClientFactory<?>) ProcessServer.CONNECTIONS.read(calls);
    AbortableConnects.abort(connections);
    for (int attempt = 1; ; attempt++) {
      try {
        connections.close();
        return;
      } catch (RuntimeException e) {
        // The thread of a failed call closes its connection too, and Thrift has no lock for that.
        if (attempt == CLOSE_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static void replace(
      InterpreterGroup group, DistributedResourcePool pool, AngularObjectRegistryListener client) {
    AngularObjectRegistry former = group.getAngularObjectRegistry();
    if (former.getListener() != client) {
      Registry present = new Registry(group.getId(), client, former);
      for (Object earlier : present.earlierClients) {
        ProcessServer.CALLS.write(earlier, ProcessServer.CALLS.read(client));
      }
      present.setRegistry(former.getRegistry());
      group.setAngularObjectRegistry(present);
    }
    if (group.getResourcePool() != pool) {
      move((DistributedResourcePool) group.getResourcePool(), pool);
      group.setResourcePool(pool);
    }
    // Running paragraphs have their own references to a registry and a pool.
    for (InterpreterContext running : InterpreterContext.getAllContexts().values()) {
      running.setAngularObjectRegistry(group.getAngularObjectRegistry());
      running.setResourcePool(pool);
    }
  }

  private static void move(DistributedResourcePool former, DistributedResourcePool present) {
    for (Resource resource : former.getAll(false)) {
      ResourceId id = resource.getResourceId();
      // Values that a running paragraph has stored since are newer.
      if (present.get(id.getNoteId(), id.getParagraphId(), id.getName(), false) == null) {
        present.put(id.getNoteId(), id.getParagraphId(), id.getName(), resource.get());
      }
    }
  }
}
