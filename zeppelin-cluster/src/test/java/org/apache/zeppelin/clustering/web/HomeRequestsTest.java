// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.interpreters.HomeEntries;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.ServerView;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.junit.Before;
import org.junit.Test;

/** What administrators see of homes, and which changes are refused. */
public class HomeRequestsTest {

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private UnaryOperator<String> loginName = UnaryOperator.identity();
  private final HomeRequests homes =
      new HomeRequests(metadata, () -> List.of("a:1", "b:1"), true, name -> loginName.apply(name));

  @Before
  public void bring() {
    metadata.addNote("N", "/Sales");
    new HomeEntries(metadata).bring("a:1", List.of("N"), List.of("ann"));
  }

  private Outcome post(String path, String name, String machine) {
    String body = new Gson().toJson(Map.of("name", name, "machine", machine));
    JsonBody json = new JsonBody(body.getBytes(StandardCharsets.UTF_8));
    return path.equals("homes") ? homes.set(json, "dan") : homes.release(json, "dan");
  }

  private List<?> list() {
    return (List<?>) homes.list().body;
  }

  @Test
  public void aChangeAffectsOnlyTheHomeThatItNames() {
    List<?> before = list();
    post("homes", "N", "B:1");
    assertTrue(list().contains(Map.of("name", "note/N", "machine", "b", "of", "note /Sales")));
    post("homes/release", "note/N", "");
    assertEquals(before, list());
  }

  @Test
  public void badInputChangesNothing() {
    List<?> before = list();
    assertThrows(IllegalArgumentException.class, () -> post("homes", "ann", "c"));
    for (String name : List.of("", "/Sales", "note/X", "brought/b", "x".repeat(2_000))) {
      assertThrows(IllegalArgumentException.class, () -> post("homes", name, "b"));
      assertEquals(404, post("homes/release", name, "").status);
    }
    assertEquals(before, list());
  }

  @Test
  public void heldWorkIsShownUntilItIsReleased() {
    assertEquals(
        "Work from before the cluster is held on a.",
        homes.held(metadata.local()).orElseThrow().title);
    homes.releaseAll("dan");
    assertEquals(Optional.empty(), homes.held(metadata.local()));
    assertEquals(List.of(), list());
  }

  @Test
  public void aHomeIsReleasedByTheNameThatHasSetIt() {
    List<?> before = list();
    post("homes", "N", "b");
    assertEquals(200, post("homes/release", "N", "").status);
    assertEquals(before, list());
  }

  @Test
  public void theAnswerSaysWhichHomeComesFirst() {
    for (String name : List.of("N", "ann", "brought/a", "shared_process")) {
      String answer = post("homes", name, "b").message;
      assertEquals(
          answer, !name.equals("shared_process"), answer.contains("follows shared_process"));
    }
  }

  @Test
  public void theAnswerNamesAUserWhoDiffersOnlyInCase() {
    assertTrue(post("homes", "Ann", "b.").message.contains("'ann' is another name"));
  }

  @Test
  public void aUserIsNamedAsTheLoginReadsIt() {
    loginName = name -> name.toLowerCase(Locale.ROOT);
    post("homes", "Ann", "b");
    assertEquals("b", homes.of(metadata.local(), "ann").get("own"));
    assertEquals(200, post("homes/release", "ANN", "").status);
    assertEquals(Map.of("shared", "a"), homes.of(metadata.local(), "ann"));
  }

  @Test
  public void notesAndOlderHomesKeepTheirCapitals() {
    post("homes", "Bob", "b");
    loginName = name -> name.toLowerCase(Locale.ROOT);
    assertEquals(200, post("homes/release", "Bob", "").status);
    for (String name : List.of("N", "note/N", "ann-N")) {
      assertTrue(name, post("homes", name, "b").message.contains("note /Sales"));
      assertEquals(name, 200, post("homes/release", name, "").status);
    }
  }

  @Test
  public void aHomeThatIsBusyForMinutesBesideAnIdleMachineIsShown() {
    ClusterStatus uneven = status(20, 950, 50, ServerState.ONLINE);
    Statement shown = homes.busy(uneven).orElseThrow();
    assertEquals(
        "The processors of a have been busy for 5 minutes, and those of b idle.", shown.title);
    assertTrue(shown.steps.get(0).endsWith("homes --set USER=b"));

    assertEquals(
        "too short", Optional.empty(), homes.busy(status(10, 950, 50, ServerState.ONLINE)));
    assertEquals(
        "none is idle", Optional.empty(), homes.busy(status(20, 950, 600, ServerState.ONLINE)));
    assertEquals(
        "b is no home", Optional.empty(), homes.busy(status(20, 50, 950, ServerState.ONLINE)));
    assertEquals(Optional.empty(), homes.busy(status(20, 950, 50, ServerState.DRAINING)));
    assertEquals(Optional.empty(), withoutHomes().busy(uneven));
  }

  @Test
  public void aUserGetsOnlyTheHomesThatApplyToHer() {
    post("homes", "ann", "b");
    assertEquals(Map.of("own", "b", "shared", "a"), homes.of(metadata.local(), "ann"));
    assertEquals(Map.of("shared", "a"), homes.of(metadata.local(), "bob"));
    assertEquals(Map.of(), withoutHomes().of(metadata.local(), "ann"));
  }

  private HomeRequests withoutHomes() {
    return new HomeRequests(metadata, () -> List.of("a:1", "b:1"), false, loginName);
  }

  /** Both machines were idle before their last samples. */
  private ClusterStatus status(int samples, int cpuOfA, int cpuOfB, ServerState stateOfB) {
    return new ClusterStatus(
        List.of(server("a:1", ServerState.ONLINE), server("b:1", stateOfB)),
        metadata.local(),
        List.of(load("a:1", samples, cpuOfA), load("b:1", samples, cpuOfB)),
        true,
        Optional.empty());
  }

  private static ServerView server(String id, ServerState state) {
    return ServerView.present(new ServerEntry().setId(id).setState(state), Optional.empty(), false);
  }

  private static ServerLoad load(String server, int samples, int thousandths) {
    List<Short> all = new ArrayList<>(Collections.nCopies(20, (short) 0));
    all.addAll(Collections.nCopies(samples, (short) thousandths));
    return new ServerLoad().setServer(server).setCpuSamples(all);
  }
}
