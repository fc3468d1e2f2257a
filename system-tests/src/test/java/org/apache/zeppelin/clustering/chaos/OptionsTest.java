// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;

import java.util.List;
import org.junit.Test;

public class OptionsTest {

  @Test
  public void segmentsAreDamagedOnlyIfTheServersHaveThem() {
    assertFalse(Options.of("--shared-storage").kinds.contains(Fault.Kind.FLIP_SEGMENTS));
    assertEquals(List.of(Fault.Kind.values()), Options.of().kinds);
    String[] flip = {"--kinds", "FLIP_SEGMENTS"};
    assertThrows(
        IllegalArgumentException.class, () -> Options.of(flip[0], flip[1], "--shared-storage"));
    assertEquals(List.of(Fault.Kind.FLIP_SEGMENTS), Options.of(flip).kinds);
  }
}
