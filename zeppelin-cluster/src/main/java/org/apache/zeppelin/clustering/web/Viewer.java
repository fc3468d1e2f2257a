// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What the user of a call may see. Immutable. */
final class Viewer {

  private final String name;
  private final boolean admin;
  private final Set<String> readable;

  /**
   * @param readable ids of the notes that the user may read; not used for an administrator
   */
  Viewer(String name, boolean admin, Collection<String> readable) {
    this.name = name;
    this.admin = admin;
    this.readable = Set.copyOf(readable);
  }

  /** True if the user may see everything, including addresses. */
  boolean admin() {
    return admin;
  }

  /** False on a server without logins. */
  boolean isLoggedIn() {
    return !name.equals("anonymous");
  }

  /** Returns whether the user may see the processes of this user. */
  boolean sees(String user) {
    return admin || name.equals(user);
  }

  boolean seesAny(Collection<String> users) {
    return users.stream().anyMatch(this::sees);
  }

  boolean reads(String noteId) {
    return admin || readable.contains(noteId);
  }

  List<String> readable(Collection<String> noteIds) {
    return noteIds.stream().filter(this::reads).collect(Collectors.toList());
  }
}
