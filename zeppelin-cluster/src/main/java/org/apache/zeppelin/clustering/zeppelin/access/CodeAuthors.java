// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import static org.apache.zeppelin.clustering.zeppelin.access.CodeParts.NOTE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.Unconfirmed;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Keeps the {@link Unconfirmed} changes of a note in its map {@code info}, so that one write has a
 * change with its mark. A user is <i>named</i> if {@link NoteRights#isNamed} says so.
 *
 * <p>Zeppelin changes notes in many places. So this class does not follow the changes, but compares
 * a note while {@linkplain #edits edits} are open: at their start and end, before a save, and
 * before it answers. A difference is charged to each unnamed user with an open edit. Thread-safe.
 *
 * <p>So two requests at the same moment can cause a needless mark, but no missing one.
 */
@TouchesZeppelin(CodeAuthors.PURPOSE)
public final class CodeAuthors {

  static final String PURPOSE = "run no code as a user who has not confirmed it";

  private static final String KEY = "clusterUnconfirmed";

  /** By note id. Its monitor also guards the marks in all notes. */
  private static final Map<String, Watch> WATCHES = new HashMap<>();

  private static final class Edit {
    private final String user;
    private final boolean named;
    private final boolean replaces;

    Edit(String user, boolean named, boolean replaces) {
      this.user = user;
      this.named = named;
      this.replaces = replaces;
    }
  }

  /** The open edits of a note. */
  private static final class Watch {
    private final List<Edit> edits = new ArrayList<>();

    /** The state at the last comparison. A restored revision is a second object. */
    private final IdentityHashMap<Note, CodeParts> seen = new IdentityHashMap<>();

    private Note latest;

    void follow(Note note) {
      if (!seen.containsKey(note)) {
        boolean unnamed = edits.stream().anyMatch(edit -> !edit.named);
        seen.put(note, unnamed ? seen.get(latest) : CodeParts.of(note));
        if (unnamed) {
          update(note, marks -> marks.addAll(read(latest)));
        }
        latest = note;
      }
      compare();
    }

    void compare() {
      seen.replaceAll(
          (note, before) -> {
            CodeParts present = CodeParts.of(note);
            update(
                note,
                marks -> {
                  present.changesSince(before, (paragraph, part) -> charge(marks, paragraph, part));
                  if (before.paragraphIds().stream()
                      .anyMatch(
                          id ->
                              !present.paragraphIds().contains(id)
                                  && marks.has(id, CodeParts.TEXT))) {
                    // Its code may have been erased first, and that mark goes with the paragraph.
                    charge(marks, NOTE, CodeParts.ORDER);
                  }
                  marks.retainParagraphs(present.paragraphIds());
                });
            return present;
          });
    }

    private void charge(Unconfirmed marks, String paragraphId, String part) {
      for (Edit edit : edits) {
        if (edit.replaces && edits.size() == 1 && !part.equals(CodeParts.ORDER)) {
          marks.confirm(
              (id, name) -> id.equals(paragraphId) && name.equals(part), edit.user, edit.named);
        }
        if (!edit.named) {
          marks.change(paragraphId, part, edit.user);
        }
      }
    }
  }

  private CodeAuthors() {}

  /**
   * Call this before a user changes the note.
   *
   * @param replaces true if the user sends each changed part as a whole, and thus confirms it
   * @return must be run once, when the user can change nothing more
   */
  public static Runnable edits(Note note, String user, boolean named, boolean replaces) {
    Edit edit = new Edit(user, named, replaces);
    synchronized (WATCHES) {
      if (named && !(replaces && note.getInfo().containsKey(KEY))) {
        return () -> {};
      }
      Watch watch = WATCHES.computeIfAbsent(note.getId(), any -> new Watch());
      watch.follow(note);
      watch.edits.add(edit);
      return () -> {
        synchronized (WATCHES) {
          watch.compare();
          watch.edits.remove(edit);
          if (watch.edits.isEmpty()) {
            WATCHES.remove(note.getId());
          }
        }
      };
    }
  }

  /** Call this before an object is saved as the note, also one that replaces it. */
  public static void saves(Note note) {
    synchronized (WATCHES) {
      Optional.ofNullable(WATCHES.get(note.getId())).ifPresent(watch -> watch.follow(note));
    }
  }

  /** Marks what open edits have changed so far. Call this before the note is converted to JSON. */
  public static void compare(Note note) {
    synchronized (WATCHES) {
      Optional.ofNullable(WATCHES.get(note.getId())).ifPresent(Watch::compare);
    }
  }

  /**
   * Returns the marks after a {@link #compare}; null if there are none. If the result differs
   * before and after a conversion to JSON, that text can have a change without its mark.
   */
  public static Object marks(Note note) {
    synchronized (WATCHES) {
      compare(note);
      return note.getInfo().get(KEY);
    }
  }

  /** Marks the values that the job of an unnamed user has given to forms of the note. */
  public static void setValues(Note note, Set<String> forms, String user) {
    setValues(note, NOTE, forms, user);
  }

  /** Marks the values that the job of an unnamed user gives to forms of its paragraph. */
  public static void setValues(Note note, String paragraphId, Set<String> forms, String user) {
    update(
        note,
        marks -> forms.forEach(form -> marks.change(paragraphId, CodeParts.VALUE + form, user)));
  }

  /** Confirms all code of the note. The caller must save it. */
  public static void confirm(Note note, String user, BooleanSupplier named) {
    confirm(note, (paragraphId, part) -> true, user, named);
  }

  /** Confirms which paragraphs the note has, and their order. The caller must save it. */
  public static void confirmOrder(Note note, String user, BooleanSupplier named) {
    confirm(note, (paragraphId, part) -> part.equals(CodeParts.ORDER), user, named);
  }

  /** Confirms what a user starts, unless the paragraph has another text. The caller must save. */
  public static void confirm(Paragraph paragraph, Code code, String user, BooleanSupplier named) {
    Note note = paragraph.getNote();
    if (!present(note).isEmpty() && Objects.equals(code.text(), paragraph.getText())) {
      List<String> ofNote = partsOfNote(code);
      confirm(
          note,
          (id, part) -> id.equals(paragraph.getId()) || (id.equals(NOTE) && ofNote.contains(part)),
          user,
          named);
    }
  }

  private static void confirm(
      Note note, BiPredicate<String, String> parts, String user, BooleanSupplier named) {
    if (!present(note).isEmpty()) {
      // The lookup of roles can block.
      boolean forAll = named.getAsBoolean();
      update(note, marks -> marks.confirm(parts, user, forAll));
    }
  }

  /** Returns whether the note has changed. */
  public static boolean rename(Note note, String from, String to) {
    Object before = note.getInfo().get(KEY);
    update(note, marks -> marks.rename(from, to));
    return !Objects.equals(before, note.getInfo().get(KEY));
  }

  /**
   * Returns why code must not run as a user who has not started it. Call this after the code was
   * taken from the note.
   *
   * @param wholeNote true if the order of the paragraphs matters too
   */
  public static Optional<String> refusal(
      Paragraph paragraph, Code code, String user, boolean wholeNote, Predicate<String> named) {
    return unconfirmed(paragraph, code, user, wholeNote, named)
        .map(
            change ->
                "The code was not run, because "
                    + change
                    + ". Check the note. Then "
                    + Words.printable(user)
                    + " must confirm the change with \"Run all\" in its page, or by setting its"
                    + " schedule again. An owner or a named writer can also do that");
  }

  /** Returns the cause of a {@link #refusal} as a clause, such as "eve has changed paragraph 2". */
  public static Optional<String> unconfirmed(
      Paragraph paragraph, Code code, String user, boolean wholeNote, Predicate<String> named) {
    Note note = paragraph.getNote();
    Unconfirmed marks = present(note);
    if (marks.isEmpty() || new AuthenticationInfo(user).isAnonymous()) {
      return Optional.empty();
    }
    List<String> own = new ArrayList<>(List.of(CodeParts.SWITCH));
    List<String> ofNote = new ArrayList<>(wholeNote ? List.of(CodeParts.ORDER) : List.of());
    if (!code.isDisabled(Map.of())) {
      own.add(CodeParts.TEXT);
      own.addAll(CodeParts.insertedValues(code.text(), code.values(), false));
      ofNote.addAll(partsOfNote(code));
    }
    // The marks of a paragraph go with it.
    if (!wholeNote && note.getParagraph(paragraph.getId()) == null) {
      ofNote.add(CodeParts.ORDER);
    }
    return change(marks, paragraph.getId(), own, user, named, part -> describe(paragraph, part))
        .or(() -> change(marks, NOTE, ofNote, user, named, CodeAuthors::describe))
        .map(Words::printable);
  }

  private static Optional<String> change(
      Unconfirmed marks,
      String id,
      List<String> parts,
      String user,
      Predicate<String> named,
      UnaryOperator<String> words) {
    for (String part : parts) {
      Optional<String> author = marks.stranger(id, part, user, named);
      if (author.isPresent()) {
        return Optional.of(author.get() + " has changed " + words.apply(part));
      }
    }
    return Optional.empty();
  }

  private static String describe(Paragraph paragraph, String part) {
    return (part.startsWith(CodeParts.VALUE) ? "a form of " : "") + ParagraphName.of(paragraph);
  }

  private static String describe(String part) {
    if (part.equals(CodeParts.ORDER)) {
      return "the note by moving or removing a paragraph";
    }
    return part.equals(CodeParts.INTERPRETER) ? "the default interpreter" : "a form of the note";
  }

  private static List<String> partsOfNote(Code code) {
    List<String> parts = CodeParts.insertedValues(code.text(), code.noteValues(Map.of()), true);
    parts.add(CodeParts.INTERPRETER);
    return parts;
  }

  /** The present values of the note's forms, without those of other unnamed users. */
  public static Map<String, Object> valuesFor(Note note, String user) {
    Map<String, Object> values =
        new LinkedHashMap<>(Objects.requireNonNullElse(note.getNoteParams(), Map.of()));
    Unconfirmed marks = present(note);
    values
        .keySet()
        .removeIf(
            form ->
                marks
                    .stranger(NOTE, CodeParts.VALUE + form, String.valueOf(user), any -> false)
                    .isPresent());
    return values;
  }

  private static Unconfirmed present(Note note) {
    synchronized (WATCHES) {
      compare(note);
      return read(note);
    }
  }

  private static Unconfirmed read(Note note) {
    return Unconfirmed.parse(note.getInfo().get(KEY));
  }

  private static void update(Note note, Consumer<Unconfirmed> change) {
    synchronized (WATCHES) {
      Unconfirmed marks = read(note);
      change.accept(marks);
      String text = marks.text().orElse(null);
      if (!Objects.equals(text, note.getInfo().get(KEY))) {
        note.getInfo().compute(KEY, (key, previous) -> text);
      }
    }
  }
}
