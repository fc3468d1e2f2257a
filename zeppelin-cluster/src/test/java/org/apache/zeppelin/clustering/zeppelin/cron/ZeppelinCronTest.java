// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.TimeZone;
import org.apache.zeppelin.clustering.servers.ScheduleZone;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.NoteManager;
import org.junit.Before;
import org.junit.Test;

/** What a server in Berlin records about firings that do not run. */
public class ZeppelinCronTest {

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
}
