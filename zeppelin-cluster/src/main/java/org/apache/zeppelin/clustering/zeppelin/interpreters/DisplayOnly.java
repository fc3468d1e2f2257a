// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Set;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.Interpreter;

/**
 * Recognizes interpreters that execute no code and connect to nothing. They need no credentials,
 * and the next owner of a note may run their paragraphs again. Any thread may call.
 */
@TouchesZeppelin("recognize paragraphs without code")
public final class DisplayOnly {
  private static final Set<String> CLASSES =
      Set.of(
          "org.apache.zeppelin.markdown.Markdown",
          "org.apache.zeppelin.angular.AngularInterpreter");

  private DisplayOnly() {}

  /** False for null. */
  public static boolean is(Interpreter interpreter) {
    return interpreter != null && CLASSES.contains(interpreter.getClassName());
  }
}
