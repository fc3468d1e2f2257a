// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.interpreters.placement.TestPlacement;
import org.apache.zeppelin.clustering.servers.Servers;

/** Measures how long a placement decision takes, including the collection of its input. */
public final class PlacementTiming {

  private PlacementTiming() {}

  /** Returns the duration of each decision in nanoseconds. */
  public static long[] nanos(Servers servers, int count) {
    Candidates candidates = new Candidates(servers);
    Placement placement = new Placement(new TestPlacement().build());
    GroupRequest request =
        new GroupRequest("new", "setting", "setting", "user", "note", Map.of(), Set.of());
    long[] nanos = new long[count];
    for (int i = 0; i < count; i++) {
      long begin = System.nanoTime();
      if (placement
          .decide(candidates.request(request), candidates.present(request, List.of()))
          .servers()
          .isEmpty()) {
        throw new IllegalStateException("The placement found no server for the process");
      }
      nanos[i] = System.nanoTime() - begin;
    }
    return nanos;
  }
}
