// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;

/** Three servers whose users share one note, with real calls. */
abstract class NoteServers {

  static final String NOTE = "n";

  /** A note that is listed before {@link #NOTE}, and too large to be searched for jobs. */
  static final String HUGE = "huge";

  @Rule public final NodesOfCase folder = new NodesOfCase();
  @Rule public final TestThreads threads = new TestThreads();

  StoredEdits storage;

  /** Notes that are running according to the storage. */
  final Set<String> running = ConcurrentHashMap.newKeySet();

  final List<TestNode> nodes = new ArrayList<>();
  final List<FakeZeppelin> servers = new ArrayList<>();

  /** One browser for each server. */
  final List<FakeZeppelin.Browser> browsers = new ArrayList<>();

  @Before
  public void up() throws Exception {
    storage = new StoredEdits(folder.newFolder().toPath());
    storage.put(NOTE, List.of());
    nodes.addAll(folder.three(new FakeWorld(), message -> message));
    for (TestNode node : nodes) {
      // Each server has another release, as during an upgrade.
      servers.add(new FakeZeppelin(node, storage, running, "0." + servers.size()));
    }
    servers.forEach(s -> s.notes.start());
    TestNodes.start(nodes);
    for (FakeZeppelin server : servers) {
      browsers.add(server.browser());
    }
  }

  @After
  public void down() {
    servers.forEach(s -> s.notes.close());
    TestNodes.crash(nodes);
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    TestNodes.await(what, condition);
  }

  void openAll() throws Exception {
    for (FakeZeppelin.Browser browser : browsers) {
      browser.say(NOTE, false, "open");
      await("the note is open", () -> !browser.heard.isEmpty());
    }
  }
}
