// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;

import java.util.List;
import org.junit.Test;

public class OptionsTest {

  @Test
  public void allKindsOccurUnlessSomeAreNamed() {
    assertEquals(List.of(Fault.Kind.values()), Options.of().kinds);
    String[] flip = {"--kinds", "FLIP_SEGMENTS"};
    assertEquals(List.of(Fault.Kind.FLIP_SEGMENTS), Options.of(flip).kinds);
  }
}
