// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.WaitingStart;
import org.junit.Test;

public class HeartbeatSourceTest {

  private static final String SESSION = "session";

  private final List<ProcessLiveness> processes = new ArrayList<>();
  private final Map<String, Integer> runs = new HashMap<>();
  private final AtomicLong nanos = new AtomicLong();
  private final HeartbeatSource source =
      new HeartbeatSource("a:1", () -> new Load(1_000, 0, 1_000, 0), Config.DEFAULTS, nanos::get);

  private Heartbeat next(long known) {
    source.collect();
    source.details().collect(nanos.get());
    return source.next(SESSION, known);
  }

  @Test
  public void aHeartbeatBeforeTheFirstReportChangesNoLoad() {
    assertFalse(new LoadBoard().put(source.next(SESSION, 0), 0));
  }

  @Test
  public void sendsAllReportsUntilTheLeaderHasThem() {
    source.reportProcesses(() -> processes);
    Heartbeat first = next(0);
    assertTrue(first.isSetProcesses());
    Heartbeat again = next(0);
    assertEquals(first.getReport(), again.getReport());
    assertTrue(again.isSetProcesses() && again.isSetAttached() && again.isSetRuns());
    Heartbeat known = next(first.getReport());
    assertEquals(first.getReport(), known.getReport());
    assertFalse(known.isSetProcesses() || known.isSetAttached() || known.isSetRuns());
  }

  @Test
  public void detectsChangesWithinTheSameCollection() {
    source.reportProcesses(() -> processes);
    source.reportRuns(() -> runs);
    long known = next(0).getReport();
    processes.add(new ProcessLiveness("md", 9));
    Heartbeat changed = next(known);
    assertEquals(known + 1, changed.getReport());
    assertEquals(processes, changed.getProcesses());
    runs.put("md", 1);
    assertEquals(runs, next(changed.getReport()).getRuns());
    assertFalse(next(known + 2).isSetRuns());
  }

  @Test
  public void reportsTheFormatToWhichTheServerAgrees() {
    Config settings = Config.DEFAULTS.with(Format.ACCEPTED, 2);
    HeartbeatSource agreeing =
        new HeartbeatSource("a:1", () -> new Load(1_000, 0, 1_000, 0), settings, System::nanoTime);
    agreeing.collect();
    assertEquals(2, agreeing.next(SESSION, 0).getFormat());
    assertEquals(Format.UNDERSTOOD, next(0).getFormat());
  }

  @Test
  public void reportsNotesOnlyIfTheyAreOnItsDisk() {
    assertFalse(next(0).getLoad().isSetNotes());
    NoteCopies notes = new NoteCopies(true, 0, 0, 1);
    source.reportNotes(() -> notes);
    assertEquals(notes, next(0).getLoad().getNotes());
  }

  @Test
  public void detailsAreSentEveryFifteenSecondsAndWaitingStartsWhenTheyChange() {
    List<WaitingStart> waiting = new ArrayList<>();
    source.details().add(details -> details.setDiskFree(7));
    source
        .details()
        .add(
            details -> {
              throw new IllegalStateException("not now");
            });
    source.details().reportWaiting(() -> List.copyOf(waiting));
    Heartbeat first = next(0);
    assertEquals(7, first.getDetails().getDiskFree());
    assertEquals(List.of(), first.getWaiting());
    nanos.set(14_000_000_000L);
    Heartbeat small = next(first.getReport());
    assertFalse(small.isSetDetails() || small.isSetWaiting());
    waiting.add(new WaitingStart("md", "md", "ann", 1, 2, List.of()));
    Heartbeat changed = next(first.getReport());
    assertEquals(waiting, changed.getWaiting());
    assertFalse(changed.isSetDetails());
    nanos.set(15_000_000_000L);
    assertTrue(next(first.getReport()).isSetDetails());
  }

  @Test
  public void aReportThatCannotBeReadKeepsItsLastValue() {
    processes.add(new ProcessLiveness("md", 9));
    source.reportProcesses(() -> processes);
    long known = next(0).getReport();
    source.reportProcesses(
        () -> {
          throw new IllegalStateException("not now");
        });
    assertFalse(next(known).isSetProcesses());
    assertEquals(processes, next(0).getProcesses());
  }
}
