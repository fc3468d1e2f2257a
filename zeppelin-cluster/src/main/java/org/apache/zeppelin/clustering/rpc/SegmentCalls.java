// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.rpc.wire.SegmentCall;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/** Calls about notes on the disks of the servers. {@code ClusterService.thrift} describes them. */
public interface SegmentCalls {

  void storeSegment(SegmentCall call) throws TException;

  void storeSegments(List<SegmentCall> calls) throws TException;

  ByteBuffer readSegment(String noteId, SegmentPointer segment, long offset) throws TException;

  List<ByteBuffer> readSegments(List<SegmentCall> segments) throws TException;

  long segmentsComplete() throws TException;
}
