// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.GroupInfoReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupInfoRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc.AdminProtocolServiceImplBase;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the other servers why Ratis does not run here. It answers their query for the status with
 * an error, so servers of all releases count this one as missing. Thread safe.
 */
final class UnwritableNotice {
  private static final Logger LOG = LoggerFactory.getLogger(UnwritableNotice.class);

  /** Other servers parse this text. */
  private static final String TEXT = "The server runs, but cannot write its metadata to ";

  private final StatusPort port;

  UnwritableNotice(Config settings, RaftChannels channels, Path directory) {
    port =
        new StatusPort(
            settings,
            channels,
            new AdminProtocolServiceImplBase() {
              @Override
              public void groupInfo(
                  GroupInfoRequestProto query, StreamObserver<GroupInfoReplyProto> reply) {
                reply.onError(
                    Status.FAILED_PRECONDITION.withDescription(TEXT + directory).asException());
              }
            });
  }

  /** Returns the state of the server's disk if a query has failed with this notice. */
  static Optional<DiskState> in(Throwable failure) {
    return Optional.ofNullable(Status.fromThrowable(failure).getDescription())
        .filter(text -> text.startsWith(TEXT))
        .map(text -> DiskState.unwritable(text.substring(TEXT.length())));
  }

  void show() {
    try {
      port.open();
    } catch (MetadataException e) {
      LOG.warn("Other servers not told about the disk", e);
    }
  }

  /** Frees the Raft port. */
  void hide() {
    port.close();
  }
}
