// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.Test;

/** Each character is a second: "." is ok, "e" also has an edit, " " has no sample. */
public class OutagesTest {

  private static final long SECOND = 1_000_000_000;
  private static final Map<Character, String> LEVELS = Map.of('i', "info", '!', "warning", '?', "");

  @Test
  public void anInformationHidesNoOutage() {
    assertEquals(Map.of(0L, 4L), seconds("e.ii."));
  }

  @Test
  public void aServerThatDoesNotAnswerIsNotOk() {
    assertEquals(Map.of(), seconds("e????"));
  }

  @Test
  public void anOutageLastsWhileHealthIsOkWithoutEdits() {
    assertEquals(Map.of(), seconds("eeee"));
    assertEquals(Map.of(1L, 4L, 6L, 2L), seconds("ee....e.."));
  }

  @Test
  public void detectionAndRecoveryDoNotAddUp() {
    assertEquals(Map.of(0L, 3L, 7L, 2L), seconds("e...!!!...e"));
  }

  @Test
  public void aPauseOfTheServerOrTheToolIsNoOutage() {
    assertEquals(Map.of(0L, 5L), seconds("e    ."));
    assertEquals(Map.of(), seconds("e     ."));
  }

  @Test
  public void aSlowLinkDoesNotCountButHidesNoHangingDisk() {
    assertEquals(Map.of(0L, 4L), seconds("e........", Fault.Kind.LOSS));
    assertEquals(Map.of(0L, 8L), seconds("e........", Fault.Kind.LOSS, Fault.Kind.HANG_FSYNC));
    assertEquals(Map.of(0L, 8L), seconds("e........", Fault.Kind.CUT));
  }

  /** The faults last from second 2 to second 6. */
  private static Map<Long, Long> seconds(String history, Fault.Kind... kinds) {
    List<Outages.Sample> samples = new ArrayList<>();
    long edits = 0;
    for (int i = 0; i < history.length(); i++) {
      char seen = history.charAt(i);
      edits += seen == 'e' ? 1 : 0;
      if (seen != ' ') {
        samples.add(new Outages.Sample(i * SECOND, LEVELS.getOrDefault(seen, "ok"), edits));
      }
    }
    List<Disturbances.Span> spans = new ArrayList<>();
    for (Fault.Kind kind : kinds) {
      spans.add(new Disturbances.Span(kind, 2 * SECOND, 6 * SECOND));
    }
    return Outages.unreported(samples, new Disturbances(spans)).entrySet().stream()
        .collect(Collectors.toMap(e -> e.getKey() / SECOND, e -> e.getValue() / SECOND));
  }
}
