// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.Optional;

/** The server that handles requests for a note. Immutable. */
public final class Owner {

  private static final Owner HERE = new Owner(null);

  private final String server;

  private Owner(String server) {
    this.server = server;
  }

  /** This server: it owns the note, or the note does not exist. */
  static Owner here() {
    return HERE;
  }

  static Owner of(String otherServer) {
    return new Owner(otherServer);
  }

  /** Id of the other server that owns the note; empty if this server handles the requests. */
  public Optional<String> other() {
    return Optional.ofNullable(server);
  }
}
