// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.search;

import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;

/**
 * Records the last claim of each note that was ever opened. Unlike the claim, this entry outlives
 * the owner: it tells a server that was down which notes of a shared storage may have changed.
 */
public final class OpenedNotes {

  /** Followed by the id of a note. The version of the entry is the log index of the claim. */
  public static final String PREFIX = Keys.LOCK_PREFIX + "opened/";

  private OpenedNotes() {}

  /** Returns the command to commit together with a claim. */
  public static Command record(String noteId) {
    return Command.put(new PutCommand(PREFIX + noteId, EntryValue.lock(new LockEntry("", ""))));
  }
}
