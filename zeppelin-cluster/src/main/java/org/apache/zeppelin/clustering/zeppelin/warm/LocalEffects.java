// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.util.Objects;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.Homes;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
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
      if (!paragraph.getNote().isRemoved()) {
        cluster.homes().runsIn(interpreter.getInterpreterGroup().getId());
      }
    }
  }

  /** Adds a hint to an error if a file that it misses may be on another machine. */
  public void explain(
      Paragraph paragraph, RemoteInterpreter interpreter, InterpreterResult result) {
    if (result.code() == InterpreterResult.Code.ERROR
        && usesFiles(paragraph, interpreter)
        && !paragraph.isAborted()
        && result.message().stream()
            .filter(part -> part.getType() != InterpreterResult.Type.IMG)
            .anyMatch(part -> Homes.mayLackFile(Objects.toString(part.getData(), "")))) {
      ManagedInterpreterGroup group = interpreter.getInterpreterGroup();
      cluster
          .homes()
          .hint(group.getId(), forecast.neighbours(paragraph.getNote(), user(paragraph), group))
          .ifPresent(hint -> result.add(InterpreterResult.Type.TEXT, hint));
    }
  }

  private static boolean usesFiles(Paragraph paragraph, RemoteInterpreter interpreter) {
    return paragraph != null
        && Forecast.usesFiles(interpreter.getInterpreterGroup().getInterpreterSetting());
  }

  private static String user(Paragraph paragraph) {
    AuthenticationInfo user = paragraph.getAuthenticationInfo();
    return user == null ? "" : Objects.toString(user.getUser(), "");
  }
}
