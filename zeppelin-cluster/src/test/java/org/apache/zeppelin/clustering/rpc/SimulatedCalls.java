// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.transport.TTransportException;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Network;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * Replaces {@link RpcClients} in the simulation. Woven classes call these methods to call simulated
 * servers.
 */
public final class SimulatedCalls {

  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private SimulatedCalls() {}

  /** The answer of another server; {@code here} is true once it has arrived. */
  private static final class Answer {
    private boolean here;
    private Object value;
    private Throwable failure;
  }

  public static Object call(
      RpcClients clients, String host, int port, long timeoutMillis, RpcCall<?> call)
      throws TException {
    ClusterService.Iface client =
        (ClusterService.Iface)
            Proxy.newProxyInstance(
                SimulatedCalls.class.getClassLoader(),
                new Class<?>[] {ClusterService.Iface.class},
                (proxy, method, arguments) ->
                    exchange(host, port, timeoutMillis, method, arguments));
    return call.call(client);
  }

  public static Object callIdempotent(
      RpcClients clients, String host, int port, long timeoutMillis, RpcCall<?> call)
      throws TException {
    return call(clients, host, port, timeoutMillis, call);
  }

  private static Object exchange(
      String host, int port, long timeoutMillis, Method method, Object[] arguments)
      throws Throwable {
    Scheduler scheduler = Scheduler.current();
    Network network = scheduler.network();
    Machine here = Scheduler.here();
    Network.Endpoint peer = network.endpoint(host);
    scheduler.step();
    if (network.refuses(peer.machine())) {
      throw unreachable(host, port, true, false);
    }
    if (!network.connects(here, peer.machine())) {
      scheduler.await(() -> false, CONNECT_NANOS);
      throw unreachable(host, port, false, false);
    }
    Answer answer = new Answer();
    network.send(
        here,
        peer.machine(),
        () -> {
          handle((Map<?, ?>) peer.service(), method, arguments, answer);
          network.send(peer.machine(), here, () -> answer.here = true);
        });
    if (!scheduler.await(() -> answer.here, TimeUnit.MILLISECONDS.toNanos(timeoutMillis))) {
      throw unreachable(host, port, false, true);
    }
    if (answer.failure != null) {
      throw answer.failure;
    }
    return answer.value;
  }

  private static void handle(Map<?, ?> services, Method method, Object[] arguments, Answer answer) {
    Class<?> calls =
        Stream.of(SegmentCalls.class.getMethods())
                .anyMatch(each -> each.getName().equals(method.getName()))
            ? SegmentCalls.class
            : NoteCalls.class;
    try {
      answer.value =
          calls
              .getMethod(method.getName(), method.getParameterTypes())
              .invoke(services.get(calls), arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error) {
        throw (Error) e.getCause();
      }
      answer.failure = e.getCause();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static RpcUnreachableException unreachable(
      String host, int port, boolean refused, boolean mayHaveBeenReceived) {
    return new RpcUnreachableException(
        host, port, refused, mayHaveBeenReceived, new TTransportException("no answer"));
  }
}
