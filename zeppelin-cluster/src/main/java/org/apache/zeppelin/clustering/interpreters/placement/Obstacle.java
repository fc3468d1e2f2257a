// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.Objects;
import java.util.Optional;

/** The reason why a server cannot start a process now. Immutable. */
final class Obstacle {

  /** The rule that the server does not meet. */
  enum Kind {
    LABELS,
    STATE,
    NOT_READY,
    USER_LIMIT,
    SERVER_LIMIT,
    CPU,
    MEMORY
  }

  private final Kind kind;
  private final String server;
  private final String reason;

  /**
   * @param reason the rest of a sentence that begins with the server
   */
  Obstacle(Kind kind, String server, String reason) {
    this.kind = Objects.requireNonNull(kind, "kind");
    this.server = Objects.requireNonNull(server, "server");
    this.reason = Objects.requireNonNull(reason, "reason");
  }

  Kind kind() {
    return kind;
  }

  String server() {
    return server;
  }

  String reason() {
    return reason;
  }

  /** Empty if the end of a process does not help. */
  Optional<Shortage> shortage() {
    switch (kind) {
      case USER_LIMIT:
        return Optional.of(Shortage.USER_PROCESSES);
      case SERVER_LIMIT:
        return Optional.of(Shortage.PROCESSES);
      case MEMORY:
        return Optional.of(Shortage.MEMORY);
      default:
        return Optional.empty();
    }
  }

  String sentence() {
    return server + " " + reason;
  }
}
