// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.runs;

import java.io.IOException;

/** A run was not started because the note has one that has not ended. */
public final class AlreadyRunningException extends IOException {
  private static final long serialVersionUID = 1L;

  public AlreadyRunningException(String noteId) {
    super("Note " + noteId + " is already running. Wait for the end of that run, or cancel it");
  }
}
