// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Metadata;

/**
 * A {@link FakeCluster} that the longest running server leads. It needs no majority, no server
 * lags, and none returns after its stop.
 */
public final class MemoryCluster implements AutoCloseable {
  private final FakeCluster cluster;
  private final List<String> running = new ArrayList<>();

  public MemoryCluster(List<String> ids) {
    this.cluster = new FakeCluster(ids.toArray(new String[0]));
  }

  public Metadata join(String id, LeaderDuties duties) {
    return cluster.join(id, duties);
  }

  public synchronized void start(String id) {
    running.add(id);
    elect();
  }

  public synchronized void stop(String id) {
    cluster.cutOff(id);
    running.remove(id);
    elect();
  }

  private void elect() {
    if (!running.isEmpty() && cluster.leader().filter(running::contains).isEmpty()) {
      cluster.elect(running.get(0));
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
