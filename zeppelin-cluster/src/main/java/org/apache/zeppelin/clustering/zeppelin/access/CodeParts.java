// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.display.Input;
import org.apache.zeppelin.display.ui.OptionInput;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/** All that decides which code a note runs, at one moment. Shares the texts with it. Immutable. */
@TouchesZeppelin(CodeAuthors.PURPOSE)
final class CodeParts {

  /** Stands for a paragraph in the parts of the whole note. Notes store this and the next five. */
  static final String NOTE = "";

  static final String TEXT = "text";
  static final String SWITCH = "switch";
  static final String ORDER = "order";
  static final String INTERPRETER = "interpreter";

  /** Precedes the name of a form. */
  static final String VALUE = "value ";

  /** Zeppelin gives a new paragraph the interpreter of its neighbour. */
  private static final Pattern NO_CODE = Pattern.compile("\\s*+(%[\\w.]*+)?\\s*+");

  /** By paragraph, in the order of the note, and by part. */
  private final Map<String, Map<String, Object>> parts = new LinkedHashMap<>();

  private CodeParts() {}

  static CodeParts of(Note note) {
    CodeParts read = new CodeParts();
    try {
      read.add(NOTE, note.getNoteParams()).put(INTERPRETER, note.getDefaultInterpreterGroup());
      for (int i = 0; i < note.getParagraphCount(); i++) {
        Paragraph paragraph = note.getParagraph(i);
        String text = paragraph.getText();
        Map<String, Object> own = read.add(paragraph.getId(), paragraph.settings.getParams());
        own.put(TEXT, text == null || NO_CODE.matcher(text).matches() ? null : text);
        Map<String, Object> config = paragraph.getConfig();
        own.put(SWITCH, config != null && Objects.equals(false, config.get("enabled")) ? "" : null);
      }
      return read;
    } catch (ConcurrentModificationException | IndexOutOfBoundsException e) {
      // Another thread has changed a map, or removed a paragraph.
      return of(note);
    }
  }

  private Map<String, Object> add(String paragraphId, Map<String, Object> values) {
    Map<String, Object> own = new HashMap<>();
    if (values != null) {
      values.forEach((name, value) -> own.put(VALUE + name, value));
    }
    parts.put(paragraphId, own);
    return own;
  }

  /** Includes {@link #NOTE}. */
  Set<String> paragraphIds() {
    return parts.keySet();
  }

  /** Passes paragraph and part of each change. A removed value leaves the form its default. */
  void changesSince(CodeParts before, BiConsumer<String, String> changed) {
    parts.forEach(
        (paragraphId, own) -> {
          Map<String, Object> previous = before.parts.getOrDefault(paragraphId, Map.of());
          own.forEach(
              (part, value) -> {
                if (!Objects.equals(value, previous.get(part))) {
                  changed.accept(paragraphId, part);
                }
              });
        });
    List<String> hadCode = new ArrayList<>(before.parts.keySet());
    hadCode.removeIf(paragraphId -> before.parts.get(paragraphId).get(TEXT) == null);
    List<String> left = new ArrayList<>(parts.keySet());
    left.retainAll(new HashSet<>(hadCode));
    if (!left.equals(hadCode)) {
      changed.accept(NOTE, ORDER);
    }
  }

  /** The parts of the values that Zeppelin would insert into the text, unless it offers them. */
  static List<String> insertedValues(String text, Map<String, Object> values, boolean ofNote) {
    List<String> inserted = new ArrayList<>();
    for (String name : values.keySet()) {
      if (text != null && text.contains(name) && !offers(text, ofNote, name, values.get(name))) {
        inserted.add(VALUE + name);
      }
    }
    return inserted;
  }

  /** True if the text has no such form, or has the value as its default or among its options. */
  private static boolean offers(String text, boolean ofNote, String name, Object value) {
    Input<?> form;
    try {
      form = Input.extractSimpleQueryForm(text, ofNote).get(name);
    } catch (RuntimeException e) {
      // The text need not be one for forms, as in a shell script.
      return false;
    }
    if (form == null) {
      return true;
    }
    Set<Object> offered = new HashSet<>();
    offered.add(Objects.requireNonNullElse(form.getDefaultValue(), ""));
    if (form instanceof OptionInput && ((OptionInput<?>) form).getOptions() != null) {
      for (OptionInput.ParamOption option : ((OptionInput<?>) form).getOptions()) {
        offered.add(option.getValue());
      }
    }
    return offered.containsAll(
        value instanceof Collection ? (Collection<?>) value : Collections.singleton(value));
  }
}
