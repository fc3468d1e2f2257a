// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoublePredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one parser for each kind of value. Each takes what is unambiguous, and nothing else. */
final class Types {

  private static final String TIME = "milliseconds, or a time such as 30s, 5min, 2h or 1d";
  private static final String SIZE = "bytes, or a size such as 64KB, 300MB or 2GB";
  private static final long DAY_MILLIS = 86_400_000;
  static final int LAST_PORT = 65_535;
  static final String HOST_FORM = "[\\w.-]*|\\[?(\\p{XDigit}*:){2}[\\w:.%-]*]?";

  /** A password or token can only be before an @, or in a query. SSH needs the name of a user. */
  private static final Pattern WITHOUT_SECRET =
      Pattern.compile("((ssh://)?[\\w.-]+@)?[^@?]*|(file:|/).*");

  static final Type<Boolean> FLAG =
      Type.exact(
          "true or false",
          text -> {
            require(text.matches("(?i)true|yes|on|1|false|no|off|0"));
            return text.matches("(?i)true|yes|on|1");
          });

  static final Type<Integer> PORT = whole(number("a port", Quantity.COUNT, 1, 0, LAST_PORT));
  static final Type<Integer> PERCENT =
      whole(number("a whole percentage", Quantity.PERCENT, 1, 0, Integer.MAX_VALUE));
  static final Type<Integer> DAYS =
      whole(number("days, such as 90 or 90d", Quantity.TIME, DAY_MILLIS, 1, Integer.MAX_VALUE));
  static final Type<Integer> MEGABYTES =
      whole(
          number(
              "megabytes, or a size such as 300MB or 2GB",
              Quantity.SIZE,
              1 << 20,
              0,
              Integer.MAX_VALUE));

  static final Type<Double> WEIGHT = decimal("a number such as 1.5, zero or more", n -> n >= 0);
  static final Type<Double> SHARE = decimal("a number above 0, such as 1.5", n -> n > 0);
  static final Type<Double> FRACTION =
      decimal("a fraction from 0 to 1, such as 0.25 or 25%", n -> n >= 0 && n <= 1);
  static final Type<Double> THRESHOLD =
      decimal("a fraction above 0 and up to 1, such as 0.9 or 90%", n -> n > 0 && n <= 1);

  /** Code and other text in which every character can be meant. */
  static final Type<String> VERBATIM = new Type<>("any text", (text, base) -> text, List.of());

  static final Type<String> TEXT = Type.literal("text", (text, base) -> text);

  static final Type<String> NAME =
      Type.literal("one name", (text, base) -> text, Doubt.EMPTY, Doubt.SEVERAL_NAMES);

  static final Type<Set<String>> LABELS =
      Type.literal(
          "labels, separated by commas",
          (text, base) -> words(text, ","),
          Doubt.OTHER_SEPARATOR,
          Doubt.DASH);

  static final Type<Path> PATH =
      Type.literal(
          "a plain path, absolute or relative",
          (text, base) -> base.resolve(text),
          Doubt.EMPTY,
          Doubt.VARIABLE,
          Doubt.FOREIGN_PATH,
          Doubt.SWITCH,
          Doubt.SEVERAL_PATHS);

  /** A path that means the same on all machines. */
  static final Type<Path> ABSOLUTE_PATH =
      Type.literal(
          "an absolute path",
          (text, base) -> {
            require(text.startsWith("/"));
            return Path.of(text).normalize();
          },
          Doubt.VARIABLE,
          Doubt.FOREIGN_PATH,
          Doubt.SEVERAL_PATHS);

  static final Type<FolderList> FOLDERS =
      Type.literal(
          "absolute paths, separated by commas, with :ro after a read-only one; or none",
          (text, base) -> new FolderList(text),
          Doubt.VARIABLE,
          Doubt.FOREIGN_PATH);

  /** Zeppelin's scripts split the options of a JVM at each space. */
  static final Type<FolderList> HOME =
      Type.literal(
          "one absolute path without spaces, or none",
          (text, base) -> {
            require(text.matches("[^\\s,:]*"));
            return new FolderList(text);
          },
          Doubt.VARIABLE,
          Doubt.FOREIGN_PATH);

  /** The path of a file that has a secret URL. */
  static final Type<Path> URL_FILE =
      PATH.parsedBy(
          (text, base) -> {
            if (text.contains("://")) {
              throw new Type.Refusal(
                  "Zeppelin shows its settings to users, so this must not be the URL",
                  "write the URL into a file, and set the path of that file");
            }
            return PATH.parse(text, base);
          });

