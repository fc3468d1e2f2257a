// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.Test;

/** Server a reports the same health for 40 s. A fault of server b lasts from second 0 to 5. */
public class HealthRulesTest {

  private static final long SECOND = 1_000_000_000;

  private static String judge(int from, String level, String title, boolean edits) {
    HealthRules rules = new HealthRules(List.of("a:1", "b:1", "c:1"));
    rules.fault(0, 5 * SECOND, Set.of("b:1"));
    rules.sample("b:1", 0, new JsonArray(), 0);
    rules.sample("c:1", 0, new JsonArray(), 0);
    JsonArray health =
        new Gson().toJsonTree(List.of(Map.of("level", level, "title", title))).getAsJsonArray();
    for (int second = from; second < from + 40; second++) {
      rules.sample("a:1", second * SECOND, health, edits ? second : 0);
    }
    return String.join("\n", rules.violations());
  }

  @Test
  public void anOutageNeedsAWarningThatNamesAServerThatIsInvolved() {
    assertEquals("", judge(0, "warning", "b fails.", false));
    assertTrue(judge(0, "warning", "c fails.", false).contains("named no server"));
    assertTrue(judge(0, "info", "b fails.", false).contains("named no server"));
  }

  @Test
  public void aWarningNeedsAFault() {
    assertEquals("", judge(200, "info", "b is away for the restart.", true));
    assertEquals("", judge(200, "warning", "1 run is overdue.", true));
    assertTrue(judge(200, "warning", "b fails.", true).contains("without a fault"));
    assertTrue(judge(-10, "error", "b fails.", true).contains("without a fault"));
  }

  @Test
  public void aServerWithoutAnAnswerDoesNotPass() {
    assertEquals(
        List.of("a:1 has never reported its health"), new HealthRules(List.of("a:1")).violations());
  }
}
