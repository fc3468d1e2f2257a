// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;

/** The answers of a process that has no classes of Spark, such as that of {@code %python}. */
public class BackgroundWorkTest {
  @Test
  public void itWorksWhileADriverThatItHasStartedRuns() throws Exception {
    Process driver =
        new ProcessBuilder("sh", "-c", "echo; read end", "org.apache.spark.deploy.SparkSubmit")
            .start();
    try {
      assertEquals('\n', driver.getInputStream().read());
      assertEquals("drivers", BackgroundWork.describe());
    } finally {
      driver.destroyForcibly().waitFor();
    }
    assertEquals("", BackgroundWork.describe());
  }

  @Test
  public void itNamesStreamingQueriesByTheirThreads() throws Exception {
    CompletableFuture<Void> end = new CompletableFuture<>();
    List<Thread> queries =
        List.of(
            DaemonThreads.start(
                "stream execution thread for sales [id = 1a, runId = 2b]", end::join),
            DaemonThreads.start("stream execution thread for [id = 3c, runId = 4d]", end::join));
    try {
      assertEquals("streaming queries: 3c, sales", BackgroundWork.describe());
    } finally {
      end.complete(null);
      for (Thread query : queries) {
        query.join();
      }
    }
  }
}
