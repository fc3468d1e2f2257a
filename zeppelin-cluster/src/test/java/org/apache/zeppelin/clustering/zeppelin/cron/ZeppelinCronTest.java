// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.servers.ScheduleZone;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.NoteManager;
import org.junit.Before;
import org.junit.Test;

/** What a server in Berlin records about firings that do not run. */
public class ZeppelinCronTest {

  private static final Instant SPRING = Instant.parse("2024-03-31T01:00:00Z");
  private static final Instant AUTUMN = Instant.parse("2024-10-27T01:00:00Z");

  private final ZeppelinRuns runs = mock(ZeppelinRuns.class);
  private final QuartzJobs jobs = mock(QuartzJobs.class);
  private ZeppelinCron cron;

  @Before
  public void up() {
    ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
    when(services.servers().scheduleZone())
        .thenReturn(new ScheduleZone(TimeZone.getTimeZone("Europe/Berlin")));
    NoteManager notes = mock(NoteManager.class);
    when(notes.getNotesInfo()).thenReturn(Map.of("N", "/Staff/Layoffs", "T", "/~Trash/Old"));
    cron = new ZeppelinCron(null, services, null, notes, null, null, jobs, runs);
  }

  @Test
  public void theMetricDoesNotNameTheNote() {
    cron.skipped("N", 0);
    Timer timer = Metrics.globalRegistry.get("cronjob").tag("nodeid", "N").timer();
    Metrics.globalRegistry.remove(timer);
    assertEquals("N", timer.getId().getTag("name"));
  }

  @Test
  public void aTimeThatDaylightSavingOmitsIsMissedOnce() {
    Map.of("0 30 2 * * ?", "02:30", "0 0/5 2 * * ?", "02:00", "0 59 2 31 3 ? 2024", "02:59")
        .forEach(
            (expression, time) -> {
              RunCoordinator history = pass(SPRING, expression);
              verify(history).missed(eq("N"), eq(SPRING.toEpochMilli()), contains(time));
              verifyNoMoreInteractions(history);
            });
  }

  @Test
  public void otherSchedulesMissNothing() {
    for (String expression :
        List.of("0 30 * * * ?", "* * * * * ?", "0 0 3 * * ?", "59 59 1 * * ?", "0 0 2 ? * MON")) {
      verifyNoMoreInteractions(pass(SPRING, expression));
    }
    verifyNoMoreInteractions(pass(AUTUMN, "0 30 2 * * ?"));
  }

  /** Checks as often as the timer, from a second before the change to a second after it. */
  private RunCoordinator pass(Instant change, String expression) {
    RunCoordinator history = mock(RunCoordinator.class, expression);
    when(runs.coordinator()).thenReturn(history);
    when(jobs.expressions()).thenReturn(Map.of("N", expression, "T", expression));
    for (long millis = -1_000; millis < 1_000; millis += 250) {
      cron.recordOmitted(change.plusMillis(millis), change.plusMillis(millis + 250));
    }
    return history;
  }
}
