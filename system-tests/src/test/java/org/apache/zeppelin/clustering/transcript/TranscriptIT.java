// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import static org.junit.Assert.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Compares the answers and messages of a cluster with those of one plain Zeppelin. */
public class TranscriptIT {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static Rehearsal rehearsal(String folder, String... only) throws Exception {
    Path dir = FOLDER.newFolder(folder).toPath();
    return new Rehearsal(
        new Scenario(Groups.all(), List.of(only), PATIENCE), dir, System.out::println);
  }

  private static String text(List<Difference> differences) {
    return differences.stream().map(Difference::toString).collect(Collectors.joining("\n"));
  }

  @Test
  public void clusterAnswersLikeOnePlainZeppelin() throws Exception {
    try (Rehearsal rehearsal = rehearsal("cluster")) {
      Transcript plain = rehearsal.plain("plain", null, List.of());
      Transcript cluster = rehearsal.cluster("cluster", plain, Audience.ALL.size(), List.of());
      assertEquals("", text(differences(plain, cluster)));
    }
  }

  /**
   * Compares the transcripts. Two plain Zeppelins can differ, too: one has aborted the run after a
   * cancelled one. So a second one plays the groups with differences, and the cluster must have
   * answered like one of them.
   */
  private static List<Difference> differences(Transcript plain, Transcript cluster)
      throws Exception {
    List<Difference> differences = unintended(plain, cluster);
    if (differences.isEmpty()) {
      return differences;
    }
    System.out.println("Differences from the first plain Zeppelin:\n" + text(differences));
    String[] groups =
        differences.stream().map(d -> d.step.split("/")[0]).distinct().toArray(String[]::new);
    try (Rehearsal rehearsal = rehearsal("again", groups)) {
      plain.addAll(rehearsal.plain("again", cluster, List.of()));
    }
    return unintended(plain, cluster);
  }

  private static List<Difference> unintended(Transcript plain, Transcript cluster) {
    List<Difference> differences = Comparison.of(plain, cluster);
    differences.removeIf(Rules::isKeptHistory);
    return differences;
  }
}
