// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.settings;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Three servers with real Raft that share interpreter settings. */
@Category(Slow.class)
public class SharedSettingsTest {

  private static final long WAIT_MILLIS = 4_000;
  private static final SettingKey A = SettingKey.interpreter("a");
  private static final SettingKey B = SettingKey.interpreter("b");
  private static final SettingKey REPOSITORY = SettingKey.repository("r");

  @Rule public final TestThreads threads = new TestThreads();

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  /** Serve all tests. Empty after a test that has stopped some. */
  private static List<TestNode> nodes = List.of();

  private final List<SharedSettings> shared = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();

  /** Replaces the settings of one server's Zeppelin. */
  private static final class Server implements LocalSettings {
    final Map<SettingKey, String> present = new ConcurrentHashMap<>();
    final List<String> applied = new CopyOnWriteArrayList<>();
    final Map<SettingKey, String> conflicts = new ConcurrentHashMap<>();
    volatile SettingKey broken;
    volatile CountDownLatch applies = new CountDownLatch(0);

    @Override
    public Map<SettingKey, String> all() {
      return Map.copyOf(present);
    }

    @Override
    public boolean isUntouched(String json) {
      return json.startsWith("default");
    }

    @Override
    public boolean has(SettingKey key, Optional<String> json) {
      return Optional.ofNullable(present.get(key)).equals(json);
    }

    @Override
    public void apply(SettingKey key, Optional<String> json, long version) throws IOException {
      try {
        applies.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      applied.add(key + "=" + json.orElse("-"));
      if (key.equals(broken)) {
        throw new IOException("not installed");
      }
      json.ifPresentOrElse(text -> present.put(key, text), () -> present.remove(key));
    }
  }

  @Before
  public void up() throws Exception {
    if (nodes.isEmpty()) {
      nodes = TestNodes.three(FOLDER, new FakeWorld(), message -> message);
      TestNodes.start(nodes);
    }
    Metadata metadata = nodes.get(0).metadata;
    for (Table<SettingEntry> table : new Server().tables()) {
      for (Row<SettingEntry> entry : metadata.rows(table).get()) {
        metadata.commit(List.of(table.remove(entry.id()))).get();
      }
      for (TestNode node : nodes) {
        TestNodes.await("no settings", () -> node.metadata.local().rows(table).isEmpty());
      }
    }
    for (TestNode node : nodes) {
      Server local = new Server();
      servers.add(local);
      shared.add(part(node, local));
    }
  }

  private static SharedSettings part(TestNode node, Server local) {
    return new SharedSettings(
        node.metadata, node.servers, local, local.conflicts::putAll, WAIT_MILLIS, System::nanoTime);
  }

  @After
  public void down() {
    shared.forEach(SharedSettings::close);
  }

  @AfterClass
  public static void stopServers() {
    TestNodes.crash(nodes);
    nodes = List.of();
  }

  private void startAll() {
    shared.forEach(SharedSettings::start);
  }

  private void awaitEverywhere(Map<SettingKey, String> expected) throws Exception {
    for (Server server : servers) {
      TestNodes.await(
          expected + " instead of " + server.present, () -> server.present.equals(expected));
    }
  }

  @Test
  public void atTheStartTheClusterGetsTheSettingsOfAllServers() throws Exception {
    servers.get(0).present.put(A, "of 0");
    servers.get(2).present.put(B, "of 2");
    servers.get(1).present.put(REPOSITORY, "of 1");
    startAll();
    awaitEverywhere(Map.of(A, "of 0", B, "of 2", REPOSITORY, "of 1"));
  }

