// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.Map;
import java.util.Optional;

/** A note in the memory of its owner, as far as saves and receipts depend on it. */
public interface LoadedNote {
  /** What a change of a page can overwrite in a paragraph. Each call returns the present value. */
  interface Editable {
    /** Empty, not null, if there is none; the same holds for the title. */
    String text();

    String title();

    Map<String, Object> formValues();

    Map<String, Object> settings();

    /** In personalised mode the user's copy, or empty if there is none yet; otherwise this. */
    Optional<Editable> forUser(String user);
  }

  String id();

  /** The same object until the note is read again. */
  Object identity();

  /** True if nothing can save this object any more. */
  boolean isRemoved();

  /** Two results are equal only if the note has the same content. */
  Object state();

  Optional<Editable> paragraph(String paragraphId);

  /**
   * The text that {@link #setReceipts} got before the note was saved; any text if there is none.
   */
  String receipts();

  void setReceipts(String text);
}
