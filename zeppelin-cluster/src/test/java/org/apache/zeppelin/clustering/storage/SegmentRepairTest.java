// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;

/** Server a has an empty disk. The notes were saved on the replicas a, b and c. */
public class SegmentRepairTest {

  private static final int MANY_NOTES = 60;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private File directory;
  private SegmentServers servers;
  private SegmentRepair repair;

  @Before
  public void start() throws IOException {
    directory = folder.newFolder();
    servers = new SegmentServers(directory);
    repair = new SegmentRepair(servers.disk(), servers.transfer());
    servers.replicas("a", "b", "c");
  }

  private static NewSegment segment(int number, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return NewSegment.of("n", new SegmentId(1, number), StoredText.NONE, bytes).orElseThrow();
  }

  @Test
  public void aServerIsCompleteAlthoughAllReplicasLackASegment() throws Exception {
    NewSegment note = segment(1, "text");
    NewSegment revisions = segment(2, "");
    ContentEntry pointer =
        new ContentEntry(Pointers.to(note.ref())).setRevisions(Pointers.to(revisions.ref()));
    servers.commit(Commands.cas(Keys.content("n"), 0, EntryValue.content(pointer)));
    servers.joins("b");
    servers.has("b", note.ref(), note.content());
    servers.isOffline("c");
    repair.run(servers.metadata());
    assertEquals("c can have the revisions", 0, repair.complete());

    servers.joins("c");
    repair.run(servers.metadata());
    assertEquals(servers.metadata().index(), repair.complete());
    assertTrue("the rest of the note", servers.store().has("n", note.ref()));

    servers.has("c", revisions.ref(), revisions.content());
    repair.run(servers.metadata());
    assertTrue("found after all", servers.store().has("n", revisions.ref()));
  }

  /** Commits pointers of many notes, which only server b has. */
  private void manyNotes(int count) throws Exception {
    servers.joins("b");
    for (int i = 0; i < count; i++) {
      save("n" + i, 1);
    }
  }

  private NewSegment save(String noteId, int number) {
    NewSegment note =
        NewSegment.of(noteId, new SegmentId(1, number), StoredText.NONE, new byte[number])
            .orElseThrow();
    servers.points(noteId, note);
    servers.has("b", note.ref(), note.content());
    return note;
  }

  /** Runs the repair, and returns the notes whose files it has opened. */
  private Set<String> readByRun() throws IOException {
    SegmentStore store = servers.store();
    SegmentStore watched = mock(SegmentStore.class, AdditionalAnswers.delegatesTo(store));
    when(servers.disk().store()).thenReturn(watched);
    repair.run(servers.metadata());
    when(servers.disk().store()).thenReturn(store);
    assertEquals(servers.metadata().index(), repair.complete());
    return Mockito.mockingDetails(watched).getInvocations().stream()
        .filter(call -> call.getMethod().getName().equals("older"))
        .map(call -> call.<String>getArgument(0))
        .collect(Collectors.toSet());
  }

  @Test
  public void manyNotesComeWithFewCallsAndOnlyChangedOnesAreReadAgain() throws Exception {
    manyNotes(1_200);
    AtomicInteger calls = new AtomicInteger();
    servers.beforeRead(calls::incrementAndGet);
    repair.run(servers.metadata());
    assertEquals(1_200, servers.store().notes().size());
    assertTrue(calls + " calls", calls.get() <= 64);

    NewSegment second = save("n1", 2);
    assertEquals(Set.of("n1"), readByRun());
    assertEquals(List.of(second.ref().id()), servers.store().segments("n1"));
    assertEquals(Set.of(), readByRun());

    servers.store().delete("n2", new SegmentId(1, 1));
    servers.commit(Commands.delete(Keys.content("n3")));
    // As if an older segment had been deleted.
    assertTrue(new File(directory, "n4").setLastModified(System.currentTimeMillis() + 60_000));
    repair = new SegmentRepair(servers.disk(), servers.transfer());
    assertEquals("after a restart", Set.of("n1", "n2", "n4"), readByRun());
    assertEquals(List.of(), servers.store().segments("n3"));
  }

