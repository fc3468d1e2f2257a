// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.SegmentCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.segments.DamagedSegmentException;
import org.apache.zeppelin.clustering.segments.DiskFullException;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentMissingException;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.segments.SegmentWriter;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends segments to other servers, and reads missing ones from them. Any thread may call. */
final class SegmentTransfer {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentTransfer.class);

  /** Larger segments are read in parts, so that a call needs little memory. */
  static final int PART_BYTES = 4 << 20;

  private static final long MILLIS_PER_PART = 4_000;

  private final String self;
  private final NoteDisk disk;
  private final Peers peers;
  private final long callMillis;

  /** Segments that this server is saving. */
  private final Map<SegmentRef, NewSegment> offered = new ConcurrentHashMap<>();

  /** Each lock protects some notes, so that a segment is not read twice at the same time. */
  private final LoadingCache<String, Object> locks =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(Object::new));

  /**
   * @param callMillis timeout of a call
   */
  SegmentTransfer(String self, NoteDisk disk, Peers peers, long callMillis) {
    this.self = self;
    this.disk = disk;
    this.peers = peers;
    this.callMillis = callMillis;
  }

  /**
   * Lets other servers read a segment from this one before it is on the disk here. Call {@link
   * #withdraw} when it is saved, or if the save has failed.
   */
  void offer(NewSegment segment) {
    offered.put(segment.ref(), segment);
  }

  void withdraw(NewSegment segment) {
    offered.remove(segment.ref());
  }

  /**
   * Reads a part of a segment for another server.
   *
   * @return empty if this server does not have the segment
   * @throws IllegalArgumentException if the segment has no such offset
   */
  ByteBuffer part(String noteId, SegmentRef segment, long offset) throws IOException {
    NewSegment offer = offered.get(segment);
    if (offer != null) {
      if (offset < 0 || offset > segment.length()) {
        throw new IllegalArgumentException("there is no offset " + offset);
      }
      int length = (int) Math.min(PART_BYTES, segment.length() - offset);
      return ByteBuffer.wrap(offer.content(), (int) offset, length).slice();
    }
    try {
      return ByteBuffer.wrap(disk.store().read(noteId, segment, offset, PART_BYTES));
    } catch (SegmentMissingException e) {
      return ByteBuffer.allocate(0);
    }
  }

  /** Reads whole segments for another server. Those that are missing or do not fit are empty. */
  List<ByteBuffer> files(List<SegmentCall> segments) throws IOException {
    List<ByteBuffer> files = new ArrayList<>();
    long room = PART_BYTES;
    for (SegmentCall each : segments) {
      SegmentRef segment = Pointers.target(each.getSegment());
      ByteBuffer file =
          segment.length() > room ? ByteBuffer.allocate(0) : part(each.getNoteId(), segment, 0);
      room -= file.remaining();
      files.add(file);
    }
    return files;
  }

  /**
   * Stores many segments with one call. Leaves out large ones, and all after a failure: {@link
   * #fetchOne} then tries each server, and reports the reasons.
   *
   * @param missing by note id
   * @return false if no segment was stored
   */
  boolean fetchMany(Map<String, Set<SegmentRef>> missing) {
    List<SegmentCall> wanted = new ArrayList<>();
    missing.forEach(
        (noteId, all) ->
            all.forEach(s -> wanted.add(new SegmentCall(noteId, Pointers.to(s), self))));
    for (String source : wanted.isEmpty() ? List.<String>of() : peers.others(self)) {
      try {
        List<ByteBuffer> answer =
            peers.callIdempotent(source, callMillis, client -> client.readSegments(wanted));
        List<SegmentCall> sent = new ArrayList<>();
        for (int i = 0; i < answer.size(); i++) {
          if (answer.get(i).hasRemaining()) {
            sent.add(wanted.get(i).deepCopy().setContent(answer.get(i)));
          }
        }
        if (store(sent) > 0) {
          return true;
        }
      } catch (IOException | TException e) {
        LOG.debug("Segments not fetched together server={}", source, e);
      }
    }
    return false;
  }

  /** The timeout of a call that stores the segment. */
  long timeoutMillis(NewSegment segment) {
    return callMillis + segment.ref().length() / PART_BYTES * MILLIS_PER_PART;
  }

  /**
   * Checks whether servers that are online do not keep notes on their disks: they run an earlier
   * release.
   *
   * @return the names of these servers and what to do; empty if there are none
   */
  String storageConflict() {
    List<String> found = new ArrayList<>();
    for (String server : peers.others(self)) {
      try {
        peers.callIdempotent(server, callMillis, ClusterService.Iface::segmentsComplete);
      } catch (UnavailableException e) {
        if (peers.isListed(server)) {
          found.add(server);
        }
      } catch (TException e) {
        LOG.debug("Server does not answer server={}", server, e);
      }
    }
    return found.isEmpty()
        ? ""
        : "These servers use a shared storage, which this release does not support: "
            + String.join(", ", found)
            + ". Stop all servers, and follow \"From a shared storage\" in docs/upgrade.md";
  }

  /**
   * Returns when the server has the segment, and all older ones that it needs, on its disk.
   *
   * @throws TException if the server did not store them, or did not answer
   */
  void send(String server, String noteId, NewSegment segment) throws TException {
    SegmentCall call = new SegmentCall(noteId, Pointers.to(segment.ref()), self);
    if (segment.content().length <= PART_BYTES) {
      call.setContent(ByteBuffer.wrap(segment.content()));
    }
    peers.callIdempotent(
        server, timeoutMillis(segment), RpcCall.of(client -> client.storeSegment(call)));
  }

  /**
   * Returns when the server, which can be this one, has segments that need no older ones on its
   * disk.
   */
  void sendAll(String server, Map<String, NewSegment> segments) throws IOException, TException {
    List<SegmentCall> calls = new ArrayList<>();
    segments.forEach(
        (noteId, segment) ->
            calls.add(
                new SegmentCall(noteId, Pointers.to(segment.ref()), self)
                    .setContent(ByteBuffer.wrap(segment.content()))));
    if (server.equals(self)) {
      store(calls);
    } else {
      peers.callIdempotent(server, callMillis, RpcCall.of(client -> client.storeSegments(calls)));
    }
  }

  /** Stores segments that came with their content, and returns their number. */
  int store(List<SegmentCall> calls) throws IOException {
    Map<String, Map<SegmentRef, byte[]>> files = new HashMap<>();
    for (SegmentCall call : calls) {
      if (!call.isSetContent()) {
        throw new IllegalArgumentException("the content is missing");
      }
      files
          .computeIfAbsent(call.getNoteId(), noteId -> new HashMap<>())
          .put(Pointers.target(call.getSegment()), call.getContent());
    }
    disk.store().writeAll(files);
    return calls.size();
  }

  /** Stores the segment, and all older ones that it needs, if this server lacks them. */
  void fetch(String noteId, SegmentRef segment) throws IOException {
    fetch(noteId, segment, peers.others(self));
  }

  /**
   * Stores the segment, and all older ones that it needs, if this server lacks them.
   *
   * @param sources servers that probably have the segments
   */
  void fetch(String noteId, SegmentRef segment, Collection<String> sources) throws IOException {
    fetchOne(noteId, segment, sources, false);
    for (SegmentRef older : disk.store().older(noteId, segment)) {
      fetchOne(noteId, older, sources, false);
    }
  }

  /**
   * Stores a segment if this server lacks it.
   *
   * @throws NoCopyException if no other server can send it
   */
  void fetchOne(String noteId, SegmentRef segment) throws IOException {
    fetchOne(noteId, segment, peers.others(self), false);
  }

  /** See {@link SegmentStore#writeToRead}. */
  void fetchToRead(String noteId, SegmentRef segment) throws IOException {
    fetchOne(noteId, segment, peers.others(self), true);
  }

  private void fetchOne(
      String noteId, SegmentRef segment, Collection<String> sources, boolean toRead)
      throws IOException {
    SegmentStore store = disk.store();
    if (store.has(noteId, segment)) {
      return;
    }
    synchronized (locks.getUnchecked(noteId)) {
      StringBuilder reasons = new StringBuilder();
      Set<String> lacking = new HashSet<>(Set.of(self));
      for (String source : sources) {
        if (store.has(noteId, segment)) {
          return;
        }
        String reason;
        try (SegmentWriter writer =
            toRead ? store.writeToRead(noteId, segment) : store.write(noteId, segment)) {
          if (copy(noteId, segment, source, writer)) {
            writer.finish();
            return;
          }
          lacking.add(source);
          reason = "has no copy";
        } catch (DiskFullException e) {
          throw e;
        } catch (DamagedSegmentException e) {
          lacking.add(source);
          reason = e.getMessage();
        } catch (IOException | TException e) {
          reason = e.getMessage();
        }
        reasons.append(". ").append(source).append(": ").append(reason);
      }
      throw new NoCopyException(
          lacking,
          "a part of note "
              + noteId
              + " is missing on "
              + self
              + ", and no other server can send it"
              + reasons);
    }
  }

  /** Returns false if the source does not have the segment. */
  private boolean copy(String noteId, SegmentRef segment, String source, SegmentWriter writer)
      throws IOException, TException {
    SegmentPointer pointer = Pointers.to(segment);
    long length = 0;
    while (length < segment.length()) {
      long offset = length;
      ByteBuffer part =
          peers.callIdempotent(
              source, callMillis, client -> client.readSegment(noteId, pointer, offset));
      byte[] bytes = new byte[part.remaining()];
      part.get(bytes);
      if (bytes.length == 0) {
        return false;
      }
      writer.write(bytes, 0, bytes.length);
      length += bytes.length;
    }
    return true;
  }
}
