// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.apache.thrift.server.TServer;
import org.apache.thrift.transport.TSocket;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.helium.ApplicationContext;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer;
import org.apache.zeppelin.resource.DistributedResourcePool;
import org.junit.Test;

/** Zeppelin's server of an interpreter process gets one manager after another. */
public class ReconnectedProcessTest {

  /** Spark's listener, for example, keeps the client of the paragraph that has opened Spark. */
  @Test
  public void everyEarlierEventClientCallsThePresentManager() throws Exception {
    RemoteInterpreterServer server = new RemoteInterpreterServer(null, 0, ":", "group", true);
    server.init(new HashMap<>());
    RemoteInterpreterEventClient first = new RemoteInterpreterEventClient("127.0.0.1", 0, 1);
    InterpreterGroup group = new InterpreterGroup("group");
    group.setAngularObjectRegistry(new AngularObjectRegistry("group", first));
    group.setResourcePool(new DistributedResourcePool("group", first));
    NamedMember.field("", ProcessServer.TYPE, "interpreterGroup").write(server, group);
    List<RemoteInterpreterEventClient> clients = new ArrayList<>(List.of(first));
    server.start();
    TestNodes.await("the server", server::isRunning);
    try {
      for (String cause : List.of("", ReconnectedProcess.LOST, ReconnectedProcess.LOST, "")) {
        try (ServerSocket manager = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
          server.reconnect("127.0.0.1", manager.getLocalPort());
          clients.add((RemoteInterpreterEventClient) ProcessServer.CLIENT.call(server));
          for (int repeated = 0; repeated < 2; repeated++) {
            new ReconnectedProcess(new ApplicationContext("", cause, "", null, null)).unload();
            clients.forEach(client -> assertEquals(manager.getLocalPort(), calledPort(client)));
          }
        }
      }
    } finally {
      ((TServer) NamedMember.field("", ProcessServer.TYPE, "server").read(server)).stop();
      server.join();
    }
  }

  private static int calledPort(RemoteInterpreterEventClient client) {
    return client.callRemoteFunction(
        call -> ((TSocket) call.getOutputProtocol().getTransport()).getSocket().getPort());
  }
}
