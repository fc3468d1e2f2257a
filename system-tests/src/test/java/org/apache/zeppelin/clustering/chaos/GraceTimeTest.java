// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.chaos.Fault.Kind;
import org.junit.Before;
import org.junit.Test;

/** Server "a" launches pid 7 at 10 s. It serves a run at 90 s, and "b" takes it over at 105 s. */
public class GraceTimeTest {

  private static final long SECOND = 1_000_000_000;
  private static final long PID = 7;

  private final List<String> lines = new ArrayList<>();
  private final List<ChangeLog.Death> deaths = new ArrayList<>();
  private final RunClients.Run run = new RunClients.Run("note", "paragraph", "run", 90 * SECOND);

  @Before
  public void launch() {
    entry(9, 1, "STARTING", "c", 0);
    entry(10, 1, "RUNNING", "a", PID);
    entry(105, 1, "RUNNING", "b", PID);
    run.pid = PID;
  }

  @Test
  public void aTakeoverIsNoEnd() {
    assertEquals(0, violations(fault(Kind.UNPLUG, "a")));
  }

  @Test
  public void aStopIsAnEnd() {
    entry(110, 1, "STOPPING", "b", PID);
    assertEquals(1, violations());
  }

  @Test
  public void aNewEpochIsAnEnd() {
    entry(110, 2, "STARTING", "b", 0);
    assertEquals(1, violations());
  }

  @Test
  public void onlyItsOwnDeathIsAnEnd() {
    deaths.add(new ChangeLog.Death("other", PID, 110 * SECOND));
    deaths.add(new ChangeLog.Death(RunClients.GROUP, PID, 5 * SECOND));
    assertEquals(0, violations());
    deaths.add(new ChangeLog.Death(RunClients.GROUP, PID, 110 * SECOND));
    assertEquals(1, violations());
  }

  @Test
  public void silenceAndSickNeighboursExplainNoEnd() {
    delete(110);
    for (Kind kind :
        List.of(Kind.UNPLUG, Kind.SUSPEND, Kind.KILL, Kind.HANG_FSYNC, Kind.EAT_MEMORY)) {
      assertEquals(kind.name(), 1, violations(fault(kind, "a")));
    }
  }

  @Test
  public void aFaultExplainsOnlyTheEndsOfItsVictims() {
    delete(110);
    assertEquals(0, violations(fault(Kind.KILL_PROCESS, "c", PID)));
    assertEquals(1, violations(fault(Kind.KILL_PROCESS, "a", PID + 1)));
    assertEquals(0, violations(fault(Kind.POWER_OFF, "a")));
    assertEquals(1, violations(fault(Kind.POWER_OFF, "b")));
    assertEquals(0, violations(fault(Kind.STOP, "b")));
    assertEquals(1, violations(fault(Kind.STOP, "c")));
    assertEquals(0, violations(fault(Kind.RESET, "a")));
    assertEquals(1, violations(fault(Kind.RESET, "c")));
    assertEquals(0, violations(fault(Kind.REJECT, "c")));
  }

  @Test
  public void aFaultExplainsOnlyAnEndSoonAfterIt() {
    delete(150);
    assertEquals(1, violations(fault(Kind.REJECT, "a")));
    delete(149);
    assertEquals(0, violations(fault(Kind.REJECT, "a")));
    delete(99);
    assertEquals(1, violations(fault(Kind.REJECT, "a")));
  }

  @Test
  public void theGraceTimeCountsFromTheLastRun() {
    delete(210);
    assertEquals(0, violations());
    delete(209);
    assertEquals(1, violations());
  }

  @Test
  public void anUnusedProcessMayBeReplaced() {
    run.pid = PID + 1;
    delete(110);
    assertEquals(0, violations());
  }

  private void entry(long second, long epoch, String state, String manager, long pid) {
    lines.add(
        String.format(
            "%d\t0\tprocess\tprocess/%s\t%d\t%d\t%s\t%s\t%d",
            second * SECOND, RunClients.GROUP, second, epoch, state, manager, pid));
  }

  private void delete(long second) {
    lines.add(String.format("%d\t0\tgone\tprocess/%s\t0\t1", second * SECOND, RunClients.GROUP));
  }

  private static Disturbances.Span fault(Kind kind, String server, Long... pids) {
    return new Disturbances.Span(kind, 100 * SECOND, 120 * SECOND, Set.of(server), Set.of(pids));
  }

  private int violations(Disturbances.Span... spans) {
    Disturbances faults = new Disturbances(List.of(spans));
    ChangeLog changes = new ChangeLog(deaths, faults);
    changes.read(lines);
    return GraceTime.violations(changes, List.of(run), faults).size();
  }
}
