// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;

/** Creates and reads the {@link CopyRecord} of each note. Pure functions. */
public final class CopyRecords {
  private CopyRecords() {}

  /**
   * Returns the command to commit before a note is imported from the storage.
   *
   * @param text that the cluster stores for the file
   */
  public static Command imported(String noteId, String place, String file, byte[] text)
      throws IOException {
    return Schema.COPIED.put(
        noteId, new CopyRecord(place, Stamp.digest(file), Stamp.digest(text), CopyRecord.IMPORTED));
  }

  /** A void record agrees with no text, so the note is compared, and no file replaces it. */
  static Optional<CopyRecord> of(MetadataView view, String noteId) {
    return view.value(Schema.COPIED, noteId)
        .map(
            last ->
                isVoid(view, noteId)
                    ? new CopyRecord(last.place, last.file, CopyRecord.NO_TEXT, CopyRecord.DOUBTED)
                    : last);
  }

  /** See {@link CopyRecord#lateIndex}. The index outlasts the record of a removed note. */
  static long lateIndex(MetadataView view, String noteId) {
    return Math.max(
        view.value(Schema.COPIED, noteId).map(last -> last.lateIndex).orElse(0L),
        view.value(Schema.COPY_REMOVED, noteId).orElse(0L));
  }

  /** Whether the note has a record from before the last move or take-over of the copy. */
  static boolean isVoid(MetadataView view, String noteId) {
    long version = view.version(Schema.COPIED, noteId);
    return version != 0 && version <= CopyWriter.state(view).movedIndex;
  }

  /** Whether the note has not been saved since the record. */
  static boolean isOf(CopyRecord record, Row<ContentEntry> content) {
    return content.version()
        == (record.version == CopyRecord.IMPORTED ? content.epoch() : record.version);
  }
}
