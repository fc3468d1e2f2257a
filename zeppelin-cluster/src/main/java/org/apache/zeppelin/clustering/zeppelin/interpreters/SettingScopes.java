// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.Scopes;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;

/** Derives the {@link Scopes} of a process from the binding mode of its interpreter. */
@TouchesZeppelin("know whose files a process needs")
public final class SettingScopes {

  /** Interpreter groups that only display text, or send it to a service. */
  private static final Set<String> WITHOUT_FILES =
      Set.of(
          "angular",
          "bigquery",
          "cassandra",
          "elasticsearch",
          "influxdb",
          "livy",
          "md",
          "neo4j",
          "sparql");

  /** The start of the URL of an embedded database. H2, HSQLDB and Derby can also name a host. */
  private static final Pattern EMBEDDED_DATABASE =
      Pattern.compile("(?i)jdbc:(sqlite:|duckdb:|(h2|hsqldb|derby):(?!(\\w+:)?//[^/]))");

  private SettingScopes() {}

  /** False if the paragraphs of the setting neither read nor change the files of their machine. */
  public static boolean usesFiles(InterpreterSetting setting) {
    return setting.getGroup().equals("jdbc")
        ? hasEmbeddedDatabase(NextProcess.properties(setting))
        : !WITHOUT_FILES.contains(setting.getGroup());
  }

  /** Such a database runs inside the process. Even one in memory can read local files. */
  static boolean hasEmbeddedDatabase(Map<String, String> properties) {
    return properties.entrySet().stream()
        .filter(property -> property.getKey().endsWith(".url"))
        .map(property -> property.getValue().strip())
        .anyMatch(url -> EMBEDDED_DATABASE.matcher(url).lookingAt());
  }

  /** The scope of an interactive run. */
  public static String name(InterpreterSetting setting, String user, String noteId) {
    InterpreterOption option = setting.getOption();
    return Scopes.name(option.perUserIsolated(), user, option.perNoteIsolated(), noteId);
  }

  /**
   * @param noteId empty if unknown
   * @param neighbours the scope of each group that the note uses, by its id
   */
  public static Scopes of(
      InterpreterSetting setting,
      String group,
      String user,
      String noteId,
      Map<String, String> neighbours) {
    boolean isolatedRun = group.startsWith(setting.getName() + "-isolated-");
    boolean endsWithNote =
        !isolatedRun
            && setting.getOption().perNoteIsolated()
            && group.startsWith(setting.getId() + "-");
    String note =
        noteId.isEmpty() && endsWithNote ? group.substring(group.lastIndexOf('-') + 1) : noteId;
    return new Scopes(
            name(setting, user, note),
            user,
            note,
            isolatedRun,
            usesFiles(setting) && !setting.getOption().isExistingProcess(),
            InterpreterProcessProvider.labels(setting.getJavaProperties()),
            neighbours)
        .placedBy(Settings.PLACEMENT_POLICY.validIn(NextProcess.properties(setting)));
  }
}
