// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.junit.Test;

/** What a repetition gets from the record of a run. */
public class RepetitionTest {

  private static final Map<String, Object> GIVEN =
      Map.of("count", 5.0, "boxes", List.of("a"), "year", "2026");

  /** The record after its way through the log. */
  private static Run stored(Map<String, String> listed) {
    Run run = Repetition.prepared(Run.builder("r", "n").parameters(listed).build(), GIVEN);
    InMemoryMetadata log = new InMemoryMetadata(Format.UNDERSTOOD);
    log.apply(Schema.ENDED_RUNS.put("n/r", run));
    return log.local().value(Schema.ENDED_RUNS, "n/r").orElseThrow();
  }

  @Test
  public void valuesKeepTheirTypes() {
    Run run = stored(Map.of("count", "5.0", "boxes", "[\"a\"]", "year", "2026"));
    assertEquals(GIVEN, Repetition.parameters(run, Map.of()));
  }

  /** As in a personalised note. */
  @Test
  public void aRunThatListsNoneOfItsParametersIsNotRepeated() {
    Run run = stored(Map.of());
    assertThrows(IllegalArgumentException.class, () -> Repetition.parameters(run, Map.of()));
  }
}
