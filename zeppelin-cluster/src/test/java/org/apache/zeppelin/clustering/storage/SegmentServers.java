// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.SegmentCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.segments.NewSegment;
import org.apache.zeppelin.clustering.segments.SegmentRef;
import org.apache.zeppelin.clustering.segments.SegmentStore;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.mockito.stubbing.VoidAnswer1;

/** The metadata and the disk of server a, and other servers that answer as a test says. */
final class SegmentServers {

  private static final String SELF = "a";
  private static final long CALL_MILLIS = 500;

  private final Set<String> others = new TreeSet<>();
  private final AppliedLog log = new AppliedLog();
  private final Map<String, byte[]> files = new HashMap<>();
  private final Peers peers = mock(Peers.class);
  private final NoteDisk disk = mock(NoteDisk.class);
  private final SegmentTransfer transfer = new SegmentTransfer(SELF, disk, peers, CALL_MILLIS);
  private Callable<?> beforeRead = () -> null;

  SegmentServers(File directory) throws IOException {
    SegmentStore store = new SegmentStore(directory.toPath(), 0);
    when(disk.store()).thenReturn(store);
    when(peers.others(SELF)).thenAnswer(call -> List.copyOf(others));
  }

  /** What server a has applied. */
  MetadataState metadata() {
    return log.state();
  }

  void commit(Command command) {
    log.commit(command);
  }

  /** Commits the segment as the text of the note. */
  void points(String noteId, NewSegment text) {
    log.put(Keys.content(noteId), EntryValue.content(new ContentEntry(Pointers.to(text.ref()))));
  }

  void replicas(String... servers) {
    log.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("id", List.of(servers))));
  }

  SegmentTransfer transfer() {
    return transfer;
  }

  NoteDisk disk() {
    return disk;
  }

  SegmentStore store() throws IOException {
    return disk.store();
  }

  /** Brings a server online that has no segments yet. */
  void joins(String server) throws TException {
    ClusterService.Iface service = mock(ClusterService.Iface.class);
    when(service.readSegment(any(), any(), anyLong()))
        .thenAnswer(
            call -> {
              beforeRead.call();
              byte[] file = files.getOrDefault(server + call.getArgument(1), new byte[0]);
              int offset = call.<Long>getArgument(2).intValue();
              return ByteBuffer.wrap(file, offset, file.length - offset);
            });
    when(service.readSegments(any()))
        .thenAnswer(
            call -> {
              beforeRead.call();

              return call.<List<SegmentCall>>getArgument(0).stream()
                  .map(each -> files.getOrDefault(server + each.getSegment(), new byte[0]))
                  .map(ByteBuffer::wrap)
                  .collect(Collectors.toList());
            });
    joins(server, service);
  }

  /** Brings a server online that handles a request to store a segment as the test says. */
  void stores(String server, VoidAnswer1<SegmentCall> handler) throws TException {
    ClusterService.Iface service = mock(ClusterService.Iface.class);
    doAnswer(answerVoid(handler)).when(service).storeSegment(any());
    joins(server, service);
  }

  private void joins(String server, ClusterService.Iface service) throws TException {
    others.add(server);
    doAnswer(call -> call.<RpcCall<?>>getArgument(2).call(service))
        .when(peers)
        .callIdempotent(eq(server), anyLong(), any());
  }

  /** Sets what the other servers do before they send a segment. */
  void beforeRead(Callable<?> step) {
    beforeRead = step;
  }

  /** Gives a server a file for the segment. */
  void has(String server, SegmentRef segment, byte[] file) {
    files.put(server + Pointers.to(segment), file);
  }

  /** Brings a server online that has a shared storage. */
  void shares(String server) throws TException {
    ClusterService.Iface service = mock(ClusterService.Iface.class);
    when(service.segmentsComplete()).thenThrow(new UnavailableException("no notes on its disk"));
    when(peers.isListed(server)).thenReturn(true);
    joins(server, service);
  }

  void isOffline(String server) throws TException {
    doThrow(new TException("no answer")).when(peers).callIdempotent(eq(server), anyLong(), any());
  }
}
