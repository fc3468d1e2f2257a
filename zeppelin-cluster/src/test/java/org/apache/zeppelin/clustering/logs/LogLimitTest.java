// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.logs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.junit.Test;

/** Tests the limit with the lines that servers write while a machine is off. */
public class LogLimitTest {

  private final StringWriter out = new StringWriter();
  private final AtomicLong nanos = new AtomicLong();

  private Logger limited(String name, Pattern changing) {
    Logger site = Logger.getLogger(name);
    site.setLevel(Level.INFO);
    site.setAdditivity(false);
    site.addAppender(new WriterAppender(new SimpleLayout(), out));
    LogLimit.limit(name + ".library", changing, nanos::get);
    return Logger.getLogger(name + ".library.part");
  }

  private List<String> lines(String part) {
    return out.toString().lines().filter(line -> line.contains(part)).collect(Collectors.toList());
  }

  @Test
  public void aLineOfRatisThatRepeatsIsLoggedOnceAMinuteAndHidesNoOther() {
    Logger ratis = limited("first", LogLimit.NUMBERS);

    for (int i = 0; i < 4 * 600; i++) {
      nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(250));
      ratis.warn("Timed out HEARTBEAT appendEntries, errorCount=" + i);
    }
    ratis.warn("Another problem");

    List<String> lines = lines("WARN");
    assertEquals(lines.toString(), 3 + 9 + 1, lines.size());
    assertTrue(lines.get(3), lines.get(3).endsWith("=242 (and 239 more since the last such line)"));
    assertEquals("WARN - Another problem", lines.get(12));
  }

  @Test
  public void anErrorThatRepeatsHidesNoneWithAnotherRootCause() {
    Logger module = limited("third", LogLimit.CLIENTS_AND_TIMES);

    for (int i = 0; i < 10; i++) {
      module.warn("Not handled", new IllegalStateException("wrapped", new NullPointerException()));
    }
    module.warn("Not handled", new IllegalStateException("wrapped", new NullPointerException()));

    assertEquals(3 + 1, lines("Not handled").size());
  }

  @Test
  public void theModuleLogsEachNoteButNotEachRepetition() {
    Logger module = limited("second", LogLimit.CLIENTS_AND_TIMES);

    for (int i = 0; i < 2_000; i++) {
      module.warn("Request refused method=GET path=/cluster/servers user=bob");
      module.info("Message refused browser=10.0.0.7:" + i + " reason=no answer in " + i + " ms");
      module.warn("Note is damaged note=" + i);
    }

    assertEquals(3, lines("Request refused").size());
    assertEquals(10, lines("Message refused").size());
    assertEquals(2_000, lines("Note is damaged").size());
  }
}
