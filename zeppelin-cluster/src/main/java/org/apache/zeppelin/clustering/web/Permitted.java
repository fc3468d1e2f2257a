// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Right;

/** Selects the notes to which a user has a right. */
@FunctionalInterface
public interface Permitted {

  /**
   * Also brings this server's copy of the metadata up to date.
   *
   * @param names the user's name and roles
   * @throws IOException if this server cannot read the permissions
   */
  Collection<String> allowed(Right right, Collection<String> noteIds, Set<String> names)
      throws IOException;
}
