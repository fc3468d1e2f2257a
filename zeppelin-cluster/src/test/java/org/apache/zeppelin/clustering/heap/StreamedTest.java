// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.heap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import org.junit.Test;

/** Bytes that come in parts. */
public class StreamedTest {

  @Test
  public void aSearchFindsBytesAcrossParts() throws IOException {
    byte[] text = "a crop, a cron, a crow".getBytes(UTF_8);
    for (int size = 1; size <= text.length; size++) {
      int step = size;
      Streamed parts =
          Streamed.of(
              text.length,
              out -> {
                for (int at = 0; at < text.length; at += step) {
                  out.write(text, at, Math.min(step, text.length - at));
                }
              });
      assertTrue(parts.contains("cron".getBytes(UTF_8)));
      assertFalse(parts.contains("crown".getBytes(UTF_8)));
    }
  }

  @Test
  public void aTextThatHasShrunkIsNotFilledUp() {
    assertThrows(IOException.class, Streamed.of(2, out -> out.write(1))::whole);
  }
}
