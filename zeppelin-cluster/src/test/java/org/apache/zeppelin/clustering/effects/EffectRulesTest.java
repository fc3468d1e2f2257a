// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.effects;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Test;

/** Each rule finds its defect, and accepts the nearest correct history. */
public class EffectRulesTest {
  private static final String INPUTS = "started ann b staging";
  private static final String BOTH = "start b.0,end b.0,start b.1,end b.1";

  /** The process of both jobs has been seen on machine m1. */
  private static String check(Batch.Order order, String verdicts, String lines) {
    Batch batch = new Batch("b", order, INPUTS, List.of("py", "py"));
    for (int i = 0; i < 2; i++) {
      batch.jobs.get(i).verdict = Batch.Verdict.valueOf(verdicts.split(" ", -1)[i]);
    }
    return check(batch, lines);
  }

  /** Each record has the outcome and the number of paragraphs that are done. */
  private static String run(boolean explained, String lines, String... records) {
    Batch batch = new Batch("b", Batch.Order.STEPS, INPUTS, List.of("py", "py"));
    batch.mayFail = explained;
    for (String record : records) {
      String[] words = record.split(" ", -1);
      batch.recorded(words[0], Integer.parseInt(words[1]), 2, "reason");
    }
    return check(batch, lines);
  }

  private static String check(Batch batch, String lines) {
    Batch earlier = new Batch("a", batch.order, INPUTS, List.of("py"));
    earlier.setAll(Batch.Verdict.SUCCEEDED);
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
  public void onlyAFaultOfItsMachineLetsASentJobMissItsCancel() {
    String cancel = "cancels b,cancelled b,";
    String during = "away m1," + cancel + BOTH;
    assertEquals("", queue("OPEN CANCELLED", "start b.0"));
    assertEquals("RAN_AFTER_ITS_CANCEL", queue("OPEN CANCELLED", during));
    assertEquals("", queue("OPEN CANCELLED_IN_PROCESS", during));
    for (String lines :
        List.of("away m2," + cancel, "away m1,back m1," + cancel, cancel + "away m1,")) {
      assertEquals("RAN_AFTER_ITS_CANCEL", queue("OPEN CANCELLED_IN_PROCESS", lines + BOTH));
    }
  }

  @Test
  public void aCancelStopsRunningCode() {
    assertEquals("", queue("STOPPED OPEN", "start b.0"));
    assertEquals("RAN_AFTER_ITS_CANCEL", queue("STOPPED OPEN", "away m1," + BOTH));
    assertEquals("", queue("STOPPED OPEN", "down m1," + BOTH));
  }

  @Test
  public void aFailedStepMayHaveRunInPartOrWhole() {
    assertEquals("", run(false, BOTH, "succeeded 2"));
    for (String lines : List.of("start b.0,end b.0", "start b.0,end b.0,start b.1", BOTH)) {
      assertEquals(lines, "", run(true, lines, "failed 1"));
    }
  }

  @Test
  public void eachRunHasOneRecordOfItsEnd() {
    assertEquals("DROPPED_WITHOUT_A_WORD", run(true, BOTH));
    assertEquals("DROPPED_WITHOUT_A_WORD", run(true, BOTH, "running 1"));
    assertEquals("RECORDED_TWICE", run(true, BOTH, "succeeded 2", "succeeded 2"));
  }

  @Test
  public void theRecordOfARunIsTrue() {
    assertEquals(
        "SUCCEEDED_WITHOUT_ITS_END", run(true, "start b.0,end b.0,start b.1", "succeeded 2"));
    assertEquals(
        "OUT_OF_ORDER SUCCEEDED_WITHOUT_ITS_END", run(true, "start b.1,end b.1", "succeeded 2"));
    assertEquals("UNTRUE_OUTCOME", run(true, "start b.0,end b.0", "succeeded 1"));
    assertEquals("UNTRUE_OUTCOME", run(true, BOTH, "failed 2"));
    assertEquals("UNTRUE_OUTCOME", run(true, "start b.0", "cancelled 0"));
    assertEquals("NOBODY_STARTED_IT", run(true, "start b.0,end b.0,start b.1", "failed 0"));
    assertEquals("SUCCEEDED_WITHOUT_ITS_END", run(true, "start b.0", "failed 1"));
    for (String record : List.of("skipped 0", "missed 0")) {
      assertEquals("NOBODY_STARTED_IT", run(true, "start b.0", record));
      assertEquals("FAILED_WITHOUT_A_CAUSE", run(false, "away m1", record));
    }
    assertEquals("FAILED_WITHOUT_A_CAUSE", run(false, "start b.0", "failed 0"));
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
    assertEquals("OUT_OF_ORDER", queue("OPEN OPEN", "end b.0,start b.0"));
    assertEquals("", check(Batch.Order.STEPS, "OPEN OPEN", BOTH));
    assertEquals("OUT_OF_ORDER", check(Batch.Order.STEPS, "OPEN OPEN", "start b.0,start b.1"));
  }

  @Test
  public void eachJobHasATrueOutcome() {
    assertEquals("", queue("SUCCEEDED SUCCEEDED", BOTH));
    assertEquals("DROPPED_WITHOUT_A_WORD", queue("OPEN NONE", "start b.0"));
    assertEquals("", queue("OVERWRITTEN SUCCEEDED", BOTH));
    assertEquals("DROPPED_WITHOUT_A_WORD", queue("OVERWRITTEN SUCCEEDED", "start b.1,end b.1"));
    assertEquals("SUCCEEDED_WITHOUT_ITS_END", queue("SUCCEEDED OPEN", "start b.0"));
    assertEquals("SUCCEEDED_WITHOUT_ITS_END", queue("SUCCEEDED OPEN", "settled b," + BOTH));
  }

  @Test
  public void onlyALostProcessExplainsAFailure() {
    assertEquals("", queue("OPEN FAILED", "down m1,up m1"));
    for (String fault : List.of("down m2", "away m1", "settled b,down m1")) {
      assertEquals("FAILED_WITHOUT_A_CAUSE", queue("OPEN FAILED", fault));
    }
    assertEquals("", queue("OPEN REFUSED", "away m2"));
    assertEquals("FAILED_WITHOUT_A_CAUSE", queue("OPEN REFUSED", "settled b,away m1"));
  }
}
