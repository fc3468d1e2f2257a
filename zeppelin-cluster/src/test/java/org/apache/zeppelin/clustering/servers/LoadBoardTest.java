// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.ProcessMeasurement;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.servers.wire.WaitingStart;
import org.junit.Test;

public class LoadBoardTest {

  private static final WaitingStart START = new WaitingStart("md", "md", "ann", 1, 2, List.of());

  private final LoadBoard board = new LoadBoard();

  private static Heartbeat heartbeat() {
    return new Heartbeat("a:1", "session", new Load(1_000, 500, 3, 4), 1);
  }

  private static Heartbeat full() {
    return heartbeat().setProcesses(List.of()).setAttached(List.of()).setRuns(Map.of("md", 1));
  }

  @Test
  public void aHeartbeatWithoutDetailsKeepsTheFormerOnes() {
    ServerDetails details = new ServerDetails().setDiskFree(7);
    assertTrue(board.put(full().setDetails(details).setWaiting(List.of(START)), 1));
    assertTrue(board.put(heartbeat(), 2));
    ServerLoad load = board.all().get(0);
    assertEquals(2, load.getHeardMillis());
    assertEquals(Map.of("md", 1), load.getRuns());
    assertEquals(details, load.getDetails());
    assertEquals(List.of(START), load.getWaiting());
    assertEquals(List.of((short) 500), load.getCpuSamples());

    assertTrue(board.put(heartbeat().setWaiting(List.of()), 3));
    assertEquals(List.of(), board.all().get(0).getWaiting());
  }

  @Test
  public void placementGetsNoDetails() {
    board.put(full().setDetails(new ServerDetails()).setWaiting(List.of(START)), 1);
    ServerLoad load = board.counts().get(0);
    assertFalse(load.isSetDetails() || load.isSetWaiting() || load.isSetCpuSamples());
  }

  @Test
  public void anUnknownReportMustBeSentAgain() {
    assertFalse(board.put(heartbeat(), 1));
    assertEquals(List.of(), board.all());
  }

  @Test
  public void aProcessCountsWhereItIsMeasuredAndOtherwiseForItsManager() {
    board.put(
        full()
            .setProcesses(List.of(new ProcessLiveness("moved", 5), new ProcessLiveness("new", 9))),
        1);
    ServerDetails details =
        new ServerDetails()
            .setMeasured(
                Map.of("moved", new ProcessMeasurement(5), "new", new ProcessMeasurement(6)));
    board.put(full().setServer("b:1").setDetails(details), 1);
    assertEquals(2, board.counts().get(0).getProcessCount());
    assertEquals(1, board.counts().get(0).getMachineProcessCount());
    assertEquals(List.of("moved"), board.counts().get(1).getGuests());
  }
}
