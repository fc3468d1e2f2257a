// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TMemoryBuffer;
import org.apache.thrift.transport.TMemoryInputTransport;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.WarmUps;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.interpreter.RemoteInterpreterEventServer;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService;

/**
 * Sends calls of interpreter processes to other servers. A call is sent as Zeppelin's own Thrift
 * message, so this class needs no code for each method.
 */
@TouchesZeppelin("pass on what a process tells")
final class EventCalls {

  private static final int INITIAL_BYTES = 512;

  private final InterpreterCluster cluster;

  EventCalls(InterpreterCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Calls the event server of another server, and returns its answer.
   *
   * @param about the subject of the call, for errors and the log
   * @param unchecked groups that can be the caller, if the other server must check the call; else
   *     empty
   */
  Object call(String server, String about, String method, Object[] arguments, Set<String> unchecked)
      throws TException {
    EventCall call = new EventCall().setUnchecked(unchecked.isEmpty() ? null : unchecked);
    return send(server, call.setInterpreterGroupId(about), method, arguments);
  }

  /**
   * Calls the event server of another server, after this server has checked the call.
   *
   * @param user runs the paragraph that makes the call; empty if unknown
   */
  Object callFor(
      Optional<String> user, String server, String about, String method, Object[] arguments)
      throws TException {
    EventCall call = new EventCall().setUser(user.orElse(null));
    return send(server, call.setInterpreterGroupId(about), method, arguments);
  }

  /**
   * A process repeats its call after any error but an {@link InterpreterRPCException}. A start may
   * be repeated only if the server was gone before it, which a call without an effect finds out.
   */
  private Object send(String server, EventCall call, String method, Object[] arguments)
      throws TException {
    if (!method.equals(EventGateway.RUN)) {
      return deliver(server, call, method, arguments);
    }
    signal(server, call.getInterpreterGroupId(), "");
    try {
      return deliver(server, call, method, arguments);
    } catch (InterpreterRPCException e) {
      throw e;
    } catch (TException e) {
      TException unknown = new InterpreterRPCException(e.getMessage());
      unknown.initCause(e.getCause());
      throw unknown;
    }
  }

  /**
   * Makes a call that Zeppelin never sees.
   *
   * @param paragraphId empty, or the paragraph of the note {@code about} whose z.run has failed
   */
  void signal(String server, String about, String paragraphId) throws TException {
    call(server, about, "checkpointOutput", new Object[] {WarmUps.RUN, paragraphId}, Set.of());
  }

  private Object deliver(String server, EventCall call, String method, Object[] arguments)
      throws TException {
    EventMessage request = new EventMessage();
    invoke(
        new RemoteInterpreterEventService.Client(request.protocol()), "send_" + method, arguments);
    request.allocate();
    TMemoryInputTransport answer = new TMemoryInputTransport();
    // The client compares the sequence number of the answer with that of its request.
    RemoteInterpreterEventService.Client client =
        new RemoteInterpreterEventService.Client(new TBinaryProtocol(answer), request.protocol());
    invoke(client, "send_" + method, arguments);
    try {
      call.setMessage(ByteBuffer.wrap(request.bytes()));
      answer.reset(cluster.events().deliver(server, call));
    } catch (IOException e) {
      throw new TException(e.getMessage(), e);
    }
    return invoke(client, "recv_" + method, new Object[0]);
  }

  /** Calls the event servers of all other servers. */
  void callOthers(String about, String method, Object[] arguments) throws TException {
    TMemoryBuffer request = new TMemoryBuffer(INITIAL_BYTES);
    invoke(
        new RemoteInterpreterEventService.Client(new TBinaryProtocol(request)),
        "send_" + method,
        arguments);
    byte[] message = Arrays.copyOf(request.getArray(), request.length());
    cluster.events().deliverToAll(about, message);
  }

  private static Object invoke(
      RemoteInterpreterEventService.Client client, String name, Object[] arguments)
      throws TException {
    for (Method method : RemoteInterpreterEventService.Client.class.getMethods()) {
      if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
        try {
          return method.invoke(client, arguments);
        } catch (InvocationTargetException e) {
          if (e.getCause() instanceof TException) {
            throw (TException) e.getCause();
          }
          throw new TException(e.getCause());
        } catch (IllegalAccessException e) {
          throw new TException(e);
        }
      }
    }
    throw new TException("Zeppelin's event service has no method " + name);
  }

  /** Has this server's event server handle a call of another server, and returns the answer. */
  static byte[] handle(RemoteInterpreterEventServer eventServer, byte[] request) {
    TMemoryBuffer answer = new TMemoryBuffer(INITIAL_BYTES);
    try {
      new RemoteInterpreterEventService.Processor<>(eventServer)
          .process(
              new TBinaryProtocol(new TMemoryInputTransport(request)), new TBinaryProtocol(answer));
    } catch (TException e) {
      throw new IllegalStateException("Invalid call of an interpreter process: " + e, e);
    }
    return Arrays.copyOf(answer.getArray(), answer.length());
  }
}
