// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;

import java.util.Map;
import java.util.Set;
import org.junit.Test;

/** Processes with the same scope start on the same server. */
public class ProcessScopeTest {

  @Test
  public void allRunsOfAScheduleHaveTheScopeOfTheirNote() {
    assertEquals("N", scope("sh-isolated-N-2026-03-01_02-00-00", "sh"));
    assertEquals("N", scope("spark-submit-isolated-N-2026-03-02_02-00-00", "spark-submit"));
    assertEquals("N", scope("id-N", "sh"));
    assertEquals("shared_process", scope("id-shared_process", "sh"));
  }

  private static String scope(String group, String name) {
    return Candidates.scope(new GroupRequest(group, "id", name, "ann", "N", Map.of(), Set.of()));
  }
}