  @Test
  public void aRestoredRemovalReplacesADefaultButNoLaterChange() throws Exception {
    servers.forEach(server -> server.present.put(A, "default"));
    servers.get(0).present.put(B, "created again");
    shared
        .get(1)
        .restore(
            Map.of(A, Optional.empty(), B, Optional.empty(), REPOSITORY, Optional.of("saved")));
    for (SharedSettings each : shared) {
      each.start();
      each.version(A, 0);
    }
    awaitEverywhere(Map.of(B, "created again", REPOSITORY, "saved"));

    // The file of the restore is still there at the next start.
    shared.get(1).change(SettingChange.CREATE, A, "default");
    shared.set(1, part(nodes.get(1), servers.get(1))).close();
    shared.get(1).restore(Map.of(A, Optional.empty()));
    shared.get(1).start();
    shared.get(1).version(A, 0);
    assertEquals("default", servers.get(1).present.get(A));
  }

  /** Each server is the one with the tuned setting for one key: first, second and last. */
  @Test
  public void aDefaultNeverReplacesATunedSettingAndOnlyTwoTunedOnesConflict() throws Exception {
    Map<SettingKey, String> expected = new HashMap<>(Map.of(A, "tuned first"));
    for (int tuned = 0; tuned < 3; tuned++) {
      expected.put(SettingKey.interpreter("b" + tuned), "tuned");
      for (int server = 0; server < 3; server++) {
        servers
            .get(server)
            .present
            .put(
                SettingKey.interpreter("b" + tuned),
                server == tuned ? "tuned" : "default" + server);
      }
    }
    servers.get(0).present.put(A, "tuned first");
    servers.get(1).present.put(A, "tuned first");
    servers.get(2).present.put(A, "tuned later");
    for (SharedSettings each : shared) {
      each.start();
      // Waits for the comparison.
      each.version(A, 0);
    }
    awaitEverywhere(expected);
    assertEquals(Map.of(), servers.get(0).conflicts);
    assertEquals(Map.of(), servers.get(1).conflicts);
    assertEquals(Map.of(A, "Interpreter a"), servers.get(2).conflicts);
  }

  @Test
  public void equalSettingsAreNotAppliedAgain() throws Exception {
    servers.forEach(server -> server.present.put(A, "1"));
    startAll();
    shared.get(0).change(SettingChange.STORE, REPOSITORY, "x");
    awaitEverywhere(Map.of(A, "1", REPOSITORY, "x"));
    for (Server server : servers) {
      assertEquals(List.of(REPOSITORY + "=x"), server.applied);
    }
  }

  @Test
  public void aChangeIsAppliedOnItsServerBeforeTheCallReturns() throws Exception {
    startAll();
    for (int round = 0; round < 10; round++) {
      int server = round % 3;
      String text = "round " + round;
      if (round == 0) {
        shared.get(server).change(SettingChange.CREATE, A, text);
      } else {
        TestNodes.await(
            "the server has the change of the last round",
            () ->
                servers.get(server).present.containsKey(A)
                    && shared.get(server).version(A, 0)
                        == nodes.get(server).metadata.latest().version(Schema.SETTINGS, "a"));
        shared.get(server).change(SettingChange.EDIT, A, text);
      }
      assertEquals(text, servers.get(server).present.get(A));
    }
    awaitEverywhere(Map.of(A, "round 9"));
  }

  @Test
  public void allServersApplyChangesInTheSameOrder() throws Exception {
    startAll();
    threads.runAll(
        30,
        6,
        i ->
            shared
                .get(i % 3)
                .change(SettingChange.STORE, SettingKey.repository("r" + i % 5), "n" + i));
    for (Server server : servers) {
      TestNodes.await("the server has applied all changes", () -> server.applied.size() >= 30);
    }
    assertEquals(servers.get(0).applied, servers.get(1).applied);
    assertEquals(servers.get(0).applied, servers.get(2).applied);
  }

