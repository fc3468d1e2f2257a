// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.junit.Test;

public class PlacementTest {

  private static final PlacementRequest ANY =
      new PlacementRequest("spark", "ann", Set.of(), "b:1", "ann");
  private static final PlacementRequest GPU =
      new PlacementRequest("spark", "ann", Set.of("gpu"), "b:1", "ann");

  private static TestServer server(String id, int cpuPercent, int memoryPercent) {
    return new TestServer(id)
        .cpu(4000, cpuPercent * 40L)
        .memory(100L << 30, (long) memoryPercent << 30);
  }

  private static TestServer idle(String id) {
    return server(id, 0, 0);
  }

  private static TestPlacement settings(String policy) {
    return new TestPlacement()
        .with("policy", policy)
        .with("threshold.cpu", 0.9)
        .with("threshold.together", 0.7);
  }

  private static PlacementDecision decide(
      TestPlacement settings, PlacementRequest request, TestServer... servers) {
    return decide(settings.build(), request, servers);
  }

  private static PlacementDecision decide(
      Config settings, PlacementRequest request, TestServer... servers) {
    List<Candidate> candidates =
        List.of(servers).stream().map(TestServer::build).collect(Collectors.toList());
    return new Placement(settings).decide(request, candidates);
  }

  private static void assertPlaced(PlacementDecision decision, String... servers) {
    assertEquals(decision.toString(), PlacementDecision.Kind.PLACE, decision.kind());
    assertEquals(List.of(servers), decision.servers());
  }

  private static void assertSaid(
      PlacementDecision decision, PlacementDecision.Kind kind, String sentence) {
    assertEquals(sentence, decision.reason());
    assertEquals(kind, decision.kind());
    assertTrue(decision.servers().isEmpty());
  }

  @Test
  public void leastLoadedAddsCpuMemoryAndProcesses() {
    TestPlacement settings = settings(Policies.LEAST_LOADED);
    assertPlaced(
        decide(
            settings,
            ANY,
            server("a:1", 60, 10),
            server("b:1", 10, 50),
            server("c:1", 10, 10).processes(3, 0, 0)),
        "b:1",
        "a:1",
        "c:1");
  }

  private static List<String> together(String scope, TestServer... servers) {
    PlacementRequest request = new PlacementRequest("sh", "ann", Set.of(), "b:1", scope);
    return decide(settings(Policies.TOGETHER), request, servers).servers();
  }

  @Test
  public void togetherChoosesTheSameServerOfAMachineBelowTheThreshold() {
    List<String> idle =
        together("ann", new TestServer("a:1"), new TestServer("a:2"), new TestServer("a:3"));
    TestServer[] busy =
        idle.stream()
            .map(id -> new TestServer(id).cpu(1000, id.equals(idle.get(0)) ? 690 : 0))
            .toArray(TestServer[]::new);
    assertEquals(idle, together("ann", busy));
    // Without the first server, the others keep their order, so its scopes can return to it.
    assertEquals(idle.subList(1, 3), together("ann", busy[1], busy[2]));
  }

  @Test
  public void togetherChoosesTheLeastLoadedServerAboveTheThreshold() {
    TestServer[] full = {
      new TestServer("a:1").cpu(1000, 800),
      new TestServer("b:1").cpu(1000, 750),
      new TestServer("c:1").memory(1000, 710)
    };
    assertEquals(List.of("c:1", "b:1", "a:1"), together("ann", full));
  }

  @Test
  public void togetherFollowsTheFilesWhileTheirMachineHasRoom() {
    TestServer[] servers = {
      new TestServer("a:1").distance(2).weight(1_000),
      new TestServer("b:1").distance(1),
      new TestServer("c:1").distance(0).cpu(1000, 750)
    };
    assertEquals(List.of("b:1", "a:1", "c:1"), together("ann", servers));
  }

  @Test
  public void togetherDistributesScopesByWeight() {
    TestServer[] servers = {
      new TestServer("a:1"), new TestServer("b:1"), new TestServer("c:1").weight(2)
    };
    Map<String, Long> first =
        IntStream.range(0, 4_000)
            .mapToObj(i -> together("user" + i, servers).get(0))
            .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
    assertEquals(first.toString(), 1_000, first.get("a:1"), 120);
    assertEquals(first.toString(), 1_000, first.get("b:1"), 120);
    assertEquals(first.toString(), 2_000, first.get("c:1"), 120);
  }

