// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

import java.util.List;

/**
 * What a note and its file had when they last agreed. It stays after the removal of the note, until
 * the file is gone. Immutable.
 */
public final class CopyRecord {
  /** The version of a note that has not been saved since its import. */
  public static final long IMPORTED = 0;

  /** No text has this version, so the writer compares the note with its file. */
  public static final long DOUBTED = -1;

  /** No text has this digest. */
  public static final String NO_TEXT = "-";

  public final String place;

  /** The digests differ if the file comes from another program. */
  public final String file;

  public final String text;

  /** Of the pointer to the text. */
  public final long version;

  /** The highest log index in a write of the note whose result is unknown; 0 if there is none. */
  public final long lateIndex;

  public CopyRecord(String place, String file, String text, long version) {
    this(place, file, text, version, 0);
  }

  private CopyRecord(String place, String file, String text, long version, long lateIndex) {
    this.place = place;
    this.file = file;
    this.text = text;
    this.version = version;
    this.lateIndex = lateIndex;
  }

  public CopyRecord at(long otherVersion) {
    return new CopyRecord(place, file, text, otherVersion, lateIndex);
  }

  public CopyRecord withLateIndex(long index) {
    return new CopyRecord(place, file, text, version, index);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CopyRecord && fields().equals(((CopyRecord) other).fields());
  }

  @Override
  public int hashCode() {
    return fields().hashCode();
  }

  private List<Object> fields() {
    return List.of(place, file, text, version, lateIndex);
  }
}
