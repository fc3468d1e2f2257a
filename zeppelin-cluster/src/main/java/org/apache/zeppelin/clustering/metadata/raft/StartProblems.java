// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.OverlappingFileLockException;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/** Determines why the Raft server of this JVM cannot start, and what to do. */
final class StartProblems {

  private final Config settings;
  private final StorageDirectory home;

  StartProblems(Config settings, StorageDirectory home) {
    this.settings = settings;
    this.home = home;
  }

  /**
   * Checks the port before any file is written. Ratis opens the port last, and its error says less.
   *
   * @throws MetadataException if the port cannot be used
   */
  void checkPort() {
    int port = Membership.port(settings.get(Settings.SERVER));
    try (ServerSocket probe = new ServerSocket()) {
      // As gRPC does: connections that remain from an earlier run do not block the port.
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(InetAddress.getByName(settings.get(Settings.BIND)), port));
    } catch (IOException e) {
      throw portTaken(settings, e);
    }
  }

  static MetadataException portTaken(Config settings, Throwable cause) {
    return new MetadataException(
        "zeppelin.cluster.addr names "
            + settings.get(Settings.SERVER)
            + " for this server, but the server cannot listen on port "
            + Membership.port(settings.get(Settings.SERVER))
            + " of "
            + settings.get(Settings.BIND)
            + " ("
            + cause.getMessage()
            + "): stop the process that uses the port, or set another port on every server.",
        cause);
  }

  /** Converts an exception of Ratis's start to one whose message says what to do. */
  MetadataException explain(Throwable failure) {
    Throwable deepest = failure;
    for (Throwable t = failure; t != null; t = t.getCause()) {
      if (t instanceof MetadataException) {
        return (MetadataException) t;
      }
      if (t instanceof BindException) {
        return portTaken(settings, t);
      }
      if (t instanceof OverlappingFileLockException
          || String.valueOf(t.getMessage()).contains("in_use.lock")) {
        return new MetadataException(
            "The metadata directory "
                + settings.get(Settings.DIR)
                + " is used by another running server: stop that server, or set another"
                + " zeppelin.cluster.dir.",
            failure);
      }
      deepest = t;
    }
    String file =
        LogInspection.damagedFile(home.logDir(), 2L * settings.get(Settings.MESSAGE_MAX_BYTES))
            .map(path -> "file " + path + " is damaged: ")
            .orElse("");
    return new MetadataException(
        "This server cannot start with the metadata in "
            + settings.get(Settings.DIR)
            + ": "
            + file
            + deepest.getMessage()
            + ". Restore the damaged files from a backup. Or, while a majority of the other servers"
            + " runs, start this server with a new, empty storage directory.",
        failure);
  }
}
