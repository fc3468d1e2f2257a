// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.web.HealthInput.Server;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** The part of {@link Health} about free disk space. Pure functions. */
final class DiskHealth {

  private static final long LITTLE_BYTES = 5L << 30;
  private static final int LITTLE_PART = 10;

  private DiskHealth() {}

  /** Returns a warning for each disk with less than 5 GB and less than a tenth of its space. */
  static List<Statement> of(List<Server> servers) {
    List<Statement> statements = new ArrayList<>();
    for (Server server : servers) {
      server
          .disk
          .filter(disk -> server.answers && isLittle(disk))
          .ifPresent(disk -> statements.add(little(server.name, disk)));
    }
    return statements;
  }

  private static boolean isLittle(ServerDetails disk) {
    return disk.getDiskFree() < LITTLE_BYTES
        && disk.getDiskFree() < disk.getDiskCapacity() / LITTLE_PART;
  }

  private static Statement little(String server, ServerDetails disk) {
    return Statement.of(
        Level.WARNING,
        server + " has little free disk space: " + Words.size(disk.getDiskFree()) + ".",
        "When the disk is full, " + server + " cannot save changes any more.",
        "Delete files on " + server + " that nobody needs, or use a larger disk.");
  }
}
