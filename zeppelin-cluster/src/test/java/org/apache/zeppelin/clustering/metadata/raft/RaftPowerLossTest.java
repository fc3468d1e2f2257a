// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.commit;
import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.owner;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PowerLossDisk;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

public class RaftPowerLossTest {

  private static final int ROUNDS = 3;
  private static final int WRITES = 10;

  @Rule public final PowerLossDisk power = new PowerLossDisk();

  @Category(Slow.class)
  @Test
  public void acknowledgedWritesSurviveAPowerLoss() throws Exception {
    try (TestCluster cluster = new TestCluster(power.root(), 1)) {
      String id = cluster.ids().get(0);
      RaftMetadata server = cluster.start(id);
      for (int written = 0; written < ROUNDS * WRITES; ) {
        for (int i = 0; i < WRITES; i++) {
          commit(server, put("note/" + written, "" + written));
          written++;
        }
        power.cut();
        cluster.stop(id);
        power.restart();
        server = cluster.start(id);
        for (int i = 0; i < written; i++) {
          assertEquals("" + i, owner(server, "note/" + i));
        }
      }
    }
  }

  /** Otherwise it could vote, although its disk may have been emptied. */
  @Test
  public void aServerThatJoinsStillDoesSoAfterAPowerLoss() throws Exception {
    Config settings =
        Config.DEFAULTS
            .with(Settings.SERVER, "a:1")
            .with(Settings.ADDR, List.of("a:1", "b:1"))
            .with(Settings.DIR, power.root().resolve("metadata"));
    StorageDirectory storage =
        new StorageDirectory(settings, RaftOptions.groupId("zeppelin"), new DurableFiles());
    storage.markJoining();
    power.cut();
    power.restart();
    assertTrue(storage.joining());
  }
}
