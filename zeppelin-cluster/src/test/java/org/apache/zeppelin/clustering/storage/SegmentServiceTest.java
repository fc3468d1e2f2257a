// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.doAnswer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.SegmentCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SegmentServiceTest {

  private static final String NOTE = "n";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final NewSegment segment =
      NewSegment.of(
              NOTE, new SegmentId(1, 1), StoredText.NONE, "text".getBytes(StandardCharsets.UTF_8))
          .orElseThrow();

  /** The sender deletes the segments of a removed note, and cannot send the older ones any more. */
  @Test
  public void aSegmentThatCannotBeCompletedIsDeletedIfNoNoteNeedsIt() throws Exception {
    SegmentServers servers = new SegmentServers(folder.newFolder());
    servers.joins("b");
    SegmentRepair repair = new SegmentRepair(servers.disk(), servers.transfer());
    SegmentService service =
        new SegmentService(servers.disk(), servers.transfer(), repair, 1, 1_000);
    servers.commit(Commands.put("note/other", "s"));
    repair.run(servers.metadata());
    byte[] text = new byte[200_000];
    new Random(1).nextBytes(text);
    NewSegment older =
        NewSegment.of(NOTE, new SegmentId(1, 1), StoredText.NONE, text).orElseThrow();
    text = Arrays.copyOf(text, text.length + 1);
    NewSegment last = NewSegment.of(NOTE, new SegmentId(1, 2), older.text(), text).orElseThrow();
    SegmentCall call =
        new SegmentCall(NOTE, Pointers.to(last.ref()), "b").setContent(last.content());
    assertThrows(UnavailableException.class, () -> service.storeSegment(call));
    assertEquals(List.of(NOTE), servers.store().notes());
    repair.run(servers.metadata());
    assertEquals(List.of(), servers.store().notes());
  }

  @Test
  public void aSegmentWithAnInvalidNoteIdLeavesTheDiskComplete() throws Exception {
    SegmentServers servers = new SegmentServers(folder.newFolder());
    SegmentRepair repair = new SegmentRepair(servers.disk(), servers.transfer());
    SegmentService service =
        new SegmentService(servers.disk(), servers.transfer(), repair, 1, 1_000);
    SegmentCall call =
        new SegmentCall("n (1)", Pointers.to(segment.ref()), "b").setContent(segment.content());
    assertThrows(RefusedException.class, () -> service.storeSegment(call));
    repair.run(servers.metadata());
    assertEquals(0, repair.state().getIncompleteNotes());
  }

  @Test(timeout = 60_000)
  public void aHungDiskOccupiesFewThreads() throws Exception {
    SegmentServers servers = new SegmentServers(folder.newFolder());
    SegmentStore store = servers.store();
    SegmentService service =
        new SegmentService(
            servers.disk(),
            servers.transfer(),
            new SegmentRepair(servers.disk(), servers.transfer()),
            1,
            1);
    CountDownLatch hangs = new CountDownLatch(1);
    CountDownLatch works = new CountDownLatch(1);
    doAnswer(
            call -> {
              hangs.countDown();
              works.await();
              return store;
            })
        .when(servers.disk())
        .store();
    SegmentPointer pointer = Pointers.to(segment.ref());
    SegmentCall call = new SegmentCall(NOTE, pointer, "b").setContent(segment.content());
    FutureTask<ByteBuffer> first = new FutureTask<>(() -> service.readSegment(NOTE, pointer, 0));
    DaemonThreads.start("first", first);
    hangs.await();
    assertThrows(UnavailableException.class, () -> service.readSegment(NOTE, pointer, 0));
    works.countDown();
    assertEquals("not stored yet", 0, first.get().remaining());
    service.storeSegment(call);
    assertEquals(segment.content().length, service.readSegment(NOTE, pointer, 0).remaining());
  }
}
