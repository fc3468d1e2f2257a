// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.apache.zeppelin.clustering.content.NoteSave;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Server a saves a note on the replicas a, b and c. */
public class SegmentReplicationTest {

  private static final String NOTE = "n";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final CountDownLatch end = new CountDownLatch(1);
  private SegmentServers servers;
  private SegmentReplication replication;

  @Before
  public void start() throws Exception {
    servers = new SegmentServers(folder.newFolder());
    replication =
        new SegmentReplication("a", servers.disk(), servers.transfer(), id -> {}, System::nanoTime);
  }

  @After
  public void stop() {
    end.countDown();
    replication.close();
  }

  private static NewSegment segment(int bytes) {
    byte[] text = new byte[bytes];
    new Random(1).nextBytes(text);
    return NewSegment.of(NOTE, new SegmentId(1, 1), StoredText.NONE, text).orElseThrow();
  }

  private static NoteSave save(NewSegment segment) {
    return save(segment, 1);
  }

  private static NoteSave save(NewSegment segment, long claim) {
    StoreEntry store = new StoreEntry("id", List.of("a", "b", "c"));
    Entry entry = new Entry(Keys.NOTE_STORE, EntryValue.store(store), 1, 1, 0);
    ContentEntry content = new ContentEntry(Pointers.to(segment.ref()));
    return new NoteSave(NOTE, claim, 0, content, new Replicas(Schema.NOTE_STORE.row(entry)));
  }

  private void diskOfTheOwnerIsFull() throws IOException {
    doThrow(new IOException("the disk is full")).when(servers.disk()).store();
  }

  /** A server that reads a large segment in parts, as {@link SegmentService} does. */
  private void storesLargeSegments(String server, ByteArrayOutputStream file) throws Exception {
    servers.stores(
        server,
        call -> {
          SegmentRef segment = Pointers.target(call.getSegment());
          ByteBuffer part = servers.transfer().part(NOTE, segment, file.size());
          while (part.hasRemaining()) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            file.writeBytes(bytes);
            part = servers.transfer().part(NOTE, segment, file.size());
          }
        });
  }

  @Test
  public void aLargeNoteIsSavedAlthoughTheDiskOfItsOwnerIsFull() throws Exception {
    diskOfTheOwnerIsFull();
    NewSegment segment = segment(6 << 20);
    ByteArrayOutputStream b = new ByteArrayOutputStream();
    ByteArrayOutputStream c = new ByteArrayOutputStream();
    storesLargeSegments("b", b);
    storesLargeSegments("c", c);
    NoteSave save = save(segment);
    replication.send(save, NOTE, segment);
    assertEquals(NoteSave.Step.COMMIT, save.step());
    assertArrayEquals(segment.content(), b.toByteArray());
    assertArrayEquals(segment.content(), c.toByteArray());
  }

  @Test(timeout = 60_000)
  public void aHungDiskDelaysNoSave() throws Exception {
    doAnswer(
            call -> {
              Await.open(end);
              throw new IOException("closed");
            })
        .when(servers.disk())
        .store();
    servers.stores("b", call -> {});
    servers.stores("c", call -> {});
    NewSegment segment = segment(6 << 20);
    NoteSave save = save(segment);
    replication.send(save, NOTE, segment);
    assertEquals(NoteSave.Step.COMMIT, save.step());
  }

  @Test(timeout = 60_000)
  public void aSaveFailsIfServersDoNotAnswerInTime() throws Exception {
    servers.stores("b", call -> Await.open(end));
    servers.stores("c", call -> Await.open(end));
    NewSegment segment = segment(10);
    String message =
        assertThrows(IOException.class, () -> replication.send(save(segment), NOTE, segment))
            .getMessage();
    assertTrue(message, message.contains("b: no answer within 500 ms. c: no answer within 500 ms"));
  }

  /** The owner repeats the save. */
  @Test(timeout = 60_000)
  public void aFailedSaveLeavesNothingOnTheDiskOfTheOwner() throws Exception {
    CountDownLatch written = new CountDownLatch(2);
    for (String server : List.of("b", "c")) {
      servers.stores(
          server,
          call -> {
            awaitSegments(1);
            written.countDown();
            throw new IllegalStateException("the disk is full");
          });
    }
    NewSegment segment = segment(10);
    assertThrows(IOException.class, () -> replication.send(save(segment), NOTE, segment));
    assertEquals("both servers were asked", 0, written.getCount());
    awaitSegments(0);
  }

  /** An earlier or later attempt counts this disk for the same segment. */
  @Test(timeout = 60_000)
  public void aFailedFoldOfTheLeaderKeepsItsSegment() throws Exception {
    NewSegment base = segment(1 << 20);
    byte[] text = base.text().bytes().clone();
    text[0]++;
    NewSegment fold = NewSegment.of(NOTE, new SegmentId(2, 1), base.text(), text).orElseThrow();
    servers.joins("b");
    servers.has("b", base.ref(), base.content());
    servers.isOffline("c");
    SegmentStore store = servers.store();
    doAnswer(
            call -> {
              Await.open(end);
              return store;
            })
        .when(servers.disk())
        .store();

    assertThrows(IOException.class, () -> replication.send(save(fold, 0), NOTE, fold));
    end.countDown();
    // The write ends with fetching the base.
    awaitSegments(2);
  }

  private void awaitSegments(int count) throws Exception {
    TestNodes.await(
        "segments on the disk of the owner: " + count,
        () -> servers.store().segments(NOTE).size() == count);
  }
}
