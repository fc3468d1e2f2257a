// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Test;

/** Each rule of the trial finds its defect, and accepts the nearest correct history. */
public class EffectRulesTest {
  private static final String INPUTS = "started ann b staging";
  private static final String BOTH = "start b.0,end b.0,start b.1,end b.1";

  /** The process of both jobs has been seen on machine m1. */
  private static String check(Batch.Order order, String verdicts, String lines) {
    Batch earlier = new Batch("a", order, INPUTS, List.of("py"));
    earlier.jobs.get(0).verdict = Batch.Verdict.SUCCEEDED;
    Batch batch = new Batch("b", order, INPUTS, List.of("py", "py"));
    for (int i = 0; i < 2; i++) {
      batch.jobs.get(i).verdict = Batch.Verdict.valueOf(verdicts.split(" ", -1)[i]);
    }
    List<Effect> journal =
        Stream.of(("start a.0,end a.0,asked b," + lines + ",settled b").split(",", -1))
            .map(line -> line.matches("(start|end) \\S+") ? line + " m1 py " + INPUTS : line)
            .map(line -> new Effect("1.5 " + line))
            .collect(Collectors.toList());
    return EffectRules.check(List.of(earlier, batch), journal).keySet().stream()
        .map(Enum::name)
        .collect(Collectors.joining(" "));
  }

  private static String queue(String verdicts, String lines) {
    return check(Batch.Order.QUEUE, verdicts, lines);
  }

  @Test
  public void onlyStartedCodeRuns() {
    assertEquals("", queue("OPEN WITHDRAWN", "start b.0"));
    assertEquals("NOBODY_STARTED_IT", queue("OPEN WITHDRAWN", BOTH));
    assertEquals("NOBODY_STARTED_IT", queue("OPEN OPEN", "start c.0"));
    Map.of("started", "TEXT", "ann", "USER", "b", "FORM_VALUE", "staging", "CONFIGURATION")
        .forEach(
            (word, defect) ->
                assertEquals(
                    "OTHER_" + defect,
                    queue("OPEN OPEN", "start b.0 m1 py " + INPUTS.replace(word, "other"))));
  }

  @Test
  public void onlyAnUnpluggedMachineMissesACancel() {
    assertEquals("", queue("OPEN CANCELLED", "start b.0"));
    assertEquals("", queue("OPEN CANCELLED", "away m1 UNPLUG," + BOTH + ",back m1 UNPLUG"));
    for (String fault : List.of("away m2 UNPLUG", "away m1 KILL", "settled b,away m1 UNPLUG")) {
      assertEquals("RAN_AFTER_ITS_CANCEL", queue("OPEN CANCELLED", BOTH + "," + fault));
    }
  }

  @Test
  public void nothingRunsTwice() {
    assertEquals("RAN_TWICE", queue("OPEN OPEN", BOTH + ",settled b,start b.0"));
  }

  @Test
  public void orderIsKept() {
    assertEquals("", check(Batch.Order.ANY, "OPEN OPEN", "start b.1,start b.0"));
    assertEquals("OUT_OF_ORDER", queue("OPEN OPEN", "start b.1,start b.0"));
    assertEquals("", queue("OPEN OPEN", "start b.1"));
    assertEquals("", check(Batch.Order.STEPS, "OPEN OPEN", BOTH));
    assertEquals("OUT_OF_ORDER", check(Batch.Order.STEPS, "OPEN OPEN", "start b.0,start b.1"));
  }

  @Test
  public void eachJobHasATrueOutcome() {
    assertEquals("", queue("SUCCEEDED SUCCEEDED", BOTH));
    assertEquals("DROPPED_WITHOUT_A_WORD", queue("OPEN NONE", "start b.0"));
    assertEquals("SUCCEEDED_WITHOUT_ITS_END", queue("SUCCEEDED OPEN", "start b.0"));
    assertEquals("SUCCEEDED_WITHOUT_ITS_END", queue("SUCCEEDED OPEN", "settled b," + BOTH));
  }

  @Test
  public void onlyALostProcessExplainsAFailure() {
    assertEquals("", queue("OPEN FAILED", "down m1,up m1"));
    for (String fault : List.of("down m2", "away m1", "settled b,down m1")) {
      assertEquals("FAILED_ALTHOUGH_ITS_PROCESS_LIVED", queue("OPEN FAILED", fault));
    }
  }
}
