// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.Test;

/** Tests which calls need an administrator. */
public class LaunchRightsTest {

  private static final List<String> CHANGES =
      List.of(
          "POST interpreter/setting",
          "PUT interpreter/setting/sh",
          "PUT /%69nterpreter;a=b/setting/sh/?restart",
          "PUT interpreter/setting/restart",
          "PUT interpreter/setting/restart%2Fsh",
          "DELETE interpreter/setting/sh",
          "POST interpreter/repository",
          "POST interpreter/install",
          "PATCH interpreter/unknown",
          "POST helium/enable/clock");

  private static boolean reserves(boolean confines, String call) {
    String[] words = call.split(" ", 2);
    return new LaunchRights(new Rights(() -> Set.of("admin")), confines)
        .reserves(words[0], words[1]);
  }

  @Test
  public void changesAreReservedUnlessTheClusterConfinesNothing() {
    for (String call : CHANGES) {
      assertTrue(call, reserves(true, call));
      assertFalse(call, reserves(false, call));
    }
  }

  @Test
  public void readsAndRestartsAreLeftToZeppelin() {
    for (String call :
        List.of(
            "GET interpreter/setting",
            "PUT interpreter/setting/restart/sh",
            "POST helium/load/N/P",
            "POST helium",
            "POST notebook")) {
      assertFalse(call, reserves(true, call));
    }
  }
}
