// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.drain.Draining;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.servers.Drain;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Open notes move to another server when their server is drained or stops. */
@Category(Slow.class)
public class DrainedNotesTest extends NoteServers {

  private final List<Draining> drainings = new ArrayList<>();

  @Before
  public void startDrainings() {
    drainings(600_000);
  }

  private void drainings(long waitMillis) {
    drainings.forEach(Draining::close);
    drainings.clear();
    for (int i = 0; i < nodes.size(); i++) {
      FakeZeppelin server = servers.get(i);
      drainings.add(
          new Draining(
              nodes.get(i).servers,
              (drain, all) -> server.notes.giveAway(all),
              (drain, all) -> 0,
              waitMillis,
              System::nanoTime));
    }
    drainings.forEach(Draining::start);
  }

  @After
  public void closeDrainings() {
    drainings.forEach(Draining::close);
  }

  private Optional<String> owner() {
    return nodes
        .get(0)
        .metadata
        .get("note/" + NOTE)
        .join()
        .map(entry -> entry.getValue().getNote().getOwner());
  }

  @OnRaft
  @Test
  public void concurrentEditsAreSavedOnceWhileTheOwnerIsDrained() throws Exception {
    openAll();
    assertEquals(Optional.of(nodes.get(0).id), owner());
    AtomicBoolean editing = new AtomicBoolean(true);
    List<Future<Integer>> work = new ArrayList<>();
    for (int server = 0; server < 3; server++) {
      int from = server;
      work.add(threads.submit(() -> edit(from, editing)));
    }
    TestNodes.await("some edits are saved", () -> storage.get(NOTE).size() > 30);
    nodes.get(2).servers.drain(nodes.get(0).id, Drain.STAY);
    TestNodes.await(
        "another server owns the note",
        () -> owner().filter(o -> !o.equals(nodes.get(0).id)).isPresent());
    int before = storage.get(NOTE).size();
    TestNodes.await("more edits are saved", () -> storage.get(NOTE).size() > before + 30);
    editing.set(false);
    int said = 0;
    for (Future<Integer> each : work) {
      said += each.get();
    }
    List<String> saved = storage.get(NOTE);
    assertEquals(said, saved.size());
    assertEquals(said, saved.stream().distinct().count());
    for (FakeZeppelin.Browser browser : browsers) {
      assertEquals(
          List.of(),
          List.copyOf(browser.heard).stream()
              .filter(text -> text.startsWith("error"))
              .collect(java.util.stream.Collectors.toList()));
    }
    TestNodes.await(
        "all notes are released", () -> servers.get(0).notes.owners().owned().isEmpty());
  }

  private int edit(int from, AtomicBoolean editing) {
    int said = 0;
    while (editing.get()) {
      browsers.get(from).say(NOTE, true, from + "-" + said++);
    }
    return said;
  }

  @Test
  public void usersOfADrainedServerGetNotesOwnedByOthers() throws Exception {
    nodes.get(1).servers.drain(nodes.get(0).id, Drain.STAY);
    TestNodes.await("the server is being drained", () -> nodes.get(0).servers.drain().isPresent());
    browsers.get(0).say(NOTE, false, "open");
    TestNodes.await("the note is open", () -> !browsers.get(0).heard.isEmpty());
    browsers.get(0).say(NOTE, true, "a");
    assertEquals(List.of("a"), storage.get(NOTE));
    assertFalse(owner().equals(Optional.of(nodes.get(0).id)));

    nodes.get(1).servers.undrain(nodes.get(0).id);
    TestNodes.await("the drain is cancelled", () -> nodes.get(0).servers.drain().isEmpty());
    storage.put("other", List.of());
    browsers.get(0).say("other", false, "open");
    assertTrue(servers.get(0).notes.owners().owns("other"));
  }

  @Test
  public void theDrainWaitsForARunningNoteUntilTheTimeout() throws Exception {
    openAll();
    servers.get(0).busy.add(NOTE);
    storage.put("quiet", List.of());
    browsers.get(0).say("quiet", false, "open");
    nodes.get(0).servers.drain(nodes.get(0).id, Drain.STAY);
    TestNodes.await(
        "the idle note is released", () -> !servers.get(0).notes.owners().owns("quiet"));
    assertEquals(List.of(NOTE), servers.get(0).notes.owners().owned());
    drainings(0);
    TestNodes.await(
        "the running note is released", () -> servers.get(0).notes.owners().owned().isEmpty());
  }

  @Test
  public void aNoteWhoseFileIsStillBeingWrittenAfterTheTimeLimitMovesWhenItIsSaved()
      throws Exception {
    openAll();
    CountDownLatch writing = new CountDownLatch(1);
    CountDownLatch answers = new CountDownLatch(1);
    CompletableFuture<Boolean> saved = new CompletableFuture<>();
    DaemonThreads.start("test-write", () -> saved.complete(saves(writing, answers)));
    Await.open(writing);
    assertEquals(1, servers.get(0).notes.giveAway(true));
    answers.countDown();
    assertTrue(saved.get());
    assertEquals(0, servers.get(0).notes.giveAway(true));
  }

  /** Saves the note on the first server as soon as the storage answers. */
  private boolean saves(CountDownLatch writing, CountDownLatch answers) {
    try {
      servers
          .get(0)
          .notes
          .writer()
          .write(
              NOTE,
              claim -> {
                writing.countDown();
                Await.open(answers);
                storage.put(NOTE, List.of("late"));
              });
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  public void aNoteIsReleasedAfterItsMessagesAreHandled() throws Exception {
    browsers.get(0).say(NOTE, false, "open");
    // The message is in progress until handled() is called.
    assertFalse(
        servers
            .get(0)
            .notes
            .requests()
            .forward(browsers.get(0), new BrowserCall(NOTE, true, false, "user", "edit")));
    nodes.get(0).servers.drain(nodes.get(0).id, Drain.STAY);
    storage.put("later", List.of());
    FakeZeppelin.Browser other = servers.get(1).browser();
    other.say("later", false, "open");
    assertTrue(servers.get(0).notes.owners().owns(NOTE));
    servers.get(0).notes.owners().requireOwned(NOTE);
    servers.get(0).notes.requests().handled();
    TestNodes.await("the note is released", () -> !servers.get(0).notes.owners().owns(NOTE));
  }

  @Test
  public void theLastServerAndUnknownServersCannotBeDrained() throws Exception {
    nodes.get(0).servers.drain(nodes.get(1).id, Drain.STAY);
    nodes.get(0).servers.drain(nodes.get(2).id, Drain.RESTART);
    ServerChangeException last =
        assertThrows(
            ServerChangeException.class,
            () -> nodes.get(1).servers.drain(nodes.get(0).id, Drain.STAY));
    assertTrue(last.getMessage(), last.getMessage().contains("no other server is ONLINE"));
    ServerChangeException unknown =
        assertThrows(
            ServerChangeException.class, () -> nodes.get(0).servers.drain("nobody:1", Drain.STAY));
    assertTrue(unknown.getMessage(), unknown.getMessage().contains("nobody:1"));
  }

  @Test
  public void aStoppingServerReleasesItsNotesBeforeItsSessionEnds() throws Exception {
    openAll();
    browsers.get(1).say(NOTE, true, "a");
    servers.get(0).notes.leave();
    TestNodes.await(
        "another server owns the note",
        () -> owner().filter(o -> !o.equals(nodes.get(0).id)).isPresent());
    assertTrue(nodes.get(0).servers.session().isPresent());
    browsers.get(1).say(NOTE, true, "b");
    assertEquals(List.of("a", "b"), storage.get(NOTE));
  }
}
