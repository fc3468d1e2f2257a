// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.words;

import static org.junit.Assert.assertEquals;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.Test;

/** Tests that no kind of repetition fills the log. */
public class RepeatsTest {

  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
  private final Repeats repeats = new Repeats(now::get);

  @Test
  public void eachKeyPassesOnceAMinuteWithTheCountOfTheRest() {
    assertEquals(Optional.of(""), repeats.admit("a"));
    now.addAndGet(TimeUnit.SECONDS.toNanos(59));
    assertEquals(Optional.empty(), repeats.admit("a"));
    assertEquals(Optional.of(""), repeats.admit("b"));
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertEquals(Optional.of(" (and 1 more since the last such line)"), repeats.admit("a"));
  }

  @Test
  public void otherLinesAllPassAndDoNotFreeOneThatRepeats() {
    for (int i = 0; i < 5_000; i++) {
      assertEquals(Optional.of(""), repeats.admit("note " + i));
      assertEquals(i == 0, repeats.admit("refused").isPresent());
    }
  }
}
