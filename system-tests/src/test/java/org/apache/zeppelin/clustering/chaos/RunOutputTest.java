// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** The checks of output ignore valid notices, and nothing else. */
public class RunOutputTest {

  private static final String AFRESH = "Interpreter sample has started afresh.";
  private static final String WAITING = "Waiting for machine2.";

  @Test
  public void aNoticeInAResultCountsAsOutput() {
    assertEquals(List.of("line 1", AFRESH), result("line 1\n", AFRESH));
    assertEquals(List.of("line 1", WAITING), result("line 1\n", WAITING));
    assertEquals(List.of(), result());
  }

  @Test
  public void aStreamKeepsRepeatedLinesBetweenNotices() {
    assertEquals(
        "line 1\nline 1\n",
        RunOutput.ofStream(List.of(WAITING, "line 1\n" + WAITING + "\nline 1\n", AFRESH)));
  }

  private static List<String> result(String... texts) {
    Object[] messages = Arrays.stream(texts).map(text -> Map.of("data", text)).toArray();
    return RunOutput.ofResult(
        new Gson().toJsonTree(Map.of("results", Map.of("msg", messages))).getAsJsonObject());
  }
}
