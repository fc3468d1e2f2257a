// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.time.Instant;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;

/** What lists show about a token; nothing of it is secret. Immutable. */
public final class ApiToken {

  public final String id;
  public final String user;
  public final String name;
  public final Instant created;
  public final Instant expires;

  /** False after the expiry, and after a recovery of the cluster. */
  public final boolean valid;

  ApiToken(String id, String user, TokenEntry entry, boolean valid) {
    this.id = id;
    this.user = user;
    this.name = entry.getName();
    this.created = Instant.ofEpochMilli(entry.getCreatedMillis());
    this.expires = Instant.ofEpochMilli(entry.getExpiresMillis());
    this.valid = valid;
  }
}
