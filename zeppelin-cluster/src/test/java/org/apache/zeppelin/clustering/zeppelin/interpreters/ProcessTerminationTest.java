// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.Test;

/** Ends real processes. */
public class ProcessTerminationTest {
  @Test
  public void aForcedEndTakesTheChildren() throws Exception {
    // The last command ends when no process has the pipe open any more.
    List<Process> pipe =
        ProcessBuilder.startPipeline(
            List.of(
                new ProcessBuilder("sh", "-c", "sleep 120 & echo; wait"),
                new ProcessBuilder("cat")));
    assertEquals('\n', pipe.get(1).getInputStream().read());
    ProcessTermination.terminate(pipe.get(0).toHandle());
    assertTrue("the child still runs", pipe.get(1).waitFor(30, TimeUnit.SECONDS));
  }
}
