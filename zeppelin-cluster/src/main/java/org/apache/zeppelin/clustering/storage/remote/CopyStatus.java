// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.time.Duration;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;

/** What a server reports about the copy in the remote storage. Immutable. */
public final class CopyStatus {

  /** The longest list in a report. */
  public static final int NAMED = 5;

  /** For how long this server has seen a change that the copy lacks; zero if it lacks none. */
  public final Duration lag;

  /** The number of notes with such changes. */
  public final int waiting;

  /** Id of the server that has reported last; empty before the first report. */
  public final String server;

  /** What cannot be written, each with its cause and without a period. */
  public final List<String> problems;

  /** The first places of files that only other programs have changed, and their number. */
  public final List<String> outside;

  public final int outsideCount;

  /** The paths of the notes that have the other text of a conflict. */
  public final List<String> kept;

  /** Ids of the servers that do not write, because their settings name another location. */
  public final List<String> elsewhere;

  CopyStatus(Duration lag, int waiting, CopyWriterState writer, List<String> kept) {
    this.lag = lag;
    this.waiting = waiting;
    this.server = writer.server;
    this.problems = List.copyOf(writer.problems);
    this.outside = List.copyOf(writer.outside);
    this.outsideCount = writer.outsideCount;
    this.kept = kept;
    this.elsewhere = writer.location.isEmpty() ? List.of() : List.copyOf(writer.elsewhere.keySet());
  }
}
