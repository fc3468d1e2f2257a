// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;

import com.google.common.collect.Collections2;
import java.util.ArrayList;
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

  /** An earlier release with own storage cannot read format 4, and a shared storage not 3. */
  @Test
  public void formats3And4HaveOnlyFormat2InCommon() {
    List<Session> open = new ArrayList<>(OPEN);
    open.add(new Session("sc", "c", 1, 3));
    for (List<String> members : Collections2.permutations(List.of("a", "b", "c"))) {
      assertEquals(2, FormatAgreement.highest(members, open, Map.of("sa", 3, "sb", 4, "sc", 5)));
      assertEquals(3, FormatAgreement.highest(members, open, Map.of("sa", 3, "sb", 5, "sc", 5)));
      assertEquals(4, FormatAgreement.highest(members, open, Map.of("sa", 4, "sb", 5, "sc", 5)));
    }
  }

  @Test
  public void aMemberWithoutAReportCountsAsSupportingOnlyTheFirstFormat() {
    assertEquals(1, FormatAgreement.highest(List.of("a", "b"), OPEN, Map.of("sa", 3)));
    assertEquals(
        "an offline member may return with an older release",
        1,
        FormatAgreement.highest(List.of("a", "b", "c"), OPEN, Map.of("sa", 3, "sb", 3)));
    assertEquals(
        "the report of a former session does not count",
        1,
        FormatAgreement.highest(List.of("a", "b"), OPEN, Map.of("sa", 3, "former", 3)));
    assertEquals(1, FormatAgreement.highest(List.of(), OPEN, Map.of()));
  }
}
