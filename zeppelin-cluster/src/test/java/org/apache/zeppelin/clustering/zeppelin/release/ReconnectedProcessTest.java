// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.thrift.server.TServer;
import org.apache.thrift.server.TThreadPoolServer;
import org.apache.thrift.transport.TServerSocket;
import org.apache.thrift.transport.TSocket;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService;
import org.apache.zeppelin.resource.DistributedResourcePool;
import org.apache.zeppelin.resource.LocalResourcePool;
import org.apache.zeppelin.resource.Resource;
import org.apache.zeppelin.resource.ResourcePool;
import org.junit.Rule;
import org.junit.Test;

/** Zeppelin's server of an interpreter process gets one manager after another. */
public class ReconnectedProcessTest {
  @Rule public final TestThreads threads = new TestThreads();

  /** Spark's listener, for example, keeps the client of the paragraph that has opened Spark. */
  @Test
  public void everyEarlierEventClientCallsThePresentManager() throws Exception {
    RemoteInterpreterServer server = processServer();
    InterpreterGroup group = (InterpreterGroup) ProcessServer.GROUP.call(server);
    RemoteInterpreterEventClient first =
        (RemoteInterpreterEventClient) group.getAngularObjectRegistry().getListener();
    List<RemoteInterpreterEventClient> clients = new ArrayList<>(List.of(first));
    server.start();
    TestNodes.await("the server", server::isRunning);
    try {
      for (boolean lost : List.of(false, true, true, false)) {
        try (ServerSocket manager = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
          server.reconnect("127.0.0.1", manager.getLocalPort());
          clients.add((RemoteInterpreterEventClient) ProcessServer.CLIENT.call(server));
          for (int repeated = 0; repeated < 2; repeated++) {
            ReconnectedProcess.complete(server, lost);
            clients.forEach(client -> assertEquals(manager.getLocalPort(), calledPort(client)));
          }
        }
      }
    } finally {
      ((TServer) NamedMember.field("", ProcessServer.TYPE, "server").read(server)).stop();
      server.join();
    }
  }

  @Test
  public void aReadOfAValueWaitsForTheNextManager() throws Exception {
    RemoteInterpreterServer server = processServer();
    InterpreterGroup group = (InterpreterGroup) ProcessServer.GROUP.call(server);
    ResourcePool other = new LocalResourcePool("other");
    other.put("colour", "green");
    RemoteInterpreterEventService.Iface events = mock(RemoteInterpreterEventService.Iface.class);
    when(events.getAllResources("group"))
        .thenReturn(List.of(other.get("colour").toJson()))
        .thenThrow(new InterpreterRPCException("no majority"));
    when(events.getResource(any())).thenReturn(Resource.serializeObject("green"));
    ServerSocket next = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    TServer manager =
        new TThreadPoolServer(
            new TThreadPoolServer.Args(new TServerSocket(next))
                .processor(new RemoteInterpreterEventService.Processor<>(events)));
    threads.start(manager::serve);
    server.start();
    TestNodes.await("the servers", () -> server.isRunning() && manager.isServing());
    try {
      takeOver(server, FreePorts.one());
      ResourcePool pool = group.getResourcePool();
      FutureTask<Object> read = new FutureTask<>(() -> pool.get("colour").get());
      Thread paragraph = new Thread(read, "paragraph");
      paragraph.start();
      TestNodes.await(
          "the first attempt has failed",
          () -> read.isDone() || paragraph.getState() == Thread.State.TIMED_WAITING);

      takeOver(server, next.getLocalPort());

      assertEquals("green", read.get());
      RuntimeException refusal = assertThrows(RuntimeException.class, () -> pool.get("colour"));
      assertEquals("no majority", refusal.getMessage());
    } finally {
      // Closes the connections to the manager.
      takeOver(server, FreePorts.one());
      manager.stop();
      ((TServer) NamedMember.field("", ProcessServer.TYPE, "server").read(server)).stop();
      server.join();
    }
  }

  /** Linux drops the requests for connections while the queue of a port is full. */
  @Test
  public void aTakeoverEndsAConnectToTheLostManager() throws Exception {
    RemoteInterpreterServer server = processServer();
    List<Socket> queued = new ArrayList<>();
    server.start();
    TestNodes.await("the server", server::isRunning);
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      for (int place = 0; place < 2; place++) {
        queued.add(new Socket(silent.getInetAddress(), silent.getLocalPort()));
      }
      takeOver(server, silent.getLocalPort());
      RemoteInterpreterEventClient client =
          (RemoteInterpreterEventClient) ProcessServer.CLIENT.call(server);
      Thread paragraph =
          new Thread(() -> client.onInterpreterOutputAppend("note", "paragraph", 0, "text"));
      paragraph.start();
      TestNodes.await(
          "the connect",
          () -> Arrays.toString(paragraph.getStackTrace()).contains("RemoteClientFactory.create"));

      takeOver(server, FreePorts.one());

      TestNodes.await("the end of the call", () -> !paragraph.isAlive());
    } finally {
      for (Socket socket : queued) {
        socket.close();
      }
      ((TServer) NamedMember.field("", ProcessServer.TYPE, "server").read(server)).stop();
      server.join();
    }
  }

  private static RemoteInterpreterServer processServer() throws Exception {
    RemoteInterpreterServer server = new RemoteInterpreterServer(null, 0, ":", "group", true);
    server.init(new HashMap<>());
    RemoteInterpreterEventClient first = new RemoteInterpreterEventClient("127.0.0.1", 0, 1);
    InterpreterGroup group = new InterpreterGroup("group");
    group.setAngularObjectRegistry(new AngularObjectRegistry("group", first));
    group.setResourcePool(new DistributedResourcePool("group", first));
    NamedMember.field("", ProcessServer.TYPE, "interpreterGroup").write(server, group);
    return server;
  }

  private static void takeOver(RemoteInterpreterServer server, int port) throws Exception {
    server.reconnect("127.0.0.1", port);
    ReconnectedProcess.complete(server, true);
  }

  private static int calledPort(RemoteInterpreterEventClient client) {
    return client.callRemoteFunction(
        call -> ((TSocket) call.getOutputProtocol().getTransport()).getSocket().getPort());
  }
}
