// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** A server lacks the account to which an API token belongs. Immutable. */
public final class TokenRefusal {
  private final String user;
  private final String server;

  public TokenRefusal(String user, String server) {
    this.user = user;
    this.server = server;
  }

  public String user() {
    return user;
  }

  public String server() {
    return server;
  }
}
