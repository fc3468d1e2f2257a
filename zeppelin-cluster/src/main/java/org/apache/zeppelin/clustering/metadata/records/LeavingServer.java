// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** A server that has announced its stop. Immutable. */
public final class LeavingServer {
  public final String server;
  public final String session;

  public LeavingServer(String server, String session) {
    this.server = server;
    this.session = session;
  }
}
