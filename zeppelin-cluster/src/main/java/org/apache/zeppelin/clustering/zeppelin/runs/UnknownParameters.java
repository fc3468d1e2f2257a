// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import com.google.common.base.Ascii;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.display.Input;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the parameters of a run that set no form. Zeppelin ignores them without a message.
 *
 * <p>Code creates its forms only when it runs. So at the start of a run, and after a failure, each
 * parameter is accepted whose name is in quotes in a paragraph.
 */
@TouchesZeppelin("name the parameters of a run that no form has")
final class UnknownParameters {
  private static final Logger LOGGER = LoggerFactory.getLogger(UnknownParameters.class);

  // The warning is part of each commit of its run.
  private static final int MOST_NAMES = 20;
  private static final int MOST_CHARS = 60;

  private UnknownParameters() {}

  /**
   * Returns sentences for the user, without the last full stop; empty if each name has a form.
   * Throws nothing, so that no run fails for its warning.
   *
   * @param succeeded true if all paragraphs have run, and have therefore created their forms
   */
  static String warning(Note note, Set<String> given, boolean succeeded) {
    try {
      return given.isEmpty() ? "" : compare(note, new TreeSet<>(given), succeeded);
    } catch (RuntimeException e) {
      // A user can change the paragraphs meanwhile.
      LOGGER.warn("Parameters of a run not checked note={}", note.getId(), e);
      return "";
    }
  }

  private static String compare(Note note, Set<String> unknown, boolean succeeded) {
    Set<String> forms = new TreeSet<>();
    Set<String> ofNote = new TreeSet<>();
    for (Paragraph paragraph : ZeppelinRuns.paragraphs(note)) {
      String text = Objects.toString(paragraph.getText(), "");
      forms.addAll(paragraph.settings.getForms().keySet());
      ofNote.addAll(formsIn(text, true).keySet());
      if (!succeeded) {
        forms.addAll(formsIn(text, false).keySet());
        // As in z.textbox("day"), whose form exists only after the call.
        unknown.removeIf(
            name -> text.contains('"' + name + '"') || text.contains("'" + name + "'"));
      }
    }
    unknown.removeAll(forms);
    if (unknown.isEmpty()) {
      return "";
    }
    ofNote.addAll(note.getNoteForms().keySet());
    ofNote.retainAll(unknown);
    return "No paragraph has a form for the "
        + (unknown.size() == 1 ? "parameter " : "parameters ")
        + list(unknown)
        + (forms.isEmpty() ? ". The paragraphs have no forms" : ". The forms are " + list(forms))
        + (ofNote.isEmpty() ? "" : ". Parameters do not set the forms of the whole note");
  }

  static Map<String, ?> formsIn(String text, boolean ofNote) {
    try {
      return Collections.unmodifiableMap(Input.extractSimpleQueryForm(text, ofNote));
    } catch (RuntimeException e) {
      // Zeppelin's parser refuses some code that only looks like a form.
      return Map.of();
    }
  }

  private static String list(Set<String> names) {
    return names.stream()
            .limit(MOST_NAMES)
            .map(name -> '"' + Ascii.truncate(name, MOST_CHARS, "...") + '"')
            .collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
  }
}
