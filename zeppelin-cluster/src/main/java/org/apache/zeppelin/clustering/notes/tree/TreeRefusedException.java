// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import java.io.IOException;
import org.apache.zeppelin.clustering.metadata.wire.TreeRefusal;

/** The state machine has refused a change of the tree of notes, and nothing was changed. */
public final class TreeRefusedException extends IOException {

  private static final long serialVersionUID = 1;

  private final TreeRefusal reason;
  private final String detail;

  TreeRefusedException(TreeRefusal reason, String detail) {
    super("The list of notes was not changed: " + reason + " " + detail);
    this.reason = reason;
    this.detail = detail;
  }

  public TreeRefusal reason() {
    return reason;
  }

  /** The path or the number that the reason refers to. */
  public String detail() {
    return detail;
  }
}
