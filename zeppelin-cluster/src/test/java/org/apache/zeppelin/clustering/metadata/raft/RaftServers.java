// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.config.Config;
import org.junit.After;
import org.junit.Rule;
import org.junit.rules.TemporaryFolder;

/** Creates clusters of metadata servers, and stops them after the case. */
public abstract class RaftServers {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final List<TestCluster> clusters = new ArrayList<>();

  TestCluster cluster(int servers) throws IOException {
    return cluster(servers, UnaryOperator.identity());
  }

  TestCluster cluster(int servers, UnaryOperator<Config> settings) throws IOException {
    TestCluster cluster = new TestCluster(directory(), servers, settings);
    clusters.add(cluster);
    return cluster;
  }

  /** All clusters of a case have the same one, unless a subclass decides otherwise. */
  Path directory() throws IOException {
    return folder.getRoot().toPath();
  }

  @After
  public void stopClusters() {
    clusters.forEach(TestCluster::close);
  }
}
