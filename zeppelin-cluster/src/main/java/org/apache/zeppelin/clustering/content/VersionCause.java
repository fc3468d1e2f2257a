// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.VersionKind;

/** A change before which the cluster can keep an automatic version of a note. */
public enum VersionCause {
  /** Gets a version only now and then, see {@link PendingChanges}. All others always get one. */
  EDIT("changed the note"),
  DELETE_PARAGRAPH("deleted a paragraph"),
  CLEAR_OUTPUT("cleared all output"),
  REPLACE_TEXT("replaced text"),
  REPLACE_RESULTS("replaced results"),
  SET_REVISION("restored a revision"),
  RELOAD("reloaded the note"),
  IMPORT("imported a file"),
  REMOVE("removed the note");

  private final String deed;

  VersionCause(String deed) {
    this.deed = deed;
  }

  /**
   * Returns a version without its id, time and text.
   *
   * @param user empty if unknown
   */
  public StoredRevision describe(String user) {
    return new StoredRevision()
        // A script can replace results often, and must not displace a deleted paragraph.
        .setKind(this == EDIT || this == REPLACE_RESULTS ? VersionKind.EDIT : VersionKind.LOSS)
        .setUser(user.isEmpty() ? null : user)
        .setMessage("Before " + (user.isEmpty() ? "somebody" : user) + " " + deed);
  }
}
