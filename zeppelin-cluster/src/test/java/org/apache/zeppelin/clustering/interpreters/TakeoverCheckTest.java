// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.probe.Probe.Outcome;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.apache.zeppelin.clustering.servers.wire.TakeoverPorts;
import org.junit.Test;

/** Tests which answers of another machine count as blocked ports. */
public class TakeoverCheckTest {

  private final Servers servers = mock(Servers.class, RETURNS_DEEP_STUBS);
  private final Map<Integer, Outcome> ports =
      new HashMap<>(Map.of(7000, Outcome.ANSWERS, 7001, Outcome.ANSWERS, 7050, Outcome.ANSWERS));
  private final ServerDetails details =
      new ServerDetails().setPorts(new TakeoverPorts("b", 7001, "7002:7199"));
  private long seconds;
  private final Operations operations = new Operations(() -> TimeUnit.SECONDS.toNanos(seconds));
  private final TakeoverCheck check =
      new TakeoverCheck(
          mock(Metadata.class),
          servers,
          "a"::equals,
          (host, port) -> ports.getOrDefault(port, Outcome.REFUSED));

  private List<String> blockedAfter(int rounds) {
    when(servers.loads())
        .thenReturn(
            new ClusterLoads(
                "a:1", List.of(new ServerLoad().setServer("b:1").setDetails(details))));
    ProcessEntry process = new ProcessEntry().setManager("b:1").setState(ProcessState.RUNNING);
    when(servers.operations()).thenReturn(operations);
    for (int round = 0; round < rounds; round++) {
      seconds += 11;
      check.check(
          List.of(new ServerEntry().setId("b:1").setHost("b").setServicePort(7000)),
          List.of(process.setHost("b").setPort(7050)));
    }
    return operations.failing().stream()
        .flatMap(
            it -> Stream.of(it.getCause().split("The server cannot connect to | and ", -1)).skip(1))
        .collect(Collectors.toList());
  }

  @Test
  public void aDroppedEndOfTheRangeCountsAtTheSecondTime() {
    assertEquals(List.of(), blockedAfter(2));
    ports.put(7199, Outcome.SILENT);
    assertEquals(List.of(), blockedAfter(1));
    assertEquals(List.of("b:7199 (interpreter processes)"), blockedAfter(1));
    ports.remove(7199);
    assertEquals(List.of(), blockedAfter(1));
  }

  @Test
  public void portsInUseRevealAFirewallThatRefusesAlsoWithoutARange() {
    details.getPorts().setProcessRange(":");
    ports.keySet().retainAll(Set.of(7000));
    assertEquals(
        List.of("b:7001 (events of interpreter processes)", "b:7050 (interpreter processes)"),
        blockedAfter(2));
  }

  @Test
  public void aLostServerAndAnOlderOneAreNoFirewall() {
    ports.clear();
    assertEquals(List.of(), blockedAfter(2));
    ports.put(7000, Outcome.ANSWERS);
    details.unsetPorts();
    assertEquals(List.of(), blockedAfter(2));
  }
}
