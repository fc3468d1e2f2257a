// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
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
}
