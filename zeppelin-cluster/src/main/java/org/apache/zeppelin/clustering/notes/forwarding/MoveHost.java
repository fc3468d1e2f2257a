// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;

/** This server's part in the move of a note to the server of its page. Any thread may call. */
public interface MoveHost {
  /** How long one page must be the only user of a note, in milliseconds; 0 if no note moves. */
  long aloneMillis();

  /** True while this server is healthy, and all servers support moves. */
  boolean takesNotes();

  /** True if one page shows the note, and a next owner would quickly have all of its state. */
  boolean isPortable(String noteId) throws IOException;

  /** The open rounds of the note's pages, which the storage does not have. */
  String rounds(String noteId) throws IOException;

  /** Continues the {@link #rounds} of the previous owner. */
  void continueRounds(String noteId, String rounds) throws IOException;
}
