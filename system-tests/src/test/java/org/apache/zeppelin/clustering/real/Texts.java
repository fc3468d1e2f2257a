// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

/** Assertions about outputs and answers. A failure shows the whole text. */
final class Texts {

  private Texts() {}

  static void assertHas(Object text, String... parts) {
    for (String part : parts) {
      assertTrue("'" + part + "' is missing in: " + text, text.toString().contains(part));
    }
  }

  static void assertLacks(String text, String part) {
    assertFalse(text, text.contains(part));
  }
}
