// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Checks that a new cluster elects a leader again if the first one lost the lead before another
 * server had received an entry. This happens on a busy machine or in a crash. One server then has a
 * log and the others have none, although no disk was emptied.
 */
@Category(Slow.class)
public class FirstLeaderTest extends RaftServers {

  /** Deletes the files that exist only after a commit and, if {@code log} is true, also the log. */
  private static void delete(Path home, boolean log) throws Exception {
    List<Path> files = new ArrayList<>(StorageFiles.files(home, "raft-meta.conf"::equals));
    files.addAll(StorageFiles.snapshots(home));
    files.addAll(log ? StorageFiles.logs(home) : List.of());
    for (Path file : files) {
      Files.delete(file);
    }
  }

  /**
   * Starts and stops two servers, and changes their files: one has a log, the other has none and
   * has voted for the first.
   *
   * @return the server with the log
   */
  private String interrupt(TestCluster cluster, String one, String two) throws Exception {
    // The other servers answer that they have no metadata, and do not start Raft.
    List<ClusterFormation> others = new ArrayList<>();
    for (String other : cluster.ids().subList(2, cluster.ids().size())) {
      Config settings = cluster.settings(other);
      others.add(new ClusterFormation(settings, new RaftChannels(settings, Optional.empty())));
    }
    try {
      others.forEach(ClusterFormation::listen);
      DaemonThreads.forEach("start", List.of(one, two), cluster::start);
      cluster.leader();
    } finally {
      others.forEach(ClusterFormation::close);
    }
    cluster.stop(one);
    cluster.stop(two);
    // On a busy machine, the other server may have become the leader.
    String leader = Files.readString(vote(cluster, one)).contains(vote(one)) ? one : two;
    String voter = leader.equals(one) ? two : one;
    Files.copy(vote(cluster, leader), vote(cluster, voter), StandardCopyOption.REPLACE_EXISTING);
    assertTrue(Files.readString(vote(cluster, voter)).contains(vote(leader)));
    delete(cluster.home(voter), true);
    delete(cluster.home(leader), false);
    return leader;
  }

  private static String vote(String server) {
    return "votedFor=" + RaftOptions.peerId(server);
  }

  private static Path vote(TestCluster cluster, String server) throws Exception {
    return StorageFiles.files(cluster.home(server), "raft-meta"::equals).get(0);
  }

  private void assertLeadsAgain(TestCluster cluster) throws Exception {
    String first = interrupt(cluster, cluster.ids().get(0), cluster.ids().get(1));
    cluster.startAll();
    TestCluster.commit(cluster.leader(), put("note/a", "x"));

    // On a busy machine, the lead can move on as soon as another server has the log.
    Function<String, Long> term = server -> cluster.duties(server).firstTerm();
    Await.until(
        "a server has led",
        () -> cluster.ids().stream().anyMatch(server -> term.apply(server) < Long.MAX_VALUE));
    assertEquals(first, Collections.min(cluster.ids(), Comparator.comparing(term)));
  }

  @Test
  public void theFirstLeaderLeadsAgain() throws Exception {
    assertLeadsAgain(cluster(2));
  }

  @Test
  public void theFirstLeaderLeadsAgainWhenAThirdServerStartsLater() throws Exception {
    assertLeadsAgain(cluster(3));
  }
}
