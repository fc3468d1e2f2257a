// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import java.util.List;
import org.junit.Test;

/** Servers of other releases read the stored plan. */
public class RunPlanTest {

  @Test
  public void hasTheFieldsThatRelease020Reads() {
    assertEquals(
        "{'paragraphs':['p'],'finished':[],'goesOn':false,'restarts':0,'setup':'s'}",
        new Gson().toJson(new RunPlan(List.of("p"), false, 0, null, "s")).replace('"', '\''));
  }

  @Test
  public void onlyThePlanOfAReleaseBefore020IsOutdated() {
    assertTrue(new Gson().fromJson("{'finished':['']}", RunPlan.class).isOutdated());
    assertFalse(new Gson().fromJson("{'finished':[]}", RunPlan.class).isOutdated());
  }
}
