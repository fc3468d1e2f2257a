// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;

import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests that work in the background keeps a Spark driver. Needs SPARK_HOME, and a release with
 * Zeppelin's own Spark interpreter in {@code -Dcluster.zeppelin}.
 */
public class IdleSparkIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** Each answer starts the idle time again, which takes 0.9 s. So four outlast the limit. */
  private static void awaitAnswers(RealCluster cluster, String work) throws Exception {
    cluster.await(
        work,
        () -> cluster.log(1).lines().filter(line -> line.contains("has active " + work)).count(),
        count -> count >= 4);
  }

  @Test
  public void streamingQueriesAndJobsKeepTheDriver() throws Exception {
    LocalProgram.requireSpark();
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(
                folder.newFolder().toPath(),
                1,
                "--set",
                "zeppelin.cluster.idle.timeout.ms=2000",
                "--set",
                "zeppelin.cluster.idle.check.ms=200",
                "--set",
                "zeppelin.cluster.idle.cpu.percent=0",
                "--set",
                "zeppelin.cluster.heartbeat.interval.ms=300")) {
      cluster.changeSetting(
          1,
          "spark",
          spark -> {
            ZeppelinClient.setProperty(spark, "SPARK_HOME", System.getenv("SPARK_HOME"));
            ZeppelinClient.setProperty(spark, "zeppelin.spark.useHiveContext", "false");
            ZeppelinClient.setProperty(spark, "spark.ui.enabled", "false");
          });
      cluster
          .run(
              1,
              "%spark val query = spark.readStream.format(\"rate\").load.writeStream"
                  + ".format(\"noop\").trigger(org.apache.spark.sql.streaming.Trigger"
                  + ".ProcessingTime(\"1 hour\")).start")
          .success();
      awaitAnswers(cluster, "streaming queries");
      cluster
          .run(
              1,
              "%spark val job = sc.parallelize(Seq(1), 1).foreachAsync(_ =>"
                  + " new java.util.concurrent.CountDownLatch(1).await())\n"
                  + "query.stop")
          .success();
      awaitAnswers(cluster, "jobs");
      long pid = cluster.process(1, "spark").get("pid").getAsLong();
      ProcessHandle driver = ProcessHandle.of(pid).orElseThrow();

      cluster.run(1, "%spark job.cancel").success();
      cluster.await("the end of the process", () -> cluster.processes(1), List::isEmpty);
      assertFalse(driver.isAlive());
    }
  }
}
