// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.SegmentCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.SegmentWriter;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/** Handles the calls of other servers about segments. Any thread may call. */
final class SegmentService implements SegmentCalls {

  private final NoteDisk disk;
  private final SegmentTransfer transfer;
  private final SegmentRepair repair;
  private final long waitMillis;

  /**
   * Limits for calls that use the disk. If the disk hangs, the service port still has threads for
   * other calls. A server that stores a segment reads others, so each kind has its own limit.
   */
  private final Semaphore stores;

  private final Semaphore reads;

  /**
   * @param maxCalls calls of each kind that use the disk at the same time
   * @param waitMillis how long further calls wait
   */
  SegmentService(
      NoteDisk disk,
      SegmentTransfer transfer,
      SegmentRepair repair,
      int maxCalls,
      long waitMillis) {
    this.disk = disk;
    this.transfer = transfer;
    this.repair = repair;
    this.waitMillis = waitMillis;
    this.stores = new Semaphore(maxCalls);
    this.reads = new Semaphore(maxCalls);
  }

  /** Uses the disk. */
  @FunctionalInterface
  private interface DiskCall<T> {
    T run() throws IOException;
  }

  private <T> T limited(Semaphore limit, DiskCall<T> call) throws TException {
    try {
      if (!limit.tryAcquire(waitMillis, TimeUnit.MILLISECONDS)) {
        throw new UnavailableException("the disk is too slow, too many calls wait");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("the server stops");
    }
    try {
      return call.run();
    } catch (IOException e) {
      throw new UnavailableException(e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new RefusedException("Invalid segment: " + e.getMessage());
    } finally {
      limit.release();
    }
  }

  @Override
  public void storeSegment(SegmentCall call) throws TException {
    if (!SegmentStore.isNoteId(call.getNoteId())) {
      // The check of such a note would fail in every run, and this disk would never be complete.
      throw new RefusedException("Invalid segment: the id of the note is not a file name");
    }
    try {
      limited(stores, () -> store(call));
    } finally {
      // The segment can be here although an older one cannot be read.
      repair.recheck(call.getNoteId());
    }
  }

  @Override
  public void storeSegments(List<SegmentCall> calls) throws TException {
    try {
      limited(stores, () -> transfer.store(calls));
    } finally {
      calls.stream()
          .map(SegmentCall::getNoteId)
          .filter(SegmentStore::isNoteId)
          .forEach(repair::recheck);
    }
  }

  private SegmentRef store(SegmentCall call) throws IOException {
    String noteId = call.getNoteId();
    SegmentRef segment = Pointers.target(call.getSegment());
    SegmentStore store = disk.store();
    if (call.isSetContent() && !store.has(noteId, segment)) {
      byte[] content = call.getContent();
      try (SegmentWriter writer = store.write(noteId, segment)) {
        writer.write(content, 0, content.length);
        writer.finish();
      }
    }
    transfer.fetch(noteId, segment, List.of(call.getSource()));
    return segment;
  }

  @Override
  public ByteBuffer readSegment(String noteId, SegmentPointer segment, long offset)
      throws TException {
    return limited(reads, () -> transfer.part(noteId, Pointers.target(segment), offset));
  }

  @Override
  public List<ByteBuffer> readSegments(List<SegmentCall> segments) throws TException {
    return limited(reads, () -> transfer.files(segments));
  }

  @Override
  public long segmentsComplete() {
    return repair.complete();
  }
}
