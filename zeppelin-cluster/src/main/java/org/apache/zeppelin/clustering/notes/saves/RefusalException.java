// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.io.IOException;
import org.apache.zeppelin.clustering.config.Settings;

/** The owner has refused a request, and has kept its note as it was. A page must not repeat it. */
public final class RefusalException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Decides the status of a REST call. */
  public enum Reason {
    /** Other work on the note is in the way. */
    CONFLICT,
    TOO_MANY_STARTS,
    GONE,
    FAILURE
  }

  private final Reason reason;

  private RefusalException(String sentence, Reason reason) {
    super(sentence);
    this.reason = reason;
  }

  public static RefusalException restoreDuringRun() {
    return new RefusalException(
        "The revision was not restored: the note is running, or its history is being purged. Wait,"
            + " or cancel the run",
        Reason.CONFLICT);
  }

  public static RefusalException reloadOfBothChanged() {
    return new RefusalException(
        "The note was not reloaded: it is in use, or has changed too. If both have changed, the"
            + " text of the file becomes a second note in the same folder",
        Reason.CONFLICT);
  }

  /** The same for a version that the user may not see, and for one that never existed. */
  public static RefusalException versionGone() {
    return new RefusalException(
        "This version of the note is gone: it has expired, an owner has purged it, or it is from a"
            + " time when the note's permissions did not name you",
        Reason.GONE);
  }

  public static RefusalException unreadable() {
    return new RefusalException(
        "The note was not reloaded: its file is damaged or cannot be read", Reason.FAILURE);
  }

  public static RefusalException tooManyStarts(int limit) {
    return new RefusalException(
        "Nothing was started: at most "
            + limit
            + " starts can wait in a note ("
            + Settings.JOBS_WAITING_MAX.key()
            + "). Try again later, or cancel waiting paragraphs",
        Reason.TOO_MANY_STARTS);
  }

  public Reason reason() {
    return reason;
  }
}
