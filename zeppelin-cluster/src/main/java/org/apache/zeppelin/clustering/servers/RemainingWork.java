// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/** Notes and interpreter processes that the servers still have, at one moment. Immutable. */
public final class RemainingWork {

  public static final RemainingWork NONE = new RemainingWork(List.of(), List.of());

  private final List<Entry> notes;
  private final List<Entry> processes;

  private RemainingWork(List<Entry> notes, List<Entry> processes) {
    this.notes = notes;
    this.processes = processes;
  }

  /** Uses linearizable reads, because a server is removed when nothing is left on it. Blocks. */
  public static RemainingWork read(Metadata metadata) {
    return new RemainingWork(
        Blocking.await(metadata.list(Keys.NOTE_PREFIX)),
        Blocking.await(metadata.list(Keys.PROCESS_PREFIX)));
  }

  /** Reads the work from a state that is possibly out of date, for people to read. */
  public static RemainingWork of(MetadataView view) {
    return new RemainingWork(view.list(Keys.NOTE_PREFIX), view.list(Keys.PROCESS_PREFIX));
  }

  /** Number of notes that the server owns. */
  public int notes(String server) {
    return (int)
        notes.stream().filter(e -> e.getValue().getNote().getOwner().equals(server)).count();
  }

  /** Number of interpreter processes that the server manages or is starting. */
  public int processes(String server) {
    return (int)
        processes.stream()
            .filter(e -> e.getValue().getProcess().getManager().equals(server))
            .count();
  }
}
