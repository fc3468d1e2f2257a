// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.display.GUI;
import org.apache.zeppelin.display.Input;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/**
 * Keeps what belongs to one user out of the shared part of a personalised note. All readers get
 * that part: in messages, exports, revisions and clones, and as the start of their own copies.
 */
@TouchesZeppelin(SharedParagraphs.PURPOSE)
public final class SharedParagraphs {

  static final String PURPOSE = "keep a user's values and output out of a shared paragraph";

  /** A class of its own, because {@code verify} reads them without Zeppelin on its class path. */
  static final class Members {
    static final NamedMember VARIABLES =
        NamedMember.field(PURPOSE, "org.apache.zeppelin.notebook.Note", "angularObjects");
    static final NamedMember APPLICATIONS =
        NamedMember.field(PURPOSE, "org.apache.zeppelin.notebook.Paragraph", "apps");

    private Members() {}
  }

  private SharedParagraphs() {}

  /** Has the same JSON as its superclass. */
  private static final class FixedForms extends GUI {
    private static final long serialVersionUID = 1;

    private final transient Note note;

    FixedForms(Note note, GUI present) {
      this.note = note;
      super.setParams(present.getParams());
      super.setForms(present.getForms());
    }

    @Override
    public void setParams(Map<String, Object> values) {
      if (!note.isPersonalizedMode()) {
        super.setParams(values);
      }
    }

    @Override
    @SuppressWarnings("rawtypes") // As in Zeppelin.
    public void setForms(Map<String, Input> forms) {
      if (!note.isPersonalizedMode()) {
        super.setForms(forms);
      }
    }
  }

  /**
   * Lets a paragraph that was found in a personalised note ignore new form values. Zeppelin gives
   * it those of each user, just before the user's copy.
   */
  @SuppressWarnings("ReferenceEquality") // The note for one user equals the shared one.
  public static void fixForms(Note note, Paragraph found) {
    if (found.getNote() == note && !(found.settings instanceof FixedForms)) {
      found.settings = new FixedForms(note, found.settings);
    }
  }

  /** True for the shared paragraph of a personalised note; false for a user's copy. */
  @SuppressWarnings("ReferenceEquality") // A user's copy is equal to the shared paragraph.
  public static boolean is(Paragraph paragraph) {
    Note note = paragraph.getNote();
    return note.isPersonalizedMode() && note.getParagraph(paragraph.getId()) == paragraph;
  }

  /** What has the values and the result of a job that the user runs in this paragraph. */
  public static Paragraph forUser(Paragraph paragraph, String user) {
    return is(paragraph)
        ? paragraph.getUserParagraphMap().getOrDefault(user, paragraph)
        : paragraph;
  }

  /**
   * Returns the note, or for a personalised one a copy without the stored state of processes:
   * angular variables and the output of applications. Pages get these in other messages.
   */
  public static Note forReaders(Note note) {
    if (!note.isPersonalizedMode()) {
      return note;
    }
    Note copy = ShallowCopies.of(note, SharedParagraphs::withoutApplications);
    Members.VARIABLES.write(copy, new HashMap<>());
    return copy;
  }

  /** Like {@link #forReaders(Note)}, for the JSON that Zeppelin has made from the note. */
  public static String forReaders(Note note, String json) {
    return Optional.of(note)
        .filter(Note::isPersonalizedMode)
        .flatMap(NoteBytes::gson)
        .map(gson -> gson.toJson(forReaders(note)))
        .orElse(json);
  }

  /** True if the paragraph has the state of an application that shows its result. */
  public static boolean hasApplications(Paragraph paragraph) {
    Iterable<?> states = (Iterable<?>) Members.APPLICATIONS.read(paragraph);
    return states != null && states.iterator().hasNext();
  }

  private static Paragraph withoutApplications(Paragraph paragraph) {
    if (!hasApplications(paragraph)) {
      return paragraph;
    }
    Paragraph copy = ShallowCopies.of(paragraph);
    // After 0.12.1, the field only keeps the JSON of earlier releases, and may be null.
    Members.APPLICATIONS.write(
        copy, Members.APPLICATIONS.read(copy) instanceof List ? new ArrayList<>() : null);
    return copy;
  }
}
