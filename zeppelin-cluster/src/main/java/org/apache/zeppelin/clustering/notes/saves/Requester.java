// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.Author.Means;
import org.apache.zeppelin.clustering.content.VersionCause;

/** The login that has sent a request about a note. */
public final class Requester {

  private final String noteId;
  private final Change change;
  private final String user;
  private final Supplier<Set<String>> roles;

  private final Optional<VersionCause> cause;
  private final boolean fromPage;
  private final boolean replacesText;

  /** For a REST call that calls for no automatic version. */
  public Requester(String noteId, Change change, String user, Supplier<Set<String>> roles) {
    this(noteId, change, user, roles, Optional.empty(), false);
  }

  public Requester(
      String noteId,
      Change change,
      String user,
      Supplier<Set<String>> roles,
      Optional<VersionCause> cause,
      boolean fromPage) {
    this(noteId, change, user, roles, cause, fromPage, false);
  }

  /**
   * @param replacesText true for {@link Change#TYPING} that is more than a key, such as a paste
   *     over a selection
   */
  public Requester(
      String noteId,
      Change change,
      String user,
      Supplier<Set<String>> roles,
      Optional<VersionCause> cause,
      boolean fromPage,
      boolean replacesText) {
    this.replacesText = replacesText;
    this.cause = cause;
    this.fromPage = fromPage;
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

  /** Why the note may need an automatic version before the request. */
  public Optional<VersionCause> cause() {
    return cause;
  }

  /** False for a REST call. */
  public boolean isFromPage() {
    return fromPage;
  }

  public String user() {
    return user;
  }

  Author author() {
    if (change == Change.RUN || change == Change.RESULTS) {
      return new Author(user, fromPage ? Means.RUN_BY_PAGE : Means.RUN_BY_SCRIPT);
    }
    boolean isKey = change == Change.TYPING && !replacesText;
    return new Author(user, isKey ? Means.KEYS : fromPage ? Means.PAGE : Means.SCRIPT);
  }

  /** The user's name and {@link #roles}. */
  public Set<String> names() {
    Set<String> names = new HashSet<>(roles());
    names.add(user);
    return names;
  }

  /** Can block, because Zeppelin may query a directory server. */
  public Set<String> roles() {
    return roles.get();
  }
}
