// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what Spark or Flink would read if the interpreter's setting did not have a property. Both
 * prefer the setting, and can append to none of their lists. So the module must repeat the site's
 * value when it adds to one. Immutable; methods read files.
 */
final class SiteSettings {

  private static final String SPARK_OPTIONS = "SPARK_SUBMIT_OPTIONS";
  private static final String FLINK_CONF_DIR = "FLINK_CONF_DIR";
  private static final List<String> VARIABLES =
      List.of(SPARK_OPTIONS, "SPARK_CONF_DIR", "SPARK_HOME", FLINK_CONF_DIR);
  private static final long SCRIPT_SECONDS = 30;

  /** Prepares a command of a launch. */
  @FunctionalInterface
  interface Programs {
    ProcessBuilder prepare(List<String> command, Map<String, String> variables) throws IOException;
  }

  private final Map<String, String> variables;

  private SiteSettings(Map<String, String> variables) {
    this.variables = variables;
  }

  /**
   * With the variables that Zeppelin's launcher passes to its start script. Runs no program.
   *
   * @param environment that of this server
   */
  static SiteSettings of(Map<String, String> properties, Map<String, String> environment) {
    Map<String, String> variables = new HashMap<>(environment);
    properties.forEach(
        (name, value) -> {
          if (name.matches("[A-Z_0-9]+") && !value.isBlank()) {
            variables.put(name, value);
          }
        });
    if (variables.containsKey("FLINK_HOME")) {
      variables.putIfAbsent(FLINK_CONF_DIR, variables.get("FLINK_HOME") + "/conf");
    }
    return new SiteSettings(variables);
  }

  /**
   * Runs {@code zeppelin-env.sh} as the start script does. It can replace a variable of the
   * setting, and set one that the server does not have. The variables can choose programs, so the
   * script must be confined like the launch.
   */
  SiteSettings asInTheStartScript(Programs programs) throws IOException {
    Path script = Path.of(variable("ZEPPELIN_CONF_DIR"), "zeppelin-env.sh");
    if (variable("ZEPPELIN_CONF_DIR").isEmpty() || !Files.isRegularFile(script)) {
      return this;
    }
    String command =
        VARIABLES.stream()
            .map(name -> "\"${" + name + "-}\"")
            .collect(Collectors.joining(" ", ". \"$0\" </dev/null >&2; printf '%s\\0' ", ""));
    ProcessBuilder builder =
        programs.prepare(List.of("bash", "-c", command, script.toString()), variables);
    Process shell = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try {
      if (!shell.waitFor(SCRIPT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException(script + " has not ended within " + SCRIPT_SECONDS + " s");
      }
      String[] values = text(shell.getInputStream().readAllBytes()).split("\0", -1);
      Map<String, String> changed = new HashMap<>(variables);
      // A script that exits prints nothing. It ends the launch too, with a better message.
      for (int i = 0; i < VARIABLES.size() && values.length > VARIABLES.size(); i++) {
        changed.put(VARIABLES.get(i), values[i]);
      }
      return new SiteSettings(changed);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the start was given up");
    } finally {
      shell.destroyForcibly();
    }
  }

  /** Prepares a command that is not confined. */
  static ProcessBuilder plain(List<String> command, Map<String, String> variables) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(variables);
    return builder;
  }

  /** The value that {@code spark-submit} would use, or an empty text. */
  String spark(String property) throws IOException {
    Optional<String> given =
        sparkOption("--conf|-c").stream()
            .filter(pair -> pair.startsWith(property + "="))
            .reduce((first, last) -> last);
    if (given.isPresent()) {
      return given.get().substring(property.length() + 1);
    }
    Optional<String> file = sparkOption("--properties-file").stream().reduce((first, last) -> last);
    Properties defaults = new Properties();
    if (file.isEmpty() || variable(SPARK_OPTIONS).contains("--load-spark-defaults")) {
      String folder = variable("SPARK_CONF_DIR");
      Path conf = Path.of(folder.isEmpty() ? variable("SPARK_HOME") + "/conf" : folder);
      defaults.load(new StringReader(read(conf.resolve("spark-defaults.conf"))));
    }
    if (file.isPresent()) {
      defaults.load(new StringReader(read(Path.of(file.get()))));
    }
    return defaults.getProperty(property, "").strip();
  }

  /**
   * The values of an option in {@code SPARK_SUBMIT_OPTIONS}. The start script knows no quotes.
   *
   * @param names a regular expression
   */
  List<String> sparkOption(String names) {
    String[] words = variable(SPARK_OPTIONS).split(" +", -1);
    List<String> values = new ArrayList<>();
    for (int i = 0; i < words.length; i++) {
      if (words[i].matches("(" + names + ")=.+")) {
        values.add(words[i].substring(words[i].indexOf('=') + 1));
      } else if (words[i].matches(names) && i + 1 < words.length) {
        values.add(words[i + 1]);
      }
    }
    return values;
  }

  /**
   * The value in Flink's configuration, or an empty text. Returns no value if {@code config.yaml}
   * may have one: unlike {@code flink-conf.yaml}, that file needs a parser for YAML.
   */
  Optional<String> flink(String property) throws IOException {
    Path flat = Path.of(variable(FLINK_CONF_DIR), "flink-conf.yaml");
    if (Files.exists(flat)) {
      return Optional.of(
          read(flat)
              .lines()
              .map(line -> line.replaceFirst("#.*", "").split(": ", 2))
              .filter(pair -> pair.length == 2 && pair[0].strip().equals(property))
              .map(pair -> pair[1].strip())
              .filter(value -> !value.isEmpty())
              .reduce("", (first, last) -> last));
    }
    String lastName = property.substring(property.lastIndexOf('.') + 1);
    Pattern key = Pattern.compile("(^|[\\s.{,\"'])" + lastName + "[\"']?\\s*:");
    return read(flat.resolveSibling("config.yaml"))
            .lines()
            .anyMatch(line -> !line.strip().startsWith("#") && key.matcher(line).find())
        ? Optional.empty()
        : Optional.of("");
  }

  private String variable(String name) {
    return variables.getOrDefault(name, "");
  }

  private static String read(Path file) throws IOException {
    return Files.isReadable(file) ? text(Files.readAllBytes(file)) : "";
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
