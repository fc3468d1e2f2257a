// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.junit.Test;

/** Which changes the comparison of releases finds. */
public class ObservationsTest {
  private static boolean differs(String before, String after) {
    Observations earlier = new Observations("/tmp");
    earlier.addOutput("step", before);
    Observations later = new Observations("/tmp");
    later.addOutput("step", after);
    return !earlier.differences(later).isEmpty();
  }

  @Test
  public void additionsPass() {
    assertFalse(differs("{pid:1}", "{pid:2,more:true}"));
    assertFalse(differs("PID  USER\n1    ann", "PID    USER  MORE\n12345  ann   x"));
  }

  @Test
  public void otherChangesAreFound() {
    assertTrue(differs("{pid:1}", "{id:1}"));
    assertTrue(differs("{pid:1}", "{pid:'1'}"));
    assertTrue(differs("[{outcome:'failed'}]", "[{outcome:'error'}]"));
    assertTrue(differs("1 added.", "a is skipped.\n1 added."));
    assertTrue(differs("PID  USER\n1    ann", "PID  MORE  USER\n1    x     ann"));
  }
}
