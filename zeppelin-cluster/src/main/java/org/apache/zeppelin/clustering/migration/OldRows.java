// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.migration;

import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;

/** Rows of present tables that only old releases have written. Pure functions. */
public final class OldRows {

  /**
   * The id under which release 0.4.0 could import the owner's mark of a copy as a note. A copy of
   * this note would replace the mark.
   */
  public static final String IMPORTED_MARK = "CLUSTEROWNER";

  private OldRows() {}

  /**
   * The name under which release 0.1.0 has recorded the home of a note. The scheduled runs of the
   * note have their files there.
   */
  public static String homeOfNote(String noteId) {
    return noteId;
  }

  /**
   * For a locked note: whether release 0.4.0 has locked it because its file came back after its
   * removal. The permissions that a server had before the cluster must not unlock it.
   */
  public static boolean isLockedAfterReturn(MetadataView view, String noteId) {
    return view.has(Schema.COPY_REMOVED, noteId);
  }
}
