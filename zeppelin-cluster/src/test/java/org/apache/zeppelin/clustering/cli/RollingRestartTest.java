// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.RollingRestart.Kind;
import org.apache.zeppelin.clustering.cli.RollingRestart.Step;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.junit.Test;

public class RollingRestartTest {

  private static final String BUSY = "'left':{'notes':1,'processes':0,'runs':0}";
  private static final String EMPTY = "'left':{'notes':0,'processes':0,'runs':0}";

  private final RollingRestart restart =
      new RollingRestart(List.of("a:1", "b:1", "c:1"), RollingRestart.Effect.UNKNOWN);

  private static String server(String id, String state, int start, String... fields) {
    return String.format(
        "{'id':'%s:1','state':'%s','startTime':'%d'%s}",
        id,
        state,
        start,
        Arrays.stream(fields).map(field -> "," + field).collect(Collectors.joining()));
  }

  private Step next(String... servers) {
    return restart.next(items("[" + String.join(",", servers) + "]"), List.of());
  }

  private void expect(Kind kind, String server, Step step) {
    assertEquals(step.text, kind, step.kind);
    assertEquals(server, step.server);
  }

  /** Of several servers on one machine, any can count as the machine of a process. */
  @Test
  public void aProcessThatAnotherServerReportsIsNotLost() {
    String others = server("b", "ONLINE", 1) + "," + server("c", "ONLINE", 1);
    expect(Kind.DRAIN, "a:1", next(server("a", "ONLINE", 1), others));
    expect(Kind.RESTART, "a:1", withProcessOn("a", server("a", "DRAINING", 1, EMPTY), others));
    expect(Kind.DRAIN, "b:1", withProcessOn("b", server("a", "ONLINE", 2), others));
  }

  @Test
  public void aRestartThatEndsTheProcessesFails() {
    String others = server("b", "ONLINE", 1) + "," + server("c", "ONLINE", 1);
    expect(Kind.DRAIN, "a:1", next(server("a", "ONLINE", 1), others));
    expect(Kind.RESTART, "a:1", withProcessOn("a", server("a", "DRAINING", 1, EMPTY), others));
    expect(Kind.FAIL, "a:1", next(server("a", "ONLINE", 2), others));
  }

  @Test
  public void theProcessOfOneRunMayEndByItself() {
    String others = server("b", "ONLINE", 1) + "," + server("c", "ONLINE", 1);
    expect(Kind.DRAIN, "a:1", next(server("a", "ONLINE", 1), others));
    List<Json> drained = items("[" + server("a", "DRAINING", 1, EMPTY) + "," + others + "]");
    String process = "[{'interpreterGroupId':'sh-isolated-N-2027','pid':7,'machine':'a:1'}]";
    expect(Kind.RESTART, "a:1", restart.next(drained, items(process)));
    expect(Kind.DRAIN, "b:1", next(server("a", "ONLINE", 2), others));
  }

  private Step withProcessOn(String machine, String... servers) {
    String process = "[{'interpreterGroupId':'sh','pid':7,'machine':'" + machine + ":1'}]";
    return restart.next(items("[" + String.join(",", servers) + "]"), items(process));
  }

  private static List<Json> items(String text) {
    return Json.parse(text.replace('\'', '"')).items();
  }

  /** Restarts one server of three without a problem. */
  private String restartOne(List<String> names, String leader) {
    List<String> online = new ArrayList<>();
    for (String name : names) {
      online.add(server(name, "ONLINE", 1, "'leader':" + name.equals(leader)));
    }
    String chosen = next(online.toArray(new String[0])).server;
    String name = chosen.substring(0, 1);
    assertEquals(Kind.WAIT, next(server(name, "DRAINING", 1, BUSY)).kind);
    assertEquals(Kind.RESTART, next(server(name, "DRAINING", 1, EMPTY)).kind);
    assertEquals(Kind.WAIT, next(server(name, "DRAINING", 1, EMPTY)).kind);
    assertEquals(Kind.WAIT, next(server(name, "OFFLINE", 1)).kind);
    return name;
  }

  @Test
  public void restartsEachServerOnceAndTheLeaderLast() {
    assertEquals("b", restartOne(List.of("a", "b", "c"), "a"));
    expect(
        Kind.DRAIN,
        "c:1",
        next(
            server("a", "ONLINE", 1, "'leader':true"),
            server("b", "ONLINE", 2),
            server("c", "ONLINE", 1)));
    expect(Kind.RESTART, "c:1", next(server("c", "DRAINING", 1, EMPTY)));
    expect(
        Kind.DRAIN,
        "a:1",
        next(
            server("a", "ONLINE", 1, "'leader':true"),
            server("b", "ONLINE", 2),
            server("c", "ONLINE", 2)));
    assertEquals(List.of("a:1"), restart.left());
    expect(Kind.RESTART, "a:1", next(server("a", "DRAINING", 1, EMPTY)));
    assertEquals(Kind.END, next(server("a", "ONLINE", 2), server("b", "ONLINE", 2)).kind);
    assertEquals(List.of(), restart.left());
  }

  @Test
  public void waitsUntilTheServerHasAllNotesAndNoDrain() {
    restartOne(List.of("a", "b"), "b");
    assertEquals(Kind.WAIT, next(server("a", "ONLINE", 2, "'notes':{'complete':false}")).kind);
    assertEquals(Kind.WAIT, next(server("a", "DRAINING", 2, EMPTY)).kind);
    assertEquals(Kind.WAIT, next(server("a", "ONLINE", 2, "'drain':'stay'")).kind);
    expect(Kind.DRAIN, "b:1", next(server("a", "ONLINE", 2), server("b", "ONLINE", 1)));
  }

  @Test
  public void drainsNothingWhileAServerIsMissing() {
    Step step = next(server("a", "ONLINE", 1), server("b", "OFFLINE", 1));
    expect(Kind.FAIL, "b:1", step);
    assertTrue(step.text, step.text.contains("start it, or remove it"));
  }

  @Test
  public void drainsNothingWhileAnotherServerIsDrained() {
    Step step = next(server("a", "ONLINE", 1), server("b", "DRAINING", 1, EMPTY));
    expect(Kind.FAIL, "b:1", step);
    assertTrue(step.text, step.text.contains("undrain b:1"));
  }

  @Test
  public void drainsNothingWhileAServerLacksNotes() {
    assertEquals(
        Kind.WAIT,
        next(server("a", "ONLINE", 1), server("b", "ONLINE", 1, "'notes':{'complete':false}"))
            .kind);
  }

  @Test
  public void stopsIfSomebodyCancelsTheDrain() {
    next(server("a", "ONLINE", 1));
    expect(Kind.FAIL, "a:1", next(server("a", "ONLINE", 1)));
  }

  @Test
  public void stopsIfTheCommandRestartedNothing() {
    next(server("a", "ONLINE", 1));
    next(server("a", "DRAINING", 1, EMPTY));
    expect(Kind.FAIL, "a:1", next(server("a", "ONLINE", 1)));
  }

  @Test
  public void stopsIfTheServerIsRemoved() {
    next(server("a", "ONLINE", 1));
    expect(Kind.FAIL, "a:1", next(server("b", "ONLINE", 1)));
  }
}
