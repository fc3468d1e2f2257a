// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;

/**
 * What a note and its file had when they last agreed. It stays after the removal of the note, until
 * the file is gone. Immutable.
 */
public final class CopyRecord {

  /** The version of a note that has not been saved since its import. */
  private static final long IMPORTED = 0;

  /** No text has this version, so the writer compares the note with its file. */
  static final long DOUBTED = -1;

  /** No text has this digest. */
  static final String NO_TEXT = "-";

  final String place;

  /** The digests differ if the file comes from another program. */
  final String file;

  final String text;

  /** Of the pointer to the text. */
  final long version;

  CopyRecord(String place, String file, String text, long version) {
    this.place = place;
    this.file = file;
    this.text = text;
    this.version = version;
  }

  /**
   * Returns the command to commit before a note is imported from the storage.
   *
   * @param text that the cluster stores for the file
   */
  public static Command imported(String noteId, String place, String file, byte[] text)
      throws IOException {
    CopyRecord record = new CopyRecord(place, Stamp.digest(file), Stamp.digest(text), IMPORTED);
    return Command.put(new PutCommand(key(noteId), record.value()));
  }

  /** A void record agrees with no text, so the note is compared, and no file replaces it. */
  static Optional<CopyRecord> of(MetadataView view, String noteId) {
    return view.read(key(noteId), CopyRecord::of)
        .map(
            last ->
                isVoid(view, noteId)
                    ? new CopyRecord(last.place, last.file, NO_TEXT, DOUBTED)
                    : last);
  }

  /** Whether the note has a record from before the copy moved to its present location. */
  static boolean isVoid(MetadataView view, String noteId) {
    long version = view.version(key(noteId));
    return version != 0 && version <= CopyWriter.state(view).movedIndex;
  }

  static CopyRecord of(Entry entry) {
    LockEntry texts = entry.getValue().getLock();
    String[] words = texts.getOwnerSession().split(" ", -1);
    return new CopyRecord(texts.getOwner(), words[0], words[1], Long.parseLong(words[2]));
  }

  static String key(String noteId) {
    return Keys.COPIED_PREFIX + noteId;
  }

  EntryValue value() {
    return EntryValue.lock(new LockEntry(place, file + " " + text + " " + version));
  }

  CopyRecord at(long otherVersion) {
    return new CopyRecord(place, file, text, otherVersion);
  }

  /** Whether the note has not been saved since. */
  boolean isOf(Entry content) {
    return content.getVersion() == (version == IMPORTED ? content.getEpoch() : version);
  }
}
