// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.util.Objects;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/** Names a paragraph in messages. Zeppelin's pages do not show its id. */
@TouchesZeppelin("name a paragraph as its page shows it")
public final class ParagraphName {

  /** The record of a run cuts a long error, and must keep the remedy. */
  private static final int TITLE_CHARS = 30;

  private ParagraphName() {}

  /** Returns for example {@code paragraph 2 ("Sales")}. */
  public static String of(Paragraph paragraph) {
    Note note = paragraph.getNote();
    try {
      for (int i = 0; i < note.getParagraphCount(); i++) {
        if (note.getParagraph(i).getId().equals(paragraph.getId())) {
          return "paragraph " + (i + 1) + title(paragraph);
        }
      }
      return "a removed paragraph" + title(paragraph);
    } catch (IndexOutOfBoundsException e) {
      // Another thread has removed a paragraph.
      return of(paragraph);
    }
  }

  private static String title(Paragraph paragraph) {
    String title = Objects.toString(paragraph.getTitle(), "").strip();
    if (title.codePointCount(0, title.length()) > TITLE_CHARS) {
      title = title.substring(0, title.offsetByCodePoints(0, TITLE_CHARS)) + "...";
    }
    return title.isEmpty() ? "" : " (\"" + title + "\")";
  }
}