  static final Type<String> GIT_URL =
      Type.literal(
          "the URL of a Git repository, without a login",
          (text, base) -> {
            int scheme = Math.max(0, text.indexOf("://"));
            String url =
                text.substring(0, scheme).toLowerCase(Locale.ROOT) + text.substring(scheme);
            if (!WITHOUT_SECRET.matcher(url).matches()) {
              throw new Type.Refusal(
                  "Zeppelin shows its settings to users, so the URL must not have a login or a"
                      + " query",
                  "use zeppelin.cluster.mirror.password.file");
            }
            return url;
          },
          Doubt.VARIABLE,
          Doubt.SWITCH,
          Doubt.NO_REMOTE);

  static final Type<String> WEB_URL =
      Type.exact(
          "a URL such as https://zeppelin.example.com/, without a login or query",
          text -> {
            require(text.matches("((?i)https?://(" + HOST_FORM + ")(:\\d+)?(/[\\w.~%/-]*)?)?"));
            return text;
          });

  static final Type<List<String>> SERVERS = Type.exact("host:port,host:port,...", ServerIds::list);
  static final Type<String> SERVER =
      Type.exact("host:port", text -> text.isEmpty() ? "" : ServerIds.checked(text));
  static final Type<String> HOST =
      Type.exact(
          "a host name or an IP address, without a port",
          text -> {
            require(text.matches(HOST_FORM));
            return text;
          });

  static final Type<String> OBJECT_OF_NAMESPACE =
      Type.exact(
          "NAMESPACE/NAME",
          text -> {
            require(text.matches("([-a-z0-9]+/[-a-z0-9.]+)?"));
            return text;
          });

  private Types() {}

  static Type<Long> millis(long least) {
    return number(TIME, Quantity.TIME, 1, least, Long.MAX_VALUE);
  }

  static Type<Integer> intMillis(int least) {
    return whole(number(TIME, Quantity.TIME, 1, least, Integer.MAX_VALUE));
  }

  static Type<Long> bytes(long least) {
    return number(SIZE, Quantity.SIZE, 1, least, Long.MAX_VALUE);
  }

  static Type<Integer> intBytes(int least) {
    return whole(number(SIZE, Quantity.SIZE, 1, least, Integer.MAX_VALUE));
  }

  static Type<Integer> count(int least) {
    return whole(number("a whole number", Quantity.COUNT, 1, least, Integer.MAX_VALUE));
  }

  static Type<String> oneOf(String... choices) {
    return Type.exact(
        "one of " + String.join(", ", choices),
        text -> {
          String choice = text.toLowerCase(Locale.ROOT).replaceAll("[_ ]", "-");
          require(List.of(choices).contains(choice));
          return choice;
        });
  }

  static Type<Set<String>> someOf(String... choices) {
    return Type.exact(
        "one or more of " + String.join(",", choices),
        text -> {
          Set<String> words = words(text.toLowerCase(Locale.ROOT), "[,; ]");
          require(!words.isEmpty() && List.of(choices).containsAll(words));
          return words;
        });
  }

  private static Type<Long> number(String forms, Quantity kind, long unit, long least, long most) {
    return Type.exact(
        forms
            + (least > 0 ? ", at least " + least : "")
            + (most < Integer.MAX_VALUE ? ", at most " + most : ""),
        text -> {
          long number = kind.parse(text, unit);
          if (number < least || number > most) {
            throw new Type.Refusal(
                "invalid value",
                "use " + (number < least ? "at least " + least : "at most " + most));
          }
          return number;
        });
  }

  private static Type<Integer> whole(Type<Long> type) {
    return type.parsedBy((text, base) -> type.parse(text, base).intValue());
  }

  private static Type<Double> decimal(String forms, DoublePredicate range) {
    return Type.exact(
        forms,
        text -> {
          double number =
              text.matches("[0-9.]+ ?%")
                  ? new BigDecimal(text.replaceAll("[ %]", "")).movePointLeft(2).doubleValue()
                  : Double.parseDouble(text);
          require(Double.isFinite(number) && range.test(number));
          return number;
        });
  }

  static Set<String> words(String text, String separator) {
    return Collections.unmodifiableSet(
        Stream.of(text.split(separator))
            .map(String::trim)
            .filter(word -> !word.isEmpty())
            .collect(Collectors.<String, Set<String>>toCollection(TreeSet::new)));
  }

  static void require(boolean valid) {
    if (!valid) {
      throw new IllegalArgumentException();
    }
  }
}
