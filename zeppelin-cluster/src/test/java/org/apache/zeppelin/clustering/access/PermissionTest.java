// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.junit.Test;

/** Before which changes of its permissions a note must be saved. */
public class PermissionTest {
  private static final Set<String> ANN = Set.of("ann");
  private static final Permission OPEN = Permission.PUBLIC.with(Kind.OWNERS, ANN);
  private static final Permission CLOSED =
      OPEN.with(Kind.WRITERS, ANN).with(Kind.RUNNERS, ANN).with(Kind.READERS, ANN);

  @Test
  public void aNewNameSharesMoreAlsoInAPublicNote() {
    assertTrue(OPEN.with(Kind.READERS, Set.of("bob")).sharesMoreThan(OPEN));
    assertTrue(CLOSED.with(Kind.READERS, Set.of("bob")).sharesMoreThan(CLOSED));
  }

  @Test
  public void onlyAChangeTowardsEverybodySharesMore() {
    assertTrue(OPEN.sharesMoreThan(CLOSED));
    assertTrue(Permission.PUBLIC.sharesMoreThan(OPEN));
    assertFalse(CLOSED.sharesMoreThan(OPEN));
    assertFalse(CLOSED.sharesMoreThan(Permission.PUBLIC));
  }
}
