// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A kind of value with its unit and range: how it is read, and which forms it accepts. */
final class Type<T> {

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\s]+");
  private static final Pattern QUOTED =
      Pattern.compile("^[\"'\\p{Pi}\u201e](.*)[\"'\\p{Pi}\\p{Pf}]$");

  /** Completes the sentence "use ...". */
  final String forms;

  private final BiFunction<String, Path, T> parser;
  private final List<Doubt> doubts;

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
   * @param doubts find the texts that the parser would misread, which are refused
   */
  Type(String forms, BiFunction<String, Path, T> parser, List<Doubt> doubts) {
    this.forms = forms;
    this.parser = parser;
    this.doubts = doubts;
  }

  /** A type whose parser takes each character literally, also those that editors and shells add. */
  static <T> Type<T> literal(String forms, BiFunction<String, Path, T> parser, Doubt... doubts) {
    List<Doubt> all = new ArrayList<>(List.of(doubts));
    all.addAll(List.of(Doubt.QUOTES, Doubt.COMMENT, Doubt.INVISIBLE));
    return new Type<>(forms, parser, all);
  }

  /** A type without doubts. Its parser gets the text without spaces and quotes around it. */
  static <T> Type<T> exact(String forms, Function<String, T> parser) {
    return new Type<>(forms, (text, base) -> parser.apply(bare(text)), List.of());
  }

  static String bare(String text) {
    String visible = INVISIBLE.matcher(text).replaceAll("");
    return QUOTED.matcher(SPACES.matcher(visible).replaceAll(" ").trim()).replaceFirst("$1").trim();
  }

  /** Also accepts an empty text. */
  Type<Optional<T>> optional() {
    return new Type<>(
        forms,
        (text, base) -> text.isEmpty() ? Optional.empty() : Optional.of(parse(text, base)),
        doubts.stream().filter(doubt -> doubt != Doubt.EMPTY).collect(Collectors.toList()));
  }

  /** The same forms and doubts with another parser. */
  <U> Type<U> parsedBy(BiFunction<String, Path, U> other) {
    return new Type<>(forms, other, doubts);
  }

  T parse(String text, Path base) {
    return parser.apply(text, base);
  }

  Optional<String> doubt(String text) {
    return doubts.stream()
        .filter(doubt -> doubt.isIn(text))
        .map(doubt -> doubt.problem)
        .findFirst();
  }
}
