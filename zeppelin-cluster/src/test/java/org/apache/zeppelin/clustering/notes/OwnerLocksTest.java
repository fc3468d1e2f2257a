// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** A server changes the paths of notes that another server owns. */
public class OwnerLocksTest extends NoteServers {

  private static final long WAIT_MILLIS = 10_000;

  private final List<ClusterTree> trees = new ArrayList<>();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  private static final class NoTree implements LocalTree {
    @Override
    public void follow(List<TreeChange> changes) {}

    @Override
    public void showChanges() {}

    @Override
    public void reread(Check right) {}
  }

  @Before
  public void startTrees() throws Exception {
    for (int i = 0; i < nodes.size(); i++) {
      TestNode node = nodes.get(i);
      FakeZeppelin server = servers.get(i);
      Peers peers = new Peers(node.metadata, node.clients);
      trees.add(
          new ClusterTree(
              node.metadata,
              node.servers,
              new NoTree(),
              server.fence,
              server.paths,
              new OwnerLocks(node.metadata, peers, server.paths, WAIT_MILLIS, System::nanoTime),
              (key, commands) -> node.metadata.commit(commands),
              WAIT_MILLIS,
              System::nanoTime));
    }
    trees.forEach(ClusterTree::start);
    TestNodes.await(
        "server 1 owns the note",
        () -> {
          servers.get(1).browser().say(NOTE, false, "open");
          return servers.get(1).notes.owners().owns(NOTE);
        });
  }

  @After
  public void closeTrees() {
    thread.shutdownNow();
    trees.forEach(ClusterTree::close);
  }

  private boolean writes(int server) {
    PathLocks paths = servers.get(server).paths;
    boolean writes = paths.enter(NOTE, 0);
    if (writes) {
      paths.exit(NOTE);
    }
    return writes;
  }

  @Test
  public void theOwnerDoesNotWriteUntilItHasAppliedTheChange() throws Exception {
    trees.get(0).begin();
    try {
      assertTrue(writes(1));
      trees.get(0).lockPaths(List.of(NOTE));
      assertFalse(writes(0));
      assertFalse(writes(1));
    } finally {
      trees.get(0).end();
    }
    TestNodes.await("writing is possible again", () -> writes(0) && writes(1));
  }

  @Test
  public void theChangeWaitsForAWriteOfTheOwner() throws Exception {
    PathLocks owner = servers.get(1).paths;
    owner.enter(NOTE);
    Future<?> change =
        thread.submit(
            () -> {
              trees.get(0).begin();
              try {
                trees.get(0).lockPaths(List.of(NOTE));
                return null;
              } finally {
                trees.get(0).end();
              }
            });
    TestNodes.await(
        "the lock request of the other server has arrived",
        () -> !owner.enter(NOTE, 0) || leave(owner));
    assertFalse(change.isDone());
    owner.exit(NOTE);
    change.get();
  }

  private static boolean leave(PathLocks paths) {
    paths.exit(NOTE);
    return false;
  }

  @Test
  public void aNewOwnerDoesNotWriteUntilItHasAppliedTheChange() throws Exception {
    trees.get(0).begin();
    try {
      trees.get(0).lockPaths(List.of(NOTE));
      assertTrue(writes(2));
      // The claim follows the lock in the log.
      trees.get(2).follower().claimed(NOTE, nodes.get(0).metadata.local().index());
      assertFalse(writes(2));
    } finally {
      trees.get(0).end();
    }
    TestNodes.await("writing is possible again", () -> writes(2));
  }

  /** Most holders of the lock only compare or reload the tree, which can take long. */
  @Test
  public void aNewOwnerWritesUntilTheHolderOfTheLockChangesPaths() throws Exception {
    trees.get(0).begin();
    try {
      trees.get(1).follower().claimed(NOTE, nodes.get(0).metadata.local().index());
      assertTrue(writes(1));
      trees.get(0).lockPaths(List.of(NOTE));
      assertFalse(writes(1));
      trees.get(0).lockPaths(List.of("another"));
    } finally {
      trees.get(0).end();
    }
    TestNodes.await("writing is possible again", () -> writes(1));
  }

  @Test
  public void theChangeContinuesWhenTheOwnerHasCrashed() throws Exception {
    nodes.get(1).crash();
    trees.get(0).begin();
    try {
      trees.get(0).lockPaths(List.of(NOTE));
      trees.get(0).requireRight();
    } finally {
      trees.get(0).end();
    }
  }

  @Test
  public void aServerThatLostTheLockCannotChangeTheTree() throws Exception {
    trees.get(0).begin();
    try {
      trees.get(0).requireRight();
      nodes.get(0).isolate();
      TestNodes.await(
          "another server can change the tree",
          () -> {
            try {
              trees.get(2).begin();
              trees.get(2).end();
              return true;
            } catch (IOException e) {
              return false;
            }
          });
      assertThrows(IOException.class, () -> trees.get(0).requireRight());
    } finally {
      trees.get(0).end();
    }
  }
}
