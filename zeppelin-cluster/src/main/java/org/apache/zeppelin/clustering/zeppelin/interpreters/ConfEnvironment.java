// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;

/**
 * Keeps {@code %conf} paragraphs from choosing programs that the server runs. Zeppelin's launchers
 * work as the server's user: that of Spark executes {@code SPARK_HOME/bin/spark-submit} with the
 * variables of the paragraph, and that of YARN uploads files.
 */
final class ConfEnvironment {

  /** Zeppelin turns each property with a name in upper case into an environment variable. */
  private static final Pattern VARIABLE = Pattern.compile("[A-Z_0-9]+");

  private static final Pattern RESERVED =
      Pattern.compile(VARIABLE.pattern() + "|zeppelin\\.interpreter\\.launcher");

  private static final Pattern SWITCH =
      Pattern.compile(Pattern.quote(Settings.INTERPRETER_CONFINE.key()));

  private static final Pattern UPLOADED =
      Pattern.compile(
          "zeppelin\\.yarn\\.dist\\.(files|archives)|(HADOOP|HIVE)_CONF_DIR|FLINK_HOME");

  private ConfEnvironment() {}

  /**
   * Fails if the requested properties add or change an environment variable or the launcher.
   *
   * @param user for whom the process starts
   */
  static void requireUnchanged(
      Map<String, String> ofSetting, Map<String, String> requested, String user)
      throws IOException {
    requireUnchanged(
        ofSetting, requested, user, "zeppelin.cluster.interpreter.conf.environment is false");
  }

  static void requireUnchanged(
      Map<String, String> ofSetting, Map<String, String> requested, String user, String reason)
      throws IOException {
    refuse(chosen(ofSetting, requested, user, RESERVED), reason);
  }

  /**
   * Fails if the requested properties change the switch of the confinement, or name files that the
   * server itself would read.
   *
   * @param uploads whether Zeppelin's launcher for YARN starts the process
   */
  static void requireConfinable(
      Map<String, String> ofSetting, Map<String, String> requested, String user, boolean uploads)
      throws IOException {
    refuse(chosen(ofSetting, requested, user, SWITCH), "it protects the server");
    if (uploads) {
      refuse(
          chosen(ofSetting, requested, user, UPLOADED)
              .filter(name -> !name.endsWith(".archives") || requested.get(name).contains("file:")),
          "the server would read these files of its own machine");
    }
  }

  /** The names whose value a user has chosen. */
  private static Stream<String> chosen(
      Map<String, String> ofSetting, Map<String, String> requested, String user, Pattern names) {
    return changed(ofSetting, requested, names)
        .filter(name -> !isFilledIn(ofSetting.get(name), requested.get(name), user));
  }

  /**
   * Applies Zeppelin's rule for impersonation to properties that were stored before it had the
   * rule. As in Zeppelin, all placeholders of the setting may have been filled in.
   */
  static void requireNoVariables(
      Map<String, String> ofSetting, Map<String, String> requested, String user)
      throws IOException {
    refuse(
        changed(ofSetting, requested, VARIABLE)
            .filter(name -> !fits(ofSetting.get(name), requested.get(name), user)),
        "the interpreter uses impersonation");
  }

  /** As {@link #isFilledIn}, but accepts any text for the other placeholders. */
  private static boolean fits(String template, String value, String user) {
    return fillings(template, user)
        .map(pattern -> pattern.replaceAll("#\\{\\w+}", "\\\\E.*\\\\Q"))
        .anyMatch(value::matches);
  }

  private static Stream<String> changed(
      Map<String, String> ofSetting, Map<String, String> requested, Pattern names) {
    return PropertyDiffs.between(ofSetting, requested).getChanged().keySet().stream()
        .filter(names.asMatchPredicate());
  }

  private static void refuse(Stream<String> forbidden, String reason) throws IOException {
    String names = forbidden.sorted().collect(Collectors.joining(", "));
    if (!names.isEmpty()) {
      throw new IOException(
          "A %conf paragraph may not set "
              + names
              + ", because "
              + reason
              + ". Remove this from the paragraph, which can be another user's, and restart the"
              + " interpreter. An administrator can add it to the interpreter setting");
    }
  }

  /**
   * Each {@code %conf} paragraph fills in the placeholders of all properties; {@code #{user}}
   * usually becomes empty. {@code #{noteName}} is not accepted, because users choose its value.
   *
   * @param template the value in the setting, or null
   */
  private static boolean isFilledIn(String template, String value, String user) {
    return fillings(template, user).anyMatch(value::matches);
  }

  /** Returns regular expressions for the template with the user and a note's id filled in. */
  private static Stream<String> fillings(String template, String user) {
    return template == null
        ? Stream.empty()
        : Stream.of("", user)
            .map(name -> template.replace("#{user}", name))
            .map(text -> Pattern.quote(text).replace("#{noteId}", "\\E[0-9A-Z]+\\Q"));
  }
}
