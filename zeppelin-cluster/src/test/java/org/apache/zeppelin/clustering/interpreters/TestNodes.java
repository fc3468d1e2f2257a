// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.servers.MemoryCluster;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.rules.TemporaryFolder;

/** Creates clusters of servers without Zeppelin. */
public final class TestNodes {

  private static final long AWAIT_SECONDS = 60;
  private static final long POLL_MILLIS = 20;

  private TestNodes() {}

  /** Returns three servers with real Raft, not started. */
  public static List<TestNode> three(
      TemporaryFolder folder, FakeWorld world, UnaryOperator<byte[]> events) throws IOException {
    return three(folder, world, events, ids -> null);
  }

  static List<TestNode> three(
      TemporaryFolder folder,
      FakeWorld world,
      UnaryOperator<byte[]> events,
      Function<List<String>, MemoryCluster> insteadOfRaft)
      throws IOException {
    List<Integer> ports = FreePorts.some(6);
    List<String> ids =
        ports.subList(0, 3).stream().map(p -> "localhost:" + p).collect(Collectors.toList());
    MemoryCluster memory = insteadOfRaft.apply(ids);
    List<TestNode> nodes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Path dir = folder.newFolder().toPath();
      nodes.add(new TestNode(ids.get(i), ids, ports.get(3 + i), dir, world, events, memory));
    }
    return nodes;
  }

  /** Starts the servers and waits until all are online and the placement can use them. */
  public static void start(List<TestNode> nodes) throws Exception {
    // Together, because the servers of a new cluster wait for each other.
    DaemonThreads.forEach(
        "start",
        nodes,
        node -> {
          try {
            node.start();
          } catch (Exception e) {
            throw new AssertionError("A server did not start", e);
          }
        });
    await(
        "every server has a session",
        () -> nodes.stream().allMatch(n -> n.servers.session().isPresent()));
    await(
        "every server has received all server entries",
        () ->
            nodes.stream()
                .allMatch(n -> n.metadata.local().list("server/").size() == nodes.size()));
    // A new cluster has format 1, which drops later fields from what a test writes.
    for (TestNode node : nodes) {
      await("the format", () -> node.metadata.local().format().number() == Format.UNDERSTOOD);
    }
    await(
        "the leader has received the load of all servers",
        () ->
            nodes.get(0).servers.list().stream().filter(s -> s.load().isPresent()).count()
                == nodes.size());
  }

  /** Stops the servers together: each would wait for the others, which do not answer any more. */
  public static void crash(List<TestNode> nodes) {
    DaemonThreads.forEach("crash", nodes, TestNode::crash);
  }

  /** Waits until the condition is true, up to 60 s. While no leader answers, it counts as false. */
  public static void await(String what, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(AWAIT_SECONDS);
    while (!isTrue(condition)) {
      assertTrue(what + ": condition not met within 60 s", end - System.nanoTime() > 0);
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static boolean isTrue(Callable<Boolean> condition) throws Exception {
    try {
      return condition.call();
    } catch (MetadataUnavailableException e) {
      return false;
    }
  }
}
