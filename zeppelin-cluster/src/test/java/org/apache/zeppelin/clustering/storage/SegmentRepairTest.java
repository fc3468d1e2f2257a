// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Server a has an empty disk. The notes were saved on the replicas a, b and c. */
public class SegmentRepairTest {

  private static final int MANY_NOTES = 60;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private SegmentServers servers;
  private SegmentRepair repair;

  @Before
  public void start() throws IOException {
    servers = new SegmentServers(folder.newFolder());
    repair = new SegmentRepair(servers.disk(), servers.transfer());
    servers.commit(
        EntryCommands.set(
            Keys.NOTE_STORE, 0, EntryValue.store(new StoreEntry("id", List.of("a", "b", "c")))));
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
    servers.commit(EntryCommands.set(Keys.content("n"), 0, EntryValue.content(pointer)));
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
  private void manyNotes() throws Exception {
    servers.joins("b");
    for (int i = 0; i < MANY_NOTES; i++) {
      NewSegment note =
          NewSegment.of("n" + i, new SegmentId(1, 1), StoredText.NONE, new byte[i + 1])
              .orElseThrow();
      ContentEntry pointer = new ContentEntry(Pointers.to(note.ref()));
      servers.commit(EntryCommands.set(Keys.content("n" + i), 0, EntryValue.content(pointer)));
      servers.has("b", note.ref(), note.content());
    }
  }

  @Test(timeout = 60_000)
  public void anEmptyDiskReadsSeveralNotesAtTheSameTime() throws Exception {
    manyNotes();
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
    manyNotes();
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
    ContentEntry pointer = new ContentEntry(Pointers.to(newest.ref()));
    servers.commit(EntryCommands.set(Keys.content("n"), 0, EntryValue.content(pointer)));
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
    servers.commit(
        EntryCommands.set(
            Keys.content("n"), 0, EntryValue.content(new ContentEntry(Pointers.to(note.ref())))));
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
