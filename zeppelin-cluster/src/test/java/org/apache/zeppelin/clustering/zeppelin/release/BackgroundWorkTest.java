// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.helium.ApplicationException;
import org.junit.Test;

/** The answers of a process that has no classes of Spark, such as that of {@code %python}. */
public class BackgroundWorkTest {
  @Test
  public void itWorksWhileADriverThatItHasStartedRuns()
      throws IOException, InterruptedException, ApplicationException {
    BackgroundWork work = new BackgroundWork(null);
    Process driver =
        new ProcessBuilder("sh", "-c", "echo; read end", "org.apache.spark.deploy.SparkSubmit")
            .start();
    try {
      assertEquals('\n', driver.getInputStream().read());
      assertEquals(
          BackgroundWork.ACTIVE + "drivers",
          assertThrows(ApplicationException.class, work::unload).getMessage());
    } finally {
      driver.destroyForcibly().waitFor();
    }
    work.unload();
  }

  @Test
  public void itNamesStreamingQueriesByTheirThreads() throws InterruptedException {
    CompletableFuture<Void> end = new CompletableFuture<>();
    List<Thread> queries =
        List.of(
            DaemonThreads.start(
                "stream execution thread for sales [id = 1a, runId = 2b]", end::join),
            DaemonThreads.start("stream execution thread for [id = 3c, runId = 4d]", end::join));
    try {
      assertEquals(
          BackgroundWork.ACTIVE + "streaming queries: 3c, sales",
          assertThrows(ApplicationException.class, new BackgroundWork(null)::unload).getMessage());
    } finally {
      end.complete(null);
      for (Thread query : queries) {
        query.join();
      }
    }
  }
}
