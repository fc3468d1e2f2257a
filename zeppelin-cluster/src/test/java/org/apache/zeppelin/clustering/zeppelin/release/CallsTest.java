// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.zeppelin.service.NotebookService;
import org.junit.Test;

/** Reads the classes of Zeppelin 0.10.0, which checks for an owner only in other methods. */
public class CallsTest {

  @Test
  public void onlyTheCallsOfTheNamedMethodCount() {
    assertTrue(Calls.of(NotebookService.class, "checkPermission").contains("isOwner"));
    assertFalse(Releases.present().reservesSharedParagraphsForOwners());
  }
}
