// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.Optional;

/** A browser's message about a note, with the name of the logged-in user. Immutable. */
public final class BrowserCall {

  private final String noteId;
  private final boolean aboutViewed;
  private final boolean opensNote;
  private final String user;
  private final String text;

  /**
   * @param noteId null if the message is about the note that the browser shows, and the browser
   *     shows no note on this server
   * @param aboutViewed true if the message does not name the note, but means the one that the
   *     browser shows
   * @param opensNote true if the browser shows the note afterwards
   */
  public BrowserCall(
      String noteId, boolean aboutViewed, boolean opensNote, String user, String text) {
    this.noteId = noteId;
    this.aboutViewed = aboutViewed;
    this.opensNote = opensNote;
    this.user = user;
    this.text = text;
  }

  public Optional<String> noteId() {
    return Optional.ofNullable(noteId);
  }

  public boolean aboutViewed() {
    return aboutViewed;
  }

  public boolean opensNote() {
    return opensNote;
  }

  public String user() {
    return user;
  }

  public String text() {
    return text;
  }
}
