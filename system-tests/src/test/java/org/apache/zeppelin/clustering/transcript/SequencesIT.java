// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import static org.junit.Assert.assertEquals;
import static org.junit.Assume.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zeppelin.clustering.real.RealCluster;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Plays logins and one random sequence of each theme on a plain Zeppelin and on a cluster. */
public class SequencesIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void sequencesGiveTheResultsOfOnePlainZeppelin() throws Exception {
    assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
    Path dir = folder.newFolder().toPath();
    try (Sequences sequences = new Sequences(dir, Duration.ofSeconds(10), System.out::println)) {
      sequences.start(false, List.of());
      List<Difference> ofLogins = sequences.playLogins();
      assertEquals("", String.join("\n", sequences.play(1, Sequence.THEMES)));
      assertEquals(List.of(), ofLogins);
    }
  }
}
