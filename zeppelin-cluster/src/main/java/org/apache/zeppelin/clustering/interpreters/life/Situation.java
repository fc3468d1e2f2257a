// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.life;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataView;

/** What one server can tell without a call, at one moment. Immutable. */
public final class Situation {
  final String server;
  final Optional<String> session;
  final MetadataView view;
  final long nowMillis;

  /**
   * @param session empty while the server has no lease
   * @param view may lag, but is never older than that of an earlier situation
   * @param nowMillis monotonic time
   */
  public Situation(String server, Optional<String> session, MetadataView view, long nowMillis) {
    this.server = server;
    this.session = session;
    this.view = view;
    this.nowMillis = nowMillis;
  }
}