  /** No server applies an edit before all three are decided, so each edits the first version. */
  @Test
  public void concurrentEditsSucceedOrFailWithAClearError() throws Exception {
    startAll();
    long first = shared.get(0).change(SettingChange.CREATE, A, "first").getAsLong();
    awaitEverywhere(Map.of(A, "first"));
    for (SharedSettings each : shared) {
      TestNodes.await("the server has the first version", () -> each.version(A, 0) == first);
    }
    CountDownLatch decided = new CountDownLatch(1);
    servers.forEach(server -> server.applies = decided);
    List<String> done = new CopyOnWriteArrayList<>();
    List<String> refusals = new CopyOnWriteArrayList<>();
    try {
      List<Future<Void>> edits = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        int number = i;
        edits.add(
            threads.submit(
                () -> {
                  try {
                    shared.get(number).change(SettingChange.EDIT, A, "by " + number);
                    done.add("by " + number);
                  } catch (IOException e) {
                    refusals.add(e.getMessage());
                  }
                  return null;
                }));
      }
      TestNodes.await("two edits are refused", () -> refusals.size() == 2);
      decided.countDown();
      for (Future<Void> each : edits) {
        each.get();
      }
    } finally {
      decided.countDown();
    }
    for (String refusal : refusals) {
      assertTrue(refusal, refusal.contains("Interpreter a was changed on another server"));
    }
    assertEquals("edits that succeeded: " + done, 1, done.size());
    awaitEverywhere(Map.of(A, done.get(0)));
  }

  @Test
  public void aNameCanBeCreatedOnlyOnceInTheCluster() throws Exception {
    startAll();
    AtomicInteger made = new AtomicInteger();
    List<String> refusals = new CopyOnWriteArrayList<>();
    threads.runAll(
        3,
        3,
        server -> {
          try {
            shared.get(server).change(SettingChange.CREATE, A, "x");
            made.incrementAndGet();
          } catch (IOException e) {
            refusals.add(e.getMessage());
          }
        });
    assertEquals(1, made.get());
    assertEquals(
        List.of("Interpreter a already existed", "Interpreter a already existed"), refusals);
  }

  @Test
  public void aRemovedSettingDoesNotReturnFromAnOldFile() throws Exception {
    startAll();
    shared.get(0).change(SettingChange.CREATE, A, "x");
    shared.get(0).change(SettingChange.CREATE, B, "y");
    awaitEverywhere(Map.of(A, "x", B, "y"));
    shared.get(2).close();
    shared.get(1).change(SettingChange.REMOVE, A, null);
    shared.get(1).change(SettingChange.EDIT, B, "newer");
    assertEquals(Map.of(A, "x", B, "y"), new HashMap<>(servers.get(2).present));

    // Server 2 restarts with the settings in its old file.
    shared.set(2, part(nodes.get(2), servers.get(2)));
    shared.get(2).start();
    awaitEverywhere(Map.of(B, "newer"));

    shared.get(2).change(SettingChange.CREATE, A, "again");
    awaitEverywhere(Map.of(A, "again", B, "newer"));
  }

  @Test
  public void aServerThatCannotApplyAChangeReportsItAndCatchesUpLater() throws Exception {
    startAll();
    servers.get(1).broken = A;
    shared.get(0).change(SettingChange.CREATE, A, "x");
    TestNodes.await(
        "the server has tried to apply the setting",
        () -> servers.get(1).applied.contains(A + "=x"));
    assertFalse(servers.get(1).present.containsKey(A));
    String said =
        assertThrows(IOException.class, () -> shared.get(1).change(SettingChange.STORE, A, "z"))
            .getMessage();
    assertTrue(said, said.contains("not on this server: not installed"));
    servers.get(1).broken = null;
    shared.get(1).compareAgain();
    awaitEverywhere(Map.of(A, "z"));
  }

  @Test
  public void changesFailWithoutAMajority() throws Exception {
    startAll();
    shared.get(0).change(SettingChange.CREATE, A, "x");
    awaitEverywhere(Map.of(A, "x"));
    try {
      nodes.get(1).crash();
      nodes.get(2).crash();
      String said =
          assertThrows(
                  IOException.class, () -> shared.get(0).change(SettingChange.EDIT, A, "alone"))
              .getMessage();
      assertTrue(said, said.startsWith("Interpreter a cannot be changed now"));
      assertEquals("x", servers.get(0).present.get(A));
    } finally {
      stopServers();
    }
  }
}
