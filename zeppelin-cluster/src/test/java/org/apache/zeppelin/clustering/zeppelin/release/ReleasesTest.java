// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;

import org.junit.Test;

public class ReleasesTest {

  @Test
  public void everyVersionBelongsToAReleaseLine() {
    assertEquals("0.10", Releases.line("0.10.0"));
    assertEquals("0.10", Releases.line("0.10.1.5.1.4.0"));
    assertEquals("0.11", Releases.line("0.11.1-amzn-0"));
    assertEquals("0.13", Releases.line("0.13.0-SNAPSHOT"));
    assertEquals("1.0", Releases.line("1.0.0"));
    assertEquals("master", Releases.line("master"));
  }
}
