// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A kind of value with its unit and range: how it is read, and which forms it accepts. */
final class Type<T> {

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\s]+");
  private static final Pattern QUOTED = Pattern.compile("^([\"'])(.*)\\1$");

  /** Completes the sentence "use ...". */
  final String forms;

  private final BiFunction<String, Path, T> parser;
  private final Function<String, Optional<String>> doubt;

  /** Thrown by a parser that can say more than the accepted forms. */
  static final class Refusal extends IllegalArgumentException {
    final String remedy;

    Refusal(String problem, String remedy) {
      super(problem);
      this.remedy = remedy;
    }
  }

  /**
   * @param parser gets the text and the base of relative paths; throws {@link
   *     IllegalArgumentException} or {@link ArithmeticException} for an invalid text
   * @param doubt says why the parser misreads a text that it accepts; empty if it does not
   */
  Type(String forms, BiFunction<String, Path, T> parser, Function<String, Optional<String>> doubt) {
    this.forms = forms;
    this.parser = parser;
    this.doubt = doubt;
  }

  /** A type that misreads nothing. Its parser gets the text without spaces and quotes around it. */
  static <T> Type<T> exact(String forms, Function<String, T> parser) {
    return new Type<>(forms, (text, base) -> parser.apply(bare(text)), text -> Optional.empty());
  }

  private static String bare(String text) {
    String visible = INVISIBLE.matcher(text).replaceAll("");
    return QUOTED.matcher(SPACES.matcher(visible).replaceAll(" ").trim()).replaceFirst("$2").trim();
  }

  /** Also accepts an empty text. */
  Type<Optional<T>> optional() {
    return new Type<>(
        forms,
        (text, base) -> text.isEmpty() ? Optional.empty() : Optional.of(parse(text, base)),
        text -> text.isEmpty() ? Optional.empty() : doubt(text));
  }

  T parse(String text, Path base) {
    return parser.apply(text, base);
  }

  Optional<String> doubt(String text) {
    return doubt.apply(text);
  }
}