  @Test
  public void equallyRankedServersAreOrderedById() {
    for (String policy : List.of(Policies.LEAST_LOADED, Policies.SPREAD, Policies.PACK)) {
      assertPlaced(
          decide(settings(policy), ANY, idle("c:1"), idle("a:1"), idle("b:1")),
          "a:1",
          "b:1",
          "c:1");
      List<Candidate> unsorted = List.of(idle("c:1").build(), idle("a:1").build());
      assertEquals(List.of("a:1", "c:1"), Policies.rank(settings(policy).build(), ANY, unsorted));
    }
  }

  @Test
  public void newProcessesCountBeforeTheyAppearInTheLoad() {
    Config settings =
        settings(Policies.LEAST_LOADED)
            .weights(1, 0, 0)
            .build()
            .with(Fixed.PENDING_CPU, 1000)
            .with(Fixed.PENDING_MEMORY_BYTES, 0);
    assertPlaced(
        decide(settings, ANY, idle("a:1").processes(2, 2, 0), server("b:1", 30, 0)), "b:1", "a:1");
    assertWaits(
        decide(settings, ANY, idle("a:1").processes(4, 4, 0)),
        "all servers are over their thresholds:"
            + " a:1 cpu 100% > 90% (with 4 processes just started).");
  }

  @Test
  public void startWaitsIfAllServersAreOverTheirThresholds() {
    assertWaits(
        decide(settings(Policies.PACK), ANY, server("b:1", 10, 96), server("a:1", 97, 0)),
        "all servers are over their thresholds:" + " a:1 cpu 97% > 90%, b:1 memory 96% > 95%.");
  }

  @Test
  public void serverAtItsThresholdIsStillUsed() {
    assertPlaced(decide(settings(Policies.PACK), ANY, server("a:1", 90, 95)), "a:1");
    assertPlaced(
        decide(settings(Policies.PACK).thresholds(1, 1), ANY, server("a:1", 100, 100)), "a:1");
  }

  @Test
  public void onlyOnlineServersAreUsed() {
    assertPlaced(
        decide(
            settings(Policies.SPREAD),
            ANY,
            idle("a:1").state(ServerState.DRAINING),
            idle("b:1"),
            idle("c:1").state(ServerState.OFFLINE)),
        "b:1");
    assertWaits(
        decide(settings(Policies.SPREAD), ANY, idle("a:1").state(ServerState.DRAINING)),
        "no server is online: a:1 is DRAINING.");
    assertWaits(decide(settings(Policies.SPREAD), ANY), "the cluster has no servers.");
  }

  @Test
  public void serverMustHaveAllRequiredLabels() {
    TestServer both = idle("b:1").labels(Set.of("gpu", "big"));
    assertPlaced(decide(settings(Policies.SPREAD), GPU, idle("a:1"), both), "b:1");
    assertSaid(
        decide(settings(Policies.SPREAD), GPU, idle("a:1").labels(Set.of("big"))),
        PlacementDecision.Kind.REFUSED,
        "No server has label gpu, which interpreter spark requires.");
    assertWaits(
        decide(settings(Policies.SPREAD), GPU, idle("a:1"), both.state(ServerState.OFFLINE)),
        "no server is online: b:1 is OFFLINE.");
  }

  @Test
  public void startIsRefusedAtTheUserLimitOfTheCluster() {
    TestPlacement settings = settings(Policies.SPREAD).with("user.max", 3);
    TestServer one = idle("a:1").processes(9, 0, 1);
    assertPlaced(decide(settings, ANY, one, idle("b:1").processes(1, 0, 1)), "b:1", "a:1");
    assertSaid(
        decide(settings, ANY, one, idle("b:1").processes(2, 0, 2)),
        PlacementDecision.Kind.REFUSED,
        "User ann has reached the limit of processes: 3 of 3."
            + " Stop one of your interpreters first.");
  }

