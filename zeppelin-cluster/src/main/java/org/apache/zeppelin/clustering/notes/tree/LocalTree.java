// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import java.util.Map;
import java.util.Optional;

/** The list of notes in this server's Zeppelin. */
public interface LocalTree {

  /** The present paths by note id. Any thread may read them, and none may change them. */
  Map<String, String> paths();

  /**
   * Changes the list, and not the storage. Calls do not overlap. Never throws.
   *
   * @param changes the path by note id, which can be the present one; empty for a removed note
   */
  void apply(Map<String, Optional<String>> changes);
}
