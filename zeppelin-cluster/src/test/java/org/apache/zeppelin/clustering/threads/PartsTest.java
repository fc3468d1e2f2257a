// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.Test;

/** The order of starts and closes, also after failures. */
public class PartsTest {
  private final List<String> events = new ArrayList<>();
  private final Parts parts = new Parts();

  private void add(String name) {
    parts.add(name, it -> events.add("start " + it), it -> events.add("close " + it));
  }

  @Test
  public void partsCloseOnceInReverseOrderEvenIfOthersThrow() {
    add("a");
    parts.onClose(
        () -> {
          throw new OutOfMemoryError("planted");
        });
    add("b");
    parts.onClose(
        () -> {
          throw new IllegalStateException("planted");
        });
    assertEquals(List.of(), events);
    parts.start();
    parts.close();
    parts.close();
    assertEquals(List.of("start a", "start b", "close b", "close a"), events);
  }

  @Test
  public void afterAFailedStartAllPartsCloseAndNoneStarts() {
    add("a");
    parts.onStart(
        () -> {
          throw new IllegalStateException("planted");
        });
    add("b");
    assertThrows(IllegalStateException.class, parts::start);
    parts.close();
    parts.start();
    assertEquals(List.of("start a", "close b", "close a"), events);
  }
}
