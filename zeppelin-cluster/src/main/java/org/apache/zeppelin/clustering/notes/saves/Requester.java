// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.Set;
import java.util.function.Supplier;

/** The login that has sent a request about a note. */
public final class Requester {

  private final String noteId;
  private final Change change;
  private final String user;
  private final Supplier<Set<String>> roles;

  public Requester(String noteId, Change change, String user, Supplier<Set<String>> roles) {
    this.noteId = noteId;
    this.change = change;
    this.user = user;
    this.roles = roles;
  }

  /** The note that the request names. For a clone, this is the original. */
  public String noteId() {
    return noteId;
  }

  public Change change() {
    return change;
  }

  public String user() {
    return user;
  }

  /** Can block, because Zeppelin may query a directory server. */
  public Set<String> roles() {
    return roles.get();
  }
}
