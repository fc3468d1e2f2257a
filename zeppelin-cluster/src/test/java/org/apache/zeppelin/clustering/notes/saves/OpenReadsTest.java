// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.junit.Test;

/** What a request gets of a note that appears, or whose permissions change, after its check. */
public class OpenReadsTest {
  private final RequestContexts contexts = new RequestContexts(null, null, null, null);

  @Test
  public void aChangeOfPermissionsWaitsOnlyForTheReadsOfItsNote() {
    contexts.begin().checks("read", true);
    assertTrue(contexts.awaitReads("other", 1));
    assertFalse(contexts.awaitReads("read", 1));
    assertTrue("waits only once", contexts.awaitReads("read", 1));

    contexts.begin().checks("read", true);
    contexts.end();
    assertTrue(contexts.awaitReads("read", 1));

    contexts.begin().checks("run", false);
    assertTrue(contexts.awaitReads("run", 1));
  }

  @Test
  public void onlyTheRequestThatHasMissedItsNoteLacksIt() {
    assertFalse("without a request", contexts.current().misses("note"));
    RequestContext request = contexts.begin();
    request.checks("note", false);
    assertFalse(request.misses("other"));
    assertFalse(request.lacks("note"));

    assertTrue(request.misses("note"));
    assertTrue(request.lacks("note"));
    assertFalse(request.misses("other"));
    assertFalse(contexts.begin().lacks("note"));
  }
}
