// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.servers.MemoryCluster;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.Description;
import org.junit.runners.model.Statement;

/** Creates the servers of one case. Their metadata are in memory, because Raft takes seconds. */
public final class NodesOfCase extends TemporaryFolder {
  private boolean raft;
  private MemoryCluster memory;

  /** Marks a case that needs copies that lag, elections, a majority, members or a restart. */
  @Retention(RetentionPolicy.RUNTIME)
  public @interface OnRaft {}

  @Override
  public Statement apply(Statement base, Description description) {
    raft = description.getAnnotation(OnRaft.class) != null;
    return super.apply(base, description);
  }

  /** Returns three servers, not started. */
  public List<TestNode> three(FakeWorld world, UnaryOperator<byte[]> events) throws IOException {
    return TestNodes.three(
        this,
        world,
        events,
        ids -> {
          memory = raft ? null : new MemoryCluster(ids);
          return memory;
        });
  }

  @Override
  protected void after() {
    if (memory != null) {
      memory.close();
    }
    super.after();
  }
}
