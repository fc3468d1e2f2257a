// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.function.ThrowingRunnable;
import org.junit.rules.TemporaryFolder;

/** Three servers with real Raft that share the credentials of users. */
@Category(Slow.class)
public class SharedCredentialsTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final TestThreads threads = new TestThreads();

  private final List<TestNode> nodes = new ArrayList<>();
  private final List<SharedCredentials> shared = new ArrayList<>();

  /** Stores names and values on alternating lines. */
  private static final class Lines implements CredentialSeal {
    @Override
    public CredentialEntry close(Map<String, String> stored) {
      List<String> lines = new ArrayList<>();
      stored.forEach((name, value) -> lines.addAll(List.of(name, value)));
      return new CredentialEntry().setClear(String.join("\n", lines));
    }

    @Override
    public Map<String, String> open(String user, CredentialEntry entry) {
      Map<String, String> stored = new HashMap<>();
      if (!entry.getClear().isEmpty()) {
        String[] lines = entry.getClear().split("\n");
        for (int i = 0; i < lines.length; i += 2) {
          stored.put(lines[i], lines[i + 1]);
        }
      }
      return stored;
    }
  }

  /** Replaces Zeppelin's own store of credentials. */
  private static final class Mirror implements LocalCredentials {
    final Map<String, Map<String, String>> present = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> before;

    Mirror(Map<String, Map<String, String>> before) {
      this.before = before;
    }

    @Override
    public Map<String, Map<String, String>> before() {
      return before;
    }

    @Override
    public void follow(String user, Map<String, String> stored) {
      present.put(user, stored);
    }
  }

  @Before
  public void make() throws Exception {
    nodes.addAll(TestNodes.three(folder, new FakeWorld(), message -> message));
    for (TestNode node : nodes) {
      shared.add(new SharedCredentials(node.metadata, node.servers, new Lines(), () -> false));
    }
  }

  @After
  public void down() {
    TestNodes.crash(nodes);
  }

  private void put(int server, String user, String name, String value) throws IOException {
    shared
        .get(server)
        .change(
            user,
            present -> {
              Map<String, String> more = new HashMap<>(present);
              more.put(name, value);
              return more;
            });
  }

  @Test
  public void aChangeIsEffectiveOnAllServersAtOnce() throws Exception {
    TestNodes.start(nodes);
    for (int round = 0; round < 30; round++) {
      put(round % 3, "ann", "db", "v" + round);
      for (SharedCredentials each : shared) {
        assertEquals(Map.of("db", "v" + round), each.of("ann"));
      }
    }
    assertEquals(Map.of(), shared.get(1).of("bob"));
  }

  @Test
  public void aCommitTakesThePlaceOfARead() throws Exception {
    TestNodes.start(nodes);
    for (int round = 0; round < 30; round++) {
      put(round % 3, "ann", "db", "v" + round);
      int reader = (round + 1) % 3;
      List<Command> any = List.of(Commands.delete(Keys.note("n")));
      long index = nodes.get(reader).commit(any).getIndex();
      assertEquals(Map.of("db", "v" + round), shared.get(reader).at("ann", index));
    }
  }

  @Test
  public void aUserWithoutCredentialsOnANewServerKeepsThoseOfTheOldOne() throws Exception {
    TestNodes.start(nodes);
    shared.get(0).adopt("ann", Map.of());
    List<Boolean> taken =
        List.of(
            shared.get(1).adopt("ann", Map.of("db", "old")),
            shared.get(2).adopt("ann", Map.of("db", "old")),
            shared.get(2).adopt("ann", Map.of("db", "other")));
    assertEquals(List.of(true, true, false), taken);
    assertEquals(Map.of("db", "old"), shared.get(0).of("ann"));
  }

  @Test
  public void concurrentChangesAreAllKept() throws Exception {
    TestNodes.start(nodes);
    Map<String, String> wanted = new HashMap<>();
    for (int i = 0; i < 12; i++) {
      wanted.put("db" + i, "v" + i);
    }
    threads.runAll(12, 6, i -> put(i % 3, "ann", "db" + i, "v" + i));
    assertEquals(wanted, shared.get(0).of("ann"));
  }

  @Test
  public void readsAndChangesFailWithoutAMajority() throws Exception {
    TestNodes.start(nodes);
    put(0, "ann", "db", "v");
    nodes.get(1).crash();
    nodes.get(2).crash();
    // Together, because each waits for the timeout.
    DaemonThreads.forEach(
        "user",
        List.<ThrowingRunnable>of(() -> shared.get(0).of("ann"), () -> put(0, "ann", "db", "w")),
        call -> assertThrows(IOException.class, call));
  }

  @Test
  public void removedCredentialsDoNotReturnFromAnOldFile() throws Exception {
    List<Mirror> mirrors =
        List.of(
            new Mirror(Map.of("ann", Map.of("db", "first"))),
            new Mirror(Map.of("ann", Map.of("db", "other"), "bob", Map.of("db", "bobs"))));
    List<CredentialFollower> followers = new ArrayList<>();
    for (int i = 0; i < mirrors.size(); i++) {
      TestNode node = nodes.get(i);
      followers.add(
          new CredentialFollower(
              node.servers,
              shared.get(i),
              mirrors.get(i),
              new InstallReport(new OriginalFiles(folder.newFolder().toPath()))));
      followers.get(i).start();
    }
    try {
      TestNodes.start(nodes);
      TestNodes.await("bob's credentials are imported", () -> !shared.get(2).of("bob").isEmpty());
      TestNodes.await("ann's credentials are imported", () -> !shared.get(2).of("ann").isEmpty());
      String counts = shared.get(2).of("ann").get("db");
      for (Mirror each : mirrors) {
        TestNodes.await(
            "Zeppelin has the credentials",
            () -> Map.of("db", counts).equals(each.present.get("ann")));
      }
      shared.get(2).change("ann", present -> Map.of());
      shared.get(0).adopt("ann", Map.of("db", "first"));
      assertEquals(Map.of(), shared.get(2).of("ann"));
      for (Mirror each : mirrors) {
        TestNodes.await(
            "the credentials are removed from Zeppelin", () -> each.present.get("ann").isEmpty());
      }
    } finally {
      followers.forEach(CredentialFollower::close);
    }
  }
}
