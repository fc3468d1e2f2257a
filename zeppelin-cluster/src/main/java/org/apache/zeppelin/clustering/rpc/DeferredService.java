// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.rpc.wire.ClusterManagerService;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;

/**
 * Handles calls of other servers from the start of this server. Until Zeppelin is ready, some
 * seconds later, calls fail with {@link UnavailableException}. The service port is opened early so
 * that a port in use stops the start.
 */
public final class DeferredService {

  /** The method of a handler for each call, by name. Thrift has no overloaded methods. */
  private static final Map<String, Method> METHODS =
      Stream.of(
              ClusterManagerService.Iface.class,
              NoteCalls.class,
              CronCalls.class,
              JobCalls.class,
              SearchCalls.class,
              SegmentCalls.class,
              AdminCalls.class,
              IdleCalls.class)
          .flatMap(calls -> Stream.of(calls.getMethods()))
          .collect(Collectors.toUnmodifiableMap(Method::getName, method -> method));

  private final String serverId;

  /** By their interface. Guarded by this. */
  private final Map<Class<?>, Object> handlers = new HashMap<>();

  public DeferredService(String serverId) {
    this.serverId = serverId;
  }

  /** Passes all further calls to these handlers. */
  public synchronized void serve(
      ClusterManagerService.Iface processes,
      NoteCalls notes,
      CronCalls cron,
      JobCalls jobs,
      SearchCalls search) {
    handlers.put(ClusterManagerService.Iface.class, processes);
    handlers.put(NoteCalls.class, notes);
    handlers.put(CronCalls.class, cron);
    handlers.put(JobCalls.class, jobs);
    handlers.put(SearchCalls.class, search);
  }

  /** Passes calls about segments to this handler. It does not need Zeppelin. */
  public synchronized void serve(SegmentCalls calls) {
    handlers.put(SegmentCalls.class, calls);
  }

  /** Passes calls at the request of an administrator to this handler. */
  public synchronized void serve(AdminCalls calls) {
    handlers.put(AdminCalls.class, calls);
  }

  /** Passes calls about idle processes to this handler. */
  public synchronized void serve(IdleCalls calls) {
    handlers.put(IdleCalls.class, calls);
  }

  /** Returns a service that passes each call to the handler with a method of the same name. */
  public ClusterService.Iface calls() {
    return (ClusterService.Iface)
        Proxy.newProxyInstance(
            ClusterService.Iface.class.getClassLoader(),
            new Class<?>[] {ClusterService.Iface.class},
            (proxy, call, arguments) -> pass(call, arguments));
  }

  private Object pass(Method call, Object[] arguments) throws Throwable {
    if (call.getDeclaringClass() == Object.class) {
      return call.invoke(this, arguments);
    }
    Method method = METHODS.get(call.getName());
    try {
      return method.invoke(handler(method.getDeclaringClass()), arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private synchronized Object handler(Class<?> calls) throws UnavailableException {
    Object handler = handlers.get(calls);
    if (handler != null) {
      return handler;
    }
    throw new UnavailableException("server " + serverId + " is still starting");
  }
}
