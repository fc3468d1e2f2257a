// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc.AdminProtocolServiceImplBase;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;

/** Answers on the Raft port while Ratis does not run. Thread safe. */
final class StatusPort {
  private static final long CLOSE_SECONDS = 10;

  private final Config settings;
  private final RaftChannels channels;
  private final AdminProtocolServiceImplBase answers;
  private Server listener;

  StatusPort(Config settings, RaftChannels channels, AdminProtocolServiceImplBase answers) {
    this.settings = settings;
    this.channels = channels;
    this.answers = answers;
  }

  /** Begins to answer on the Raft port, unless this object does so already. */
  synchronized void open() {
    if (listener == null) {
      InetSocketAddress address =
          new InetSocketAddress(
              settings.get(Settings.BIND), Membership.port(settings.get(Settings.SERVER)));
      try {
        listener = channels.open(address).addService(answers).build().start();
      } catch (IOException e) {
        throw StartProblems.portTaken(settings, e.getCause() == null ? e : e.getCause());
      }
    }
  }

  /** Frees the Raft port. */
  synchronized void close() {
    if (listener != null) {
      boolean interrupted = Thread.interrupted();
      try {
        listener.shutdownNow().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
      listener = null;
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
