// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.Test;

/** Tasks share a thread, unless one of them blocks. */
public class SharedThreadTest {

  private final List<Runnable> threads = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final List<String> ran = new ArrayList<>();
  private final SharedThread shared = new SharedThread(threads::add, timers::add);

  @Test
  public void shortTasksNeedOneThread() {
    for (int round = 0; round < 2; round++) {
      List.of("a", "b", "c").forEach(name -> shared.execute(() -> ran.add(name)));
      threads.remove(0).run();
      timers.remove(0).run();
    }
    assertEquals(List.of("a", "b", "c", "a", "b", "c"), ran);
    assertEquals(List.of(), threads);
    assertEquals(List.of(), timers);
  }

  @Test
  public void aTaskThatBlocksHoldsUpNoOther() {
    shared.execute(
        () -> {
          timers.remove(0).run();
          threads.remove(0).run();
          shared.execute(() -> ran.add("later"));
          threads.remove(0).run();
          ran.add("blocked");
        });
    shared.execute(() -> ran.add("waiting"));
    threads.remove(0).run();
    assertEquals(List.of("waiting", "later", "blocked"), ran);
  }
}
