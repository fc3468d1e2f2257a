// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the links to Spark's jobs. Needs {@code SPARK_HOME} and a release with {@code %spark}. */
public class SparkLinksIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void linksGoOnAfterADrainAndACrashOfTheManager() throws Exception {
    LocalProgram.requireSpark();
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(folder.newFolder().toPath(), 3)) {
      cluster.changeSetting(
          1,
          "spark",
          spark -> {
            ZeppelinClient.setProperty(spark, "SPARK_HOME", System.getenv("SPARK_HOME"));
            ZeppelinClient.setProperty(spark, "zeppelin.spark.useHiveContext", "false");
            ZeppelinClient.setProperty(spark, "spark.ui.enabled", "true");
          });
      awaitLink(cluster, 1, "first");
      long pid = cluster.process(1, "spark").get("pid").getAsLong();
      int first = cluster.manager(1, "spark");
      cluster.script("drain", String.valueOf(first));
      cluster.script("stop", String.valueOf(first));
      awaitLink(cluster, first % 3 + 1, "drained");
      cluster.script("start", String.valueOf(first));
      cluster.awaitOnline(3);

      int second = cluster.manager(first, "spark");
      int other = second % 3 + 1;
      cluster.script("kill", String.valueOf(second));
      cluster.await("the takeover", () -> cluster.manager(other, "spark"), next -> next != second);
      awaitLink(cluster, other, "lost");
      assertEquals(
          "a new process has links anyway",
          pid,
          cluster.process(other, "spark").get("pid").getAsLong());
    }
  }

  private static void awaitLink(RealCluster cluster, int server, String name) throws Exception {
    String note = cluster.note(server, name, "%spark sc.range(0, 10).count");
    String id = cluster.paragraphIds(server, note).get(0);
    cluster.run(server, note, id).success();
    cluster.awaitText(
        "the link",
        () -> String.valueOf(cluster.paragraphOf(server, note, id).get("runtimeInfos")),
        "/jobs/job?id=");
  }
}
