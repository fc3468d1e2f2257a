// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.Test;

/** The lines that a person sees during a backup or a restore. */
public class ProgressLinesTest {

  @Test(timeout = 60_000)
  public void stepsArePrintedAndABlockedOneDoesNotDelayTheEnd() throws InterruptedException {
    BlockingQueue<String> steps = new LinkedBlockingQueue<>(List.of("", "Note 1 of 2"));
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    ProgressLines progress = new ProgressLines("Writing", steps::take, lines::add, 1);
    try (progress) {
      assertEquals("Writing ...", lines.take());
      assertTrue(lines.take().startsWith("Writing ("));
      assertTrue(lines.take().startsWith("Note 1 of 2 ("));
    }
    assertEquals(List.of(), List.copyOf(lines));
  }
}
