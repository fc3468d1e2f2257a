// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import java.io.IOException;
import java.util.Optional;

/** Claims notes for scheduled runs. Thread safe. */
public interface CronNoteClaims {

  /**
   * Makes this server the owner of the note if nobody owns it. If this server is the owner, it
   * keeps the note until {@link #end}.
   *
   * @param certain read the latest committed owner, not this server's copy
   * @return the other server that owns the note; empty if this server owns it
   * @throws IOException if this server cannot read the owner
   */
  Optional<String> use(String noteId, boolean certain) throws IOException;

  /** True while this server owns the note. It can lose a note that it uses. */
  boolean owns(String noteId);

  /** Ends the use, so that this server can release the note. */
  void end(String noteId);
}
