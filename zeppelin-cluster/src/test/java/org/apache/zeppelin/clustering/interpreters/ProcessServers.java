// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.servers.Drain;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;

/** Three servers with real calls that share simulated interpreter processes. */
abstract class ProcessServers {

  static final String GROUP = "sample-shared_process";

  @Rule public final NodesOfCase ofCase = new NodesOfCase();
  @Rule public final TestThreads threads = new TestThreads();

  final FakeWorld world = new FakeWorld();
  final List<TestNode> nodes = new ArrayList<>();

  /** Events that servers have forwarded. */
  final List<String> events = new CopyOnWriteArrayList<>();

  @Before
  public void up() throws Exception {
    nodes.addAll(
        ofCase.three(
            world,
            message -> {
              events.add(new String(message));
              return new byte[] {(byte) events.size()};
            }));
    TestNodes.start(nodes);
  }

  @After
  public void down() {
    TestNodes.crash(nodes);
  }

  RunningProcess find(int node) throws Exception {
    GroupRequest request = Sample.request(GROUP, "user", "note");
    return nodes.get(node).cluster.find(request, reason -> {});
  }

  void create(int node, RunningProcess process, String session, String className) throws Exception {
    InterpreterParam param =
        new InterpreterParam(process.ref(), session, className, "user", Map.of());
    nodes.get(node).cluster.use().createInterpreter(process, param);
  }

  /** The mark of a launch with an epoch of the present life. */
  LaunchMark mark(ClusterIdentity identity, String group, long epoch) {
    return new LaunchMark(identity, nodes.get(0).metadata.latest().lineage().life(), group, epoch);
  }

  InterpreterCluster cluster(String server) {
    return nodes.stream().filter(n -> n.id.equals(server)).findFirst().orElseThrow().cluster;
  }

  void drain(int node, Drain drain) throws Exception {
    nodes.get(1).servers.drain(nodes.get(node).id, drain);
    TestNodes.await("the server is drained", () -> nodes.get(node).servers.drain().isPresent());
  }

  void giveAllAway(Drain drain, boolean all) throws Exception {
    InterpreterCluster drained = nodes.get(0).cluster;
    TestNodes.await("the server manages no process", () -> drained.giveAway(drain, all) == 0);
  }
}
