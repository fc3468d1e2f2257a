// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.display.Input;
import org.apache.zeppelin.interpreter.ExecutionContext;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.Credentials;

/**
 * The copy of a paragraph on which Zeppelin's own code executes a job. Zeppelin reads text, user
 * and form values only when the job's turn comes, and users can change the shown paragraph until
 * then. That paragraph keeps status and result. Used by one thread at a time.
 */
@TouchesZeppelin("execute the code that was started")
public final class StartedParagraph extends Paragraph {

  private final transient Paragraph shown;
  private final transient Code code;
  private final transient String group;
  private final transient Map<String, Object> configAtStart;
  private final transient NoteView view;

  /**
   * @param group the id of the interpreter group; null to let Zeppelin choose it
   */
  StartedParagraph(Paragraph shown, Code code, AuthenticationInfo user, String group) {
    super(shown);
    this.shown = shown;
    this.code = code;
    this.group = group;
    this.configAtStart = code.config(getConfig());
    setConfig(new HashMap<>(configAtStart));
    this.view = new NoteView(shown.getNote(), code, user == null ? null : user.getUser());
    setNote(view);
    setText(code.text());
    setAuthenticationInfo(user);
    settings.setParams(code.values());
  }

  /** Empty if there is none, which a job reports as its result. */
  static Optional<Interpreter> interpreter(
      Paragraph shown, Code code, AuthenticationInfo user, String group) {
    try {
      return Optional.ofNullable(
          new StartedParagraph(shown, code, user, group).getBindedInterpreter());
    } catch (InterpreterNotFoundException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /** All that {@code jobRun} uses of a note, with the form values of the start. */
  private static final class NoteView extends Note {

    private final transient Note note;
    private final transient Map<String, Object> atStart;
    private transient Map<String, Object> values;

    NoteView(Note note, Code code, String user) {
      this.note = note;
      this.atStart = code.noteValues(CodeAuthors.valuesFor(note, user));
      this.values = new LinkedHashMap<>(atStart);
    }

    @Override
    public String getId() {
      return note.getId();
    }

    @Override
    public String getName() {
      return note.getName();
    }

    @Override
    public Credentials getCredentials() {
      return note.getCredentials();
    }

    @Override
    public Map<String, Object> getNoteParams() {
      return values;
    }

    @Override
    public void setNoteParams(Map<String, Object> set) {
      values = set;
      note.setNoteParams(Code.join(atStart, set, note.getNoteParams()));
    }

    @Override
    @SuppressWarnings("rawtypes") // As in Zeppelin.
    public Map<String, Input> getNoteForms() {
      return note.getNoteForms();
    }

    @Override
    @SuppressWarnings("rawtypes") // As in Zeppelin.
    public void setNoteForms(Map<String, Input> forms) {
      note.setNoteForms(forms);
    }
  }

  /** Only Zeppelin's {@code Paragraph} itself uses the view, through its field. */
  @Override
  public Note getNote() {
    // The constructor of the superclass sets the status, whose hook can ask.
    return shown == null ? null : shown.getNote();
  }

  @Override
  public Interpreter getBindedInterpreter() throws InterpreterNotFoundException {
    ExecutionContext context = getNote().getExecutionContext();
    context.setUser(getUser());
    code.defaultInterpreter().ifPresent(context::setDefaultInterpreterGroup);
    if (group != null) {
      // An isolated run may have begun or ended since the start.
      context.setInIsolatedMode(false);
      context.setInterpreterGroupId(group);
    }
    return getNote().getInterpreterFactory().getInterpreter(getIntpText(), context);
  }

  @Override
  public InterpreterResult getReturn() {
    return shown.getReturn();
  }

  /** Does what Zeppelin does with its present angular variables, for those of the start. */
  public String fillIn(String script, Set<String> forms) {
    String filled = script;
    for (Map.Entry<String, String> variable : code.variables().entrySet()) {
      if (forms.remove(variable.getKey())) {
        filled =
            filled.replaceAll(
                "[$][{]\\s*" + variable.getKey() + "\\s*(?:=[^}]+)?[}]", variable.getValue());
      }
    }
    return filled;
  }

  /** Blocks until the interpreter has answered. */
  InterpreterResult interpret() throws Throwable {
    return jobRun();
  }

  /** Shows the forms that Zeppelin has found in the text, or that the code has created. */
  void showForms() {
    shown.settings.setForms(new LinkedHashMap<>(settings.getForms()));
  }

  /** Gives the shown paragraph what {@code jobRun} has changed in this one. */
  void showEffects(InterpreterResult result) {
    showForms();
    shown.settings.setParams(
        Code.join(code.values(), settings.getParams(), shown.settings.getParams()));
    Map<String, Object> config = Code.join(configAtStart, getConfig(), shown.getConfig());
    config
        .keySet()
        .removeIf(key -> Code.SWITCHES.contains(key) && !shown.getConfig().containsKey(key));
    shown.setConfig(config);
    if (getUserParagraphMap().containsKey(getUser())) {
      Paragraph own = shown.getUserParagraph(getUser());
      own.setResult(result);
      if (!SharedParagraphs.is(shown)) {
        own.settings.setParams(shown.settings.getParams());
      }
    }
  }

  /** The forms of the shared paragraph to which {@link #showEffects} would give other values. */
  Set<String> changedForms() {
    if (shown.getNote().isPersonalizedMode()) {
      return Set.of();
    }
    Map<String, Object> present = shown.settings.getParams();
    return Code.changes(present, Code.join(code.values(), settings.getParams(), present)).keySet();
  }

  /** The values that the code has given to forms of the note. */
  Map<String, Object> changedNoteValues() {
    return Code.changes(view.atStart, view.values);
  }
}