  @Test
  public void aNoteThatMeetsAFullHeapIsCheckedAgain() throws Exception {
    manyNotes(1);
    SegmentStore store = servers.store();
    SegmentStore full = mock(SegmentStore.class, AdditionalAnswers.delegatesTo(store));
    Mockito.doThrow(new OutOfMemoryError("of the test"))
        .when(full)
        .older(Mockito.any(), Mockito.any());
    when(servers.disk().store()).thenReturn(full);
    repair.run(servers.metadata());
    assertEquals(0, repair.complete());
    when(servers.disk().store()).thenReturn(store);
    assertEquals(Set.of("n0"), readByRun());
  }

  @Test
  public void aDamagedFileAmongManyComesFromAnotherServer() throws Exception {
    manyNotes(MANY_NOTES);
    NewSegment note = save("n1", 2);
    servers.has("b", note.ref(), new byte[note.content().length]);
    servers.joins("c");
    servers.has("c", note.ref(), note.content());
    repair.run(servers.metadata());
    assertEquals(new NoteCopies(true, 0, 0, 0), repair.state());
    servers.store().check("n1", note.ref());
  }

  @Test(timeout = 60_000)
  public void anEmptyDiskReadsSeveralNotesAtTheSameTime() throws Exception {
    manyNotes(MANY_NOTES);
    CountDownLatch reading = new CountDownLatch(2);
    servers.beforeRead(
        () -> {
          reading.countDown();
          reading.await();
          return null;
        });
    repair.run(servers.metadata());
    assertEquals(new NoteCopies(true, 0, 0, 0), repair.state());
    assertEquals(MANY_NOTES, servers.store().notes().size());
  }

  @Test(timeout = 60_000)
  public void aServerThatStopsEndsItsReadsAndIsNotComplete() throws Exception {
    manyNotes(MANY_NOTES);
    Thread caller = Thread.currentThread();
    AtomicInteger reads = new AtomicInteger();
    servers.beforeRead(
        () -> {
          if (reads.incrementAndGet() == 1) {
            caller.interrupt();
          }
          new CountDownLatch(1).await();
          return null;
        });
    assertThrows(InterruptedIOException.class, () -> repair.run(servers.metadata()));
    assertEquals(0, repair.complete());
    assertTrue(reads + " reads", reads.get() < MANY_NOTES);
  }

  /** People go on editing the note, so its garbage would fill all disks. */
  @Test
  public void theGarbageOfANoteWithALostSegmentIsDeleted() throws Exception {
    byte[] text = new byte[1 << 20];
    new Random(1).nextBytes(text);
    NewSegment lost = NewSegment.of("n", new SegmentId(1, 1), StoredText.NONE, text).orElseThrow();
    byte[] next = text.clone();
    next[0]++;
    NewSegment newest = NewSegment.of("n", new SegmentId(1, 3), lost.text(), next).orElseThrow();
    NewSegment garbage = segment(2, "replaced");
    servers.points("n", newest);
    servers.store().write("n", newest);
    servers.store().write("n", garbage);
    servers.joins("b");
    servers.joins("c");
    repair.run(servers.metadata());
    repair.run(servers.metadata());
    assertEquals("one segment is lost", 1, repair.state().getLostNotes());
    assertEquals(List.of(newest.ref().id()), servers.store().segments("n"));
  }

  @Test
  public void aServerReportsWhichNotesItLacks() throws Exception {
    NewSegment note = segment(1, "text");
    servers.points("n", note);
    assertEquals("not compared yet", new NoteCopies(false, 0, 0, 0), repair.state());
    servers.joins("b");
    servers.joins("c");
    servers.isOffline("c");
    repair.run(servers.metadata());
    assertEquals("c can have it", new NoteCopies(false, 1, 0, 0), repair.state());

    servers.joins("c");
    repair.run(servers.metadata());
    repair.run(servers.metadata());
    assertEquals("no replica has it", new NoteCopies(true, 0, 1, 0), repair.state());

    servers.has("c", note.ref(), note.content());
    repair.run(servers.metadata());
    assertEquals(new NoteCopies(true, 0, 0, 0), repair.state());
  }
}
