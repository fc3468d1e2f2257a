// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.junit.Before;
import org.junit.Test;

/** A page whose first run has reached the process {@link #FIRST}. */
public class PageRunTest {
  private static final ProcessRef FIRST = new ProcessRef("python", 7);
  private static final ProcessRef NEXT = new ProcessRef("python", 8);
  private static final Optional<String> OTHER = Optional.of("server 1");

  private final List<String> witnesses = new ArrayList<>();
  private final PageRun.Save save = mock(PageRun.Save.class);

  private PageRun run(String interpreter, long first, long number) {
    String mark = "change p 1 " + number + " a b @" + first + ":" + String.join(",", witnesses);
    return new PageRun(
        "page", Mark.parse(mark).orElseThrow(), interpreter, name -> witnesses.add(0, name), save);
  }

  @Before
  public void runOnce() throws IOException {
    doThrow(new IOException("not saved")).when(save).run();
    assertEquals(OTHER, run("python", 2, 2).idFor(FIRST, OTHER));
  }

  @Test
  public void theWitnessGetsEachTransmissionWithOneId() throws IOException {
    assertEquals(Optional.of("page 3"), run("python", 3, 3).idFor(FIRST, OTHER));
    assertEquals(Optional.of("page 3"), run("python", 3, 5).idFor(FIRST, Optional.empty()));
  }

  @Test
  public void anotherProcessGetsOnlyAFirstTransmissionThatIsSaved() throws IOException {
    PageRun repeated = run("python", 3, 5);
    PageRun saved = run("python", 6, 6);
    PageRun unsaved = run("python", 7, 7);
    unsaved.beginsUnsaved(0);
    assertThrows(IOException.class, () -> repeated.idFor(NEXT, OTHER));
    assertThrows(IOException.class, () -> unsaved.idFor(NEXT, OTHER));
    assertEquals(OTHER, saved.idFor(NEXT, OTHER));
    assertTrue(run("python", 8, 8).hasWitness(NEXT));
    assertFalse(run("python", 8, 8).hasWitness(FIRST));
  }

  @Test
  public void aRunWithoutAWitnessCanBeRepeatedAnywhere() throws IOException {
    assertFalse(run("sh", 3, 3).hasWitness(FIRST));
    assertEquals(OTHER, run("sh", 3, 5).idFor(NEXT, OTHER));
  }

  @Test
  public void aProcessThatTakesNoIdsIsNoWitness() throws IOException {
    run("python", 3, 3).idFor(NEXT, Optional.empty());
    assertFalse(run("python", 4, 4).hasWitness(NEXT));
  }

  @Test
  public void aHugeNumberDoesNotReachTheProcess() throws IOException {
    assertEquals(OTHER, run("python", 1L << 30, 1L << 30).idFor(FIRST, OTHER));
  }
}
