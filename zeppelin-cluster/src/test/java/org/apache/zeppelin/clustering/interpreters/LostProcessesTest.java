// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.junit.Test;

public class LostProcessesTest {

  private final LossDiagnosis lost = new LossDiagnosis(null, null, 2, new KeyChanges(), 0, null);

  @Test
  public void reasonBelongsToOneEpoch() throws Exception {
    lost.add("g", 7, "its host failed");
    assertEquals(Optional.of("its host failed"), lost.recorded("g", 7));
    assertEquals(Optional.empty(), lost.recorded("g", 8));
    lost.add("g", 9, "its host failed again");
    assertEquals(Optional.empty(), lost.recorded("g", 7));
    assertEquals(Optional.of("its host failed again"), lost.last("g"));
  }

  @Test
  public void oldestLossIsDroppedAtTheLimit() throws Exception {
    lost.add("a", 1, "one");
    lost.add("b", 2, "two");
    lost.add("a", 3, "three");
    lost.add("c", 4, "four");
    assertEquals(Optional.of("three"), lost.last("a"));
    assertEquals(Optional.empty(), lost.last("b"));
    assertEquals(Optional.of("four"), lost.last("c"));
  }
}