  @Test
  public void startMovesToAnotherServerAtTheUserLimitOfAServer() {
    TestPlacement settings = settings(Policies.PACK).with("user.server.max", 1);
    TestServer used = idle("a:1").processes(1, 0, 1);
    assertPlaced(decide(settings, ANY, used, idle("b:1")), "b:1");
    assertSaid(
        decide(settings, ANY, used),
        PlacementDecision.Kind.REFUSED,
        "User ann has reached the limit of processes on every server:"
            + " a:1 runs 1 of 1 processes of user ann.");
  }

  @Test
  public void limitOfAServerOverridesTheLimitOfTheCluster() {
    TestPlacement settings = settings(Policies.PACK).with("max", 2);
    TestServer full = idle("a:1").processes(2, 0, 0);
    TestServer wide = idle("b:1").processes(2, 0, 0).maxProcesses(3);
    assertPlaced(decide(settings, ANY, full, wide), "b:1");
    assertWaits(
        decide(settings, ANY, full),
        "all servers have reached their limits:"
            + " a:1 runs 2 of 2 processes (zeppelin.cluster.placement.max).");
    assertWaits(
        decide(settings, ANY, full, server("b:1", 99, 0)),
        "no server can start it now:"
            + " a:1 runs 2 of 2 processes (zeppelin.cluster.placement.max), b:1 cpu 99% > 90%.");
  }

  @Test
  public void serverWithUnknownLoadCountsAsIdle() {
    assertPlaced(
        decide(settings(Policies.LEAST_LOADED), ANY, server("a:1", 5, 5), new TestServer("b:1")),
        "b:1",
        "a:1");
  }

  @Test
  public void serverThatDownloadsDependenciesGetsNoProcess() {
    TestServer loading = idle("a:1").notReady("downloads the dependencies of spark");
    assertPlaced(decide(settings(Policies.PACK), ANY, loading, server("b:1", 80, 80)), "b:1");
    PlacementDecision waits = decide(settings(Policies.PACK), ANY, loading);
    assertEquals(PlacementDecision.Kind.WAIT, waits.kind());
    assertTrue(waits.reason(), waits.reason().contains("a:1 downloads the dependencies of spark"));
  }

  @Test
  public void aDecisionNamesTheServersOnWhichTheEndOfAProcessHelps() {
    PlacementRequest request = new PlacementRequest("spark", "ann", Set.of(), "a", "ann");
    TestServer[] servers = {
      new TestServer("a").memory(100, 99),
      new TestServer("b").processes(1, 0, 0).maxProcesses(1),
      new TestServer("c").processes(1, 0, 1),
      new TestServer("d").cpu(100, 99)
    };
    TestPlacement limits =
        new TestPlacement().with("user.server.max", 1).with("threshold.cpu", 0.9);
    assertEquals(
        Map.of("a", Shortage.MEMORY, "b", Shortage.PROCESSES, "c", Shortage.USER_PROCESSES),
        decide(limits, request, servers).shortages());
    assertEquals(
        Shortage.USER_PROCESSES,
        decide(limits.with("user.max", 1), request, servers).shortages().get("d"));
  }

  @Test
  public void byDefaultABusyProcessorRanksServersAndRefusesNoStart() {
    assertPlaced(
        decide(new TestPlacement(), ANY, server("a:1", 100, 0), server("b:1", 98, 0)),
        "b:1",
        "a:1");
    assertPlaced(
        decide(new TestPlacement(), ANY, server("a:1", 101, 90).distance(0), idle("b:1")),
        "a:1",
        "b:1");
  }

  @Test
  public void aStartWaitsForAHomeThatIsAboutToBeReady() {
    TestServer home = idle("a:1").distance(0).notReady(Candidate.DOWNLOADING + "spark");
    assertSaid(
        decide(new TestPlacement(), ANY, home, idle("b:1")),
        PlacementDecision.Kind.WAIT,
        "Interpreter spark waits for its home:"
            + " a:1 is downloading the dependencies of interpreter spark.");
    assertPlaced(
        decide(new TestPlacement(), ANY, home.notReady("could not download"), idle("b:1")), "b:1");
  }

  private static void assertWaits(PlacementDecision decision, String reason) {
    String sentence = "Interpreter spark waits for a server: " + reason;
    assertSaid(decision, PlacementDecision.Kind.WAIT, sentence);
  }
}
