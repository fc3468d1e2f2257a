// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.chaos.RunTrace.Recorded;
import org.junit.Test;

/** Requests to run a note of two paragraphs. */
public class RunTraceTest {

  private static final String WHOLE = "begin 1,end 1,begin 2,end 2";
  private static final Recorded SUCCEEDED = run("succeeded", 2);

  private boolean accepted = true;
  private boolean fault = true;

  private static Recorded run(String outcome, int done) {
    return new Recorded(outcome, done, false, 0, "");
  }

  private Set<String> violated(String lines, Recorded... history) {
    List<String> written = lines.isEmpty() ? List.of() : List.of(lines.split(","));
    return RunTrace.check(2, accepted, written, List.of(history), run -> fault).keySet();
  }

  @Test
  public void anUndisturbedRunNeedsNoFault() {
    fault = false;
    assertEquals(Set.of(), violated(WHOLE, SUCCEEDED));
  }

  @Test
  public void theFailedParagraphMayHaveRunInPartOrWhole() {
    for (String lines : List.of("begin 1,end 1", "begin 1,end 1,begin 2", WHOLE)) {
      assertEquals(lines, Set.of(), violated(lines, run("failed", 1)));
    }
  }

  @Test
  public void aRequestWithoutAnAnswerMayHaveNoEffect() {
    accepted = false;
    assertEquals(Set.of(), violated(""));
  }

  @Test
  public void findsAParagraphThatRanTwice() {
    assertEquals(Set.of(RunTrace.ONCE), violated("begin 1," + WHOLE, SUCCEEDED));
    assertEquals(Set.of(RunTrace.ONCE), violated(WHOLE + ",begin 2,end 2", SUCCEEDED));
  }

  @Test
  public void findsParagraphsThatOverlapOrAreSwapped() {
    assertEquals(Set.of(RunTrace.ORDER), violated("begin 1,begin 2,end 1,end 2", SUCCEEDED));
    assertEquals(Set.of(RunTrace.ORDER), violated("begin 2,end 2,begin 1,end 1", SUCCEEDED));
  }

  @Test
  public void findsAParagraphThatWasLeftOut() {
    assertEquals(Set.of(RunTrace.ORDER, RunTrace.TRUE), violated("begin 2,end 2", SUCCEEDED));
  }

  @Test
  public void findsARunWithoutARecord() {
    assertEquals(Set.of(RunTrace.RECORDED), violated(""));
    accepted = false;
    assertEquals(Set.of(RunTrace.RECORDED), violated("begin 1"));
  }

  @Test
  public void findsTwoRunsForOneRequest() {
    assertEquals(Set.of(RunTrace.RECORDED), violated(WHOLE, SUCCEEDED, SUCCEEDED));
  }

  @Test
  public void findsARunThatDoesNotEnd() {
    assertEquals(Set.of(RunTrace.ENDS), violated(WHOLE, run("running", 1)));
  }

  @Test
  public void findsASuccessOfAnIncompleteRun() {
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1,end 1,begin 2", SUCCEEDED));
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1,end 1", run("succeeded", 1)));
  }

  @Test
  public void findsAFailureAtTheWrongParagraph() {
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1,end 1,begin 2", run("failed", 0)));
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1", run("failed", 1)));
    assertEquals(Set.of(RunTrace.TRUE), violated(WHOLE, run("failed", 2)));
  }

  @Test
  public void findsASkippedOrMissedFiringThatHasRun() {
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1", run("skipped", 0)));
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1", run("missed", 0)));
  }

  @Test
  public void findsAFailureWithoutAFault() {
    fault = false;
    assertEquals(Set.of(RunTrace.EXPLAINED), violated("begin 1", run("failed", 0)));
  }

  @Test
  public void findsACancelThatNobodyRequested() {
    assertEquals(Set.of(RunTrace.TRUE), violated("begin 1", run("cancelled", 0)));
  }
}
