// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fuzz.Heap;
import org.apache.zeppelin.clustering.fuzz.Inputs;
import org.apache.zeppelin.clustering.fuzz.Wire;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.rpc.Relay;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Checks that invalid input on the Raft port changes no data and does not harm the server. */
public class RaftPortFuzzTest {

  private static final String HOST = "127.0.0.1";
  private static final int KEPT_MEGABYTES = 64;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Category(Slow.class)
  @Test
  public void invalidInputWithoutTlsIsHarmless() throws Exception {
    List<byte[]> sound = conversations();
    try (TestCluster cluster = new TestCluster(folder.newFolder().toPath(), 1)) {
      survives(cluster, sound);
    }
  }

  @Category(Slow.class)
  @Test
  public void invalidInputWithTlsIsHarmless() throws Exception {
    TestAuthority authority = new TestAuthority(folder.newFolder().toPath());
    authority.certify("server", HOST);
    try (ClusterTls tls = authority.open("server");
        TestCluster cluster =
            new TestCluster(
                folder.newFolder().toPath(), 1, UnaryOperator.identity(), Optional.of(tls))) {
      List<byte[]> sound = new ArrayList<>(conversations());
      for (int hellos = 3 * sound.size(); hellos > 0; hellos--) {
        sound.add(Wire.hello(tls.newContext()));
      }
      survives(cluster, sound);
    }
  }

  /**
   * Records the bytes that a Ratis client sends in three requests: for the members, for a read and
   * for a write.
   */
  private List<byte[]> conversations() throws Exception {
    try (TestCluster cluster = new TestCluster(folder.newFolder().toPath(), 1)) {
      cluster.startAll();
      String server = cluster.leader().serverId();
      ClientId id = IdentityGuard.mark(ClientId.randomId(), ClusterIdentity.NEW);
      return List.of(
          said(server, TestCluster.infoRequest(id, server)),
          said(server, TestCluster.nonsense(id, server, RaftClientRequest.readRequestType())),
          said(server, TestCluster.nonsense(id, server, RaftClientRequest.writeRequestType())));
    }
  }

  private static byte[] said(String server, RaftClientRequest request) throws Exception {
    RaftChannels channels = new RaftChannels(TestCluster.CALLER, Optional.empty());
    try (Relay relay = new Relay(Membership.port(server));
        RaftClientRpc rpc = channels.client(Membership.of(List.of(), List.of()))) {
      rpc.addRaftPeers(
          List.of(
              RaftPeer.newBuilder()
                  .setId(RaftOptions.peerId(server))
                  .setAddress("127.0.0.1:" + relay.port())
                  .build()));
      rpc.sendRequest(request);
      byte[] said = relay.heard();
      assertTrue(said.length > 100);
      return said;
    }
  }

  private static void survives(TestCluster cluster, List<byte[]> sound) throws Exception {
    cluster.startAll();
    RaftMetadata server = cluster.leader();
    TestCluster.commit(server, put("note/a", "x"));
    List<Entry> entries = server.local().list("");
    List<Session> sessions = server.local().sessions();
    int port = Membership.port(server.serverId());
    Inputs inputs = new Inputs(sound);
    Heap heap = new Heap();
    while (inputs.hasNext()) {
      Wire.say(port, inputs.next());
    }
    assertEquals(entries, server.local().list(""));
    assertEquals(sessions, server.local().sessions());
    heap.assertGrewByAtMost(KEPT_MEGABYTES);
    assertEquals(ResultCode.OK, TestCluster.commit(server, put("note/b", "y")).getCode());
  }
}
