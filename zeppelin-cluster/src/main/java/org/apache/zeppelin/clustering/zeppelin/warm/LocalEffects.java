// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.HomeHints;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.Scopes;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SettingScopes;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Accounts for what a paragraph can leave on its machine, such as files and packages. Thread-safe;
 * does not block. Each method accepts null for a call of an interpreter without a paragraph.
 */
@TouchesZeppelin("know where and when paragraphs may have changed files")
public final class LocalEffects {

  private final InterpreterCluster cluster;
  private final Forecast forecast;

  public LocalEffects(InterpreterCluster cluster, Forecast forecast) {
    this.cluster = cluster;
    this.forecast = forecast;
  }

  /** Call before the paragraph is sent, and again before its end is shown. */
  public void record(Paragraph paragraph, RemoteInterpreter interpreter) {
    if (usesFiles(paragraph, interpreter)) {
      String code = Objects.toString(paragraph.getText(), "");
      cluster.surroundings().mayChange(user(paragraph), paragraph.getNote().getId(), code);
    }
  }

  /**
   * Returns the hint for an error whose file may be on another machine. For other results, returns
   * once that the process is away from its home.
   */
  public Optional<String> explain(
      Paragraph paragraph, RemoteInterpreter interpreter, InterpreterResult result) {
    if (!usesFiles(paragraph, interpreter) || paragraph.isAborted()) {
      return Optional.empty();
    }
    String group = interpreter.getInterpreterGroup().getId();
    Scopes scopes = scopes(paragraph, interpreter);
    Optional<String> notice = cluster.hints().takeNotice(group, scopes);
    return mayLackFile(result) ? cluster.hints().hint(group, scopes) : notice;
  }

  /** See {@link HomeHints#warning}. */
  public Optional<String> warning(Paragraph paragraph, RemoteInterpreter interpreter) {
    return usesFiles(paragraph, interpreter)
        ? cluster
            .hints()
            .warning(interpreter.getInterpreterGroup().getId(), scopes(paragraph, interpreter))
        : Optional.empty();
  }

  private Scopes scopes(Paragraph paragraph, RemoteInterpreter interpreter) {
    ManagedInterpreterGroup group = interpreter.getInterpreterGroup();
    Note note = paragraph.getNote();
    String user = user(paragraph);
    return SettingScopes.of(
        group.getInterpreterSetting(),
        group.getId(),
        user,
        note.getId(),
        forecast.neighbours(note, user, group));
  }

  private static boolean mayLackFile(InterpreterResult result) {
    return result.code() == InterpreterResult.Code.ERROR
        && result.message().stream()
            .filter(part -> part.getType() != InterpreterResult.Type.IMG)
            .anyMatch(part -> HomeHints.mayLackFile(Objects.toString(part.getData(), "")));
  }

  private static boolean usesFiles(Paragraph paragraph, RemoteInterpreter interpreter) {
    return paragraph != null
        && SettingScopes.usesFiles(interpreter.getInterpreterGroup().getInterpreterSetting());
  }

  private static String user(Paragraph paragraph) {
    AuthenticationInfo user = paragraph.getAuthenticationInfo();
    return user == null ? "" : Objects.toString(user.getUser(), "");
  }
}
