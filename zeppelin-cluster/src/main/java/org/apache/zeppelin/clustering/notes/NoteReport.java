// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.servers.wire.NoteDetails;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;

/** Describes the notes that this server owns, to show them to people. */
public final class NoteReport {

  private static final int MOST = 1_000;

  private final Metadata metadata;
  private final ToIntFunction<String> browsers;
  private final Supplier<Map<String, Integer>> runs;

  /**
   * @param browsers returns how many browsers show a note of this server
   * @param runs returns the number of running paragraphs of each note that has any
   */
  public NoteReport(
      Metadata metadata, ToIntFunction<String> browsers, Supplier<Map<String, Integer>> runs) {
    this.metadata = metadata;
    this.browsers = browsers;
    this.runs = runs;
  }

  /** Adds the notes that are in use, at most 1000. */
  public void addTo(ServerDetails details) {
    Map<String, Integer> running = runs.get();
    Map<String, NoteDetails> notes = new HashMap<>();
    for (Row<NoteEntry> entry : metadata.local().rows(Schema.NOTE_CLAIMS)) {
      if (notes.size() < MOST && entry.value().getOwner().equals(metadata.serverId())) {
        String id = entry.id();
        NoteDetails note = new NoteDetails(browsers.applyAsInt(id), running.getOrDefault(id, 0));
        if (note.getBrowsers() + note.getRuns() > 0) {
          notes.put(id, note);
        }
      }
    }
    details.setNotes(notes);
  }
}
