// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;

import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Checks the term on disk while a real Raft server elects itself. */
@Category(Slow.class)
public class RaftNodeTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test(timeout = 50_000)
  public void aTermThatACandidateIsStillWritingIsNoFailure() throws Exception {
    for (int round = 0; round < 3; round++) {
      String id = "127.0.0.1:" + FreePorts.one();
      RaftNode node =
          new RaftNode(
              Config.DEFAULTS
                  .with(Settings.BIND, "127.0.0.1")
                  .with(Settings.SERVER, id)
                  .with(Settings.ADDR, List.of(id))
                  .with(Settings.ELECTION_TIMEOUT_MIN_MS, 300)
                  .with(Settings.ELECTION_TIMEOUT_MAX_MS, 600)
                  .with(Settings.DIR, folder.newFolder().toPath()));
      try {
        node.start(new BaseStateMachine(), false, new Parameters(), () -> false);
        while (node.term() == 0) {
          Thread.onSpinWait();
        }
        node.flushVote();
        assertEquals(1, node.files().flushVote());
      } finally {
        node.close();
      }
    }
  }
}
