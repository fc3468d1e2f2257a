// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.junit.Test;

public class FormatAgreementTest {

  private static final List<Session> OPEN =
      List.of(new Session("sa", "a", 1, 1), new Session("sb", "b", 1, 2));

  @Test
  public void theLowestFormatOfAllMembersIsUsed() {
    assertEquals(2, FormatAgreement.highest(List.of("a", "b"), OPEN, Map.of("sa", 3, "sb", 2)));
    assertEquals(3, FormatAgreement.highest(List.of("a", "b"), OPEN, Map.of("sa", 3, "sb", 3)));
    assertEquals(3, FormatAgreement.highest(List.of("a"), OPEN, Map.of("sa", 3, "sb", 2)));
  }

  @Test
  public void aMemberWithoutAReportCountsAsSupportingNoFormat() {
    assertEquals(0, FormatAgreement.highest(List.of("a", "b"), OPEN, Map.of("sa", 3)));
    assertEquals(
        "an offline member may return with an older release",
        0,
        FormatAgreement.highest(List.of("a", "b", "c"), OPEN, Map.of("sa", 3, "sb", 3)));
    assertEquals(
        "the report of a former session does not count",
        0,
        FormatAgreement.highest(List.of("a", "b"), OPEN, Map.of("sa", 3, "former", 3)));
    assertEquals(0, FormatAgreement.highest(List.of(), OPEN, Map.of()));
  }
}
