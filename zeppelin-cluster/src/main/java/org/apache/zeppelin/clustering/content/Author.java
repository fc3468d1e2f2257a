// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.Objects;

/** Who changes a note, and how. That decides whether a small loss gets a version. Immutable. */
public final class Author {
  /** A person works in a page, and a script uses the REST API. */
  public enum Means {
    /** Single keys, which all pages of the note get at once. */
    KEYS,
    PAGE,
    /** The start of a run, which also saves the texts of the page. */
    RUN_BY_PAGE,
    SCRIPT,
    RUN_BY_SCRIPT
  }

  private final String user;
  private final Means means;

  /**
   * @param user empty if unknown
   */
  public Author(String user, Means means) {
    this.user = user;
    this.means = means;
  }

  public String user() {
    return user;
  }

  Means means() {
    return means;
  }

  boolean isPerson() {
    return means != Means.SCRIPT && means != Means.RUN_BY_SCRIPT;
  }

  /** True if the change can replace the whole text of a paragraph. */
  boolean sendsTexts() {
    return means != Means.KEYS && means != Means.RUN_BY_SCRIPT;
  }

  /** True if this author must not replace a text of the other one without a version. */
  boolean endangers(Author other) {
    return sendsTexts()
        && other.means != Means.RUN_BY_SCRIPT
        && (!user.equals(other.user) || (other.isPerson() && !isPerson()));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Author
        && user.equals(((Author) other).user)
        && means == ((Author) other).means;
  }

  @Override
  public int hashCode() {
    return Objects.hash(user, means);
  }
}
