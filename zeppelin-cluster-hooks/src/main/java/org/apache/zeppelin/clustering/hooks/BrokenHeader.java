// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.notebook.ParagraphTextParser;

/**
 * The rules for a text that Zeppelin's parser refuses, such as the half-typed {@code %python(a=1}.
 * Zeppelin saves such a text, and then cannot load its note. In a cluster, the paragraph has the
 * text and the typed interpreter, but neither properties nor code, and its jobs fail. Pure.
 */
@TouchesZeppelin("load a note whatever its paragraphs contain")
public final class BrokenHeader {
  /** Not empty, because Zeppelin reports a success for an empty paragraph. */
  public static final String NO_CODE = "\n";

  private static final Pattern NAME = Pattern.compile("%([\\w.-]+)");

  private BrokenHeader() {}

  /** The name after the percent sign. */
  public static String interpreterOf(String text) {
    Matcher name = NAME.matcher(text);
    return name.find() ? name.group(1) : "";
  }

  /**
   * Returns the error for a job with this text; empty if Zeppelin can parse it.
   *
   * @param text null for a paragraph that never had one
   */
  public static Optional<String> objection(String text) {
    try {
      if (text != null) {
        ParagraphTextParser.parse(text);
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(sentence(e.getMessage()));
    } catch (StackOverflowError e) {
      return Optional.of(sentence("The name of the interpreter has too many dots"));
    }
  }

  private static String sentence(String cause) {
    return "The paragraph was not run: its header cannot be read ("
        + cause
        + "). Write it as %name or %name(key=value, other=\"a, b\").";
  }
}
