// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.junit.Test;

/** Tests the limit with the line that a leader writes while a machine is off. */
public class RatisLogTest {

  @Test
  public void aLineThatRepeatsIsLoggedOnceAMinuteAndHidesNoOther() {
    StringWriter out = new StringWriter();
    Logger site = Logger.getLogger("site");
    site.setLevel(Level.INFO);
    site.setAdditivity(false);
    site.addAppender(new WriterAppender(new SimpleLayout(), out));
    AtomicLong nanos = new AtomicLong();
    RatisLog.limit("site.ratis", nanos::get);
    Logger ratis = Logger.getLogger("site.ratis.grpc");
    for (int i = 0; i < 4 * 600; i++) {
      nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(250));
      ratis.warn("Timed out HEARTBEAT appendEntries, errorCount=" + i);
    }
    ratis.warn("Another problem");
    List<String> lines = out.toString().lines().collect(Collectors.toList());
    assertEquals(lines.toString(), 3 + 9 + 1, lines.size());
    assertTrue(lines.get(3), lines.get(3).endsWith("=242 (and 239 more since the last such line)"));
    assertEquals("WARN - Another problem", lines.get(12));
  }
}
