// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Test;

public class QuorumLossNoticeTest {

  private final List<String> heard = new ArrayList<>();
  private final ManualReconciler clock = new ManualReconciler();
  private final QuorumLossNotice notice =
      new QuorumLossNotice(
          text -> heard.add("warning " + text),
          text -> heard.add("news " + text),
          () -> Optional.of("c:6000 does not answer"),
          clock.reconciler);

  @Test
  public void aLossAndItsEndAreEachReportedOnce() {
    notice.onLapsed("s");
    clock.pass(1_000);
    notice.onSessionLost("s");
    clock.pass(1_000);
    assertEquals(heard.toString(), 1, heard.size());
    assertTrue(heard.get(0), heard.get(0).startsWith("warning "));
    assertTrue(heard.get(0), heard.get(0).contains("c:6000 does not answer"));
    notice.onSessionOpened("t");
    notice.onSessionOpened("t");
    assertEquals(heard.toString(), 2, heard.size());
    assertTrue(heard.get(1), heard.get(1).startsWith("news "));
  }

  @Test
  public void aShortInterruptionIsNotReported() {
    notice.onLapsed("s");
    notice.onRecovered("s");
    clock.pass(1_000);
    assertEquals(List.of(), heard);
  }

  @Test
  public void theFirstSessionIsNotReported() {
    notice.onSessionOpened("s");
    assertEquals(List.of(), heard);
  }

  @Test
  public void eachLossIsReported() {
    for (int i = 0; i < 3; i++) {
      notice.onLapsed("s");
      clock.pass(1_000);
      notice.onRecovered("s");
    }
    assertEquals(6, heard.size());
  }
}
