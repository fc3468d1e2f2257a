// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.Test;

public class MetadataStatusTest {

  private static final Membership FIVE =
      Membership.of(List.of("a:1", "b:1", "c:1", "d:1", "e:1"), List.of("f:1"));

  private static void check(boolean majority, int tolerated, Membership members, String... gone) {
    MetadataStatus status =
        new MetadataStatus(Optional.empty(), 1, false, members, List.of(gone), List.of());
    assertEquals(majority, status.majority());
    assertEquals(tolerated, status.toleratedFailures());
  }

  @Test
  public void onlyReachableVotersCount() {
    check(true, 2, FIVE);
    check(true, 2, FIVE, "f:1");
    check(true, 1, FIVE, "b:1");
    check(true, 0, FIVE, "b:1", "c:1");
    check(false, 0, FIVE, "b:1", "c:1", "d:1");
    check(true, 0, Membership.of(List.of("a:1", "b:1"), List.of()));
    check(false, 0, Membership.of(List.of(), List.of()));
  }
}
