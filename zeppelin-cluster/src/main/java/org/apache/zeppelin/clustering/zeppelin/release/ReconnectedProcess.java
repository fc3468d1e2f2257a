// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.display.AngularObjectRegistryListener;
import org.apache.zeppelin.helium.Application;
import org.apache.zeppelin.helium.ApplicationContext;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteClientFactory;
import org.apache.zeppelin.resource.DistributedResourcePool;
import org.apache.zeppelin.resource.Resource;
import org.apache.zeppelin.resource.ResourceId;
import org.apache.zeppelin.resource.ResourceSet;

/**
 * Keeps the shared values and angular variables of an interpreter process when another server takes
 * the process over.
 *
 * <p>This class runs in the interpreter process, as a Helium application, after Zeppelin's {@code
 * reconnect}. That call leaves the interpreter group with a resource pool and an angular registry
 * that call the former server. The constructor replaces them by a pool and a registry that call the
 * new server, and copies all values and variables. Repeating it changes nothing.
 *
 * <p>Other code keeps the event client that it once got, as Spark's listener does for the links to
 * jobs. All earlier clients therefore get the connections of the present one.
 *
 * <p>Calls of a process have no timeout. If the former manager is lost, the constructor therefore
 * makes all calls to it fail, as its crash would.
 */
@TouchesZeppelin("keep the values of a process that another server manages from now on")
public final class ReconnectedProcess extends Application {

  /** In place of the id of a paragraph, if the former manager is lost. */
  public static final String LOST = "manager-lost";

  private static final int CLOSE_ATTEMPTS = 10;

  /**
   * @param context names {@link #LOST} or no paragraph
   * @throws ReflectiveOperationException with the exception of a method of Zeppelin
   */
  public ReconnectedProcess(ApplicationContext context) throws ReflectiveOperationException {
    super(context);
    Thread server = ProcessServer.find();
    InterpreterGroup group = (InterpreterGroup) ProcessServer.GROUP.call(server);
    AngularObjectRegistryListener former = group.getAngularObjectRegistry().getListener();
    AngularObjectRegistryListener client =
        (AngularObjectRegistryListener) ProcessServer.CLIENT.call(server);
    AbortableConnects.install(client);
    Object formerCalls = ProcessServer.CALLS.read(former);
    complete(group, (DistributedResourcePool) ProcessServer.POOL.call(server), client);
    CheckedEvents events = new CheckedEvents(server);
    events.connect(group.getResourcePool());
    InterpreterContext.getAllContexts().values().forEach(each -> each.setIntpEventClient(events));
    if (former != client && LOST.equals(context.getParagraphId())) {
      hangUp(formerCalls);
    }
  }

  /**
   * Keeps the earlier event clients for the next takeover. That can use the jar of another release,
   * so it reads them through an interface of the JDK.
   */
  private static final class Registry extends AngularObjectRegistry implements Iterable<Object> {
    private final List<Object> earlierClients = new ArrayList<>();

    Registry(String group, AngularObjectRegistryListener client, AngularObjectRegistry former) {
      super(group, client);
      if (former instanceof Iterable) {
        ((Iterable<?>) former).forEach(earlierClients::add);
      }
      earlierClients.add(former.getListener());
    }

    @Override
    public Iterator<Object> iterator() {
      return earlierClients.iterator();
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

  private static void complete(
      InterpreterGroup group, DistributedResourcePool pool, AngularObjectRegistryListener client) {
    AngularObjectRegistry former = group.getAngularObjectRegistry();
    if (former.getListener() != client) {
      Registry present = new Registry(group.getId(), client, former);
      for (Object earlier : present) {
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

  @Override
  public void run(ResourceSet resources) {
    // The constructor has done everything.
  }

  @Override
  public void unload() {
    // There is nothing to release.
  }
}
