// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.placement.Placement;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementDecision;
import org.apache.zeppelin.clustering.interpreters.placement.Shortage;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.junit.Test;

public class ServerChoiceTest {

  private static final long WAIT_MILLIS = 1_000;
  private static final GroupRequest REQUEST =
      new GroupRequest("spark-ann", "spark", "spark", "ann", "note", Map.of(), Set.of());

  private final AtomicLong now = new AtomicLong();
  private final Placement placement = mock(Placement.class);
  private final ProcessMetrics metrics = new ProcessMetrics(now::get);
  private final List<Long> waiting = new ArrayList<>();
  private final ServerChoice choice =
      new ServerChoice(
          mock(Candidates.class),
          mock(Homes.class),
          new ChosenServers(new InMemoryMetadata(Format.UNDERSTOOD)),
          placement,
          Config.DEFAULTS
              .with(Settings.PLACEMENT_WAIT_MS, WAIT_MILLIS)
              .with(Settings.PLACEMENT_RECHECK_MS, 0),
          now::get,
          metrics,
          new WaitingStarts(now::get, metrics));

  private static PlacementDecision decision(PlacementDecision.Kind kind, String text) {
    PlacementDecision decision = mock(PlacementDecision.class);
    when(decision.kind()).thenReturn(kind);
    when(decision.reason()).thenReturn(text);
    when(decision.servers()).thenReturn(List.of(text));
    return decision;
  }

  private Optional<String> next() throws Exception {
    return choice.next(
        REQUEST,
        Set.of(),
        List.of(),
        reason -> {
          waiting.add(metrics.waiting());
          now.addAndGet(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS) / 2);
        });
  }

  private void assertCounts(long waits, long failures) {
    assertEquals(waits, metrics.waits());
    assertEquals(0, metrics.waiting());
    assertEquals(failures, metrics.starts().failures());
  }

  @Test
  public void aStartThatWaitsForSeveralReasonsCountsOnce() throws Exception {
    PlacementDecision cpu = decision(PlacementDecision.Kind.WAIT, "no processor is free");
    PlacementDecision memory = decision(PlacementDecision.Kind.WAIT, "no memory is free");
    PlacementDecision place = decision(PlacementDecision.Kind.PLACE, "a:1");
    when(placement.decide(any(), any())).thenReturn(cpu, cpu, memory, place);
    assertEquals(Optional.of("a:1"), next());
    assertEquals(List.of(1L, 1L), waiting);
    assertCounts(1, 0);

    when(placement.decide(any(), any())).thenReturn(place);
    assertEquals(Optional.of("a:1"), next());
    assertCounts(1, 0);
  }

  @Test
  public void aStartWithoutAServerIsAFailure() {
    PlacementDecision cpu = decision(PlacementDecision.Kind.WAIT, "no processor is free");
    PlacementDecision memory = decision(PlacementDecision.Kind.WAIT, "no memory is free");
    when(placement.decide(any(), any())).thenReturn(cpu, memory, cpu);
    assertThrows(LaunchException.class, this::next);
    assertCounts(1, 1);
  }

  @Test
  public void aRefusedStartWaitsWhileAnotherProcessGivesWay() throws Exception {
    PlacementDecision limit = decision(PlacementDecision.Kind.REFUSED, "too many processes");
    PlacementDecision place = decision(PlacementDecision.Kind.PLACE, "a:1");
    when(placement.decide(any(), any())).thenReturn(limit, place, limit);
    choice.use((request, shortages) -> true);
    assertEquals(Optional.of("a:1"), next());

    choice.use((request, shortages) -> false);
    assertThrows(LaunchException.class, this::next);
    assertCounts(1, 1);
  }

  @Test
  public void aStartIsNotRefusedForAProcessThatHasJustEnded() throws Exception {
    PlacementDecision limit = decision(PlacementDecision.Kind.REFUSED, "too many processes");
    when(limit.shortages()).thenReturn(Map.of("a:1", Shortage.USER_PROCESSES));
    PlacementDecision place = decision(PlacementDecision.Kind.PLACE, "a:1");
    when(placement.decide(any(), any())).thenReturn(limit, place, limit);
    assertEquals(Optional.of("a:1"), next());
    assertThrows(LaunchException.class, this::next);
  }
}
