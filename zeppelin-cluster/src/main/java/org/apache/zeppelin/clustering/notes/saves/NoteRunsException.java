// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.io.IOException;

/** Refuses a request that a run would undo. Neither a page nor a load balancer should repeat it. */
public final class NoteRunsException extends IOException {

  private static final long serialVersionUID = 1L;

  public NoteRunsException() {
    super("The revision was not restored: the note is running. Wait, or cancel the run");
  }
}
