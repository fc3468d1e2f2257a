// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;

/** Decides from an interpreter setting whether its processes are warmed, and how. Immutable. */
public final class WarmRules {

  /** Interpreter groups that connect to nothing when they are opened. */
  private static final Set<String> LOCAL_GROUPS =
      Set.of("angular", "groovy", "md", "python", "r", "sh", "spark");

  private static final Set<String> LOCAL_LAUNCHERS =
      Set.of("StandardInterpreterLauncher", "SparkInterpreterLauncher");

  /** Zeppelin replaces these by values of the first paragraph. */
  private static final Pattern OF_PARAGRAPH = Pattern.compile("#\\{(?!user})\\w+}");

  private static final String SCALA = "org.apache.zeppelin.spark.SparkInterpreter";
  private static final String SQL = "org.apache.zeppelin.spark.SparkSqlInterpreter";

  /** Besides the default interpreter. Others act on any text: {@code %sh.terminal} opens a port. */
  private static final Set<String> HARMLESS =
      Set.of(
          SQL,
          "org.apache.zeppelin.spark.PySparkInterpreter",
          "org.apache.zeppelin.spark.IPySparkInterpreter",
          "org.apache.zeppelin.python.IPythonInterpreter");

  /**
   * Scala's shell defines a variable resN if code ends with an expression, or is empty. It keeps
   * imports, which move the line numbers of errors. An assignment leaves nothing.
   */
  private static final String SCALA_END = "new scala.runtime.IntRef(0).elem = 1";

  /** None of this uses the catalog, which would create a warehouse or connect to a metastore. */
  private static final Map<String, List<String>> DEFAULT_CODE =
      Map.of(
          SCALA,
          List.of("spark.range(1000)", "spark.range(1000).count"),
          SQL,
          List.of("select id % 3 as k, count(*) as n from range(1000) group by 1 order by 1"),
          "org.apache.zeppelin.markdown.Markdown",
          List.of("# a\n\n*b* `c` [d](e)\n\n* f\n\n| g |\n|---|\n| h |"));

  private final String group;
  private final Map<String, String> properties;

  /**
   * @param group the kind of interpreter, such as {@code spark}
   */
  public WarmRules(String group, Map<String, String> properties) {
    this.group = group;
    this.properties = Map.copyOf(properties);
  }

  /**
   * @param launcher the name of Zeppelin's launcher; empty for a runner of the administrator
   * @param environment of the server
   * @param ownSession true if no other user can be the first one in the session
   */
  public boolean allows(String launcher, Map<String, String> environment, boolean ownSession) {
    if (properties.values().stream()
        .anyMatch(OF_PARAGRAPH.asPredicate().or(v -> !ownSession && v.contains("#{user}")))) {
      return false;
    }
    if (properties.containsKey(Settings.WARM.key())) {
      return Settings.WARM.validIn(properties).orElse(false);
    }
    return LOCAL_GROUPS.contains(group)
        && LOCAL_LAUNCHERS.contains(launcher)
        && (!group.equals("spark") || isLocalSpark(environment))

        // Precode can do anything, and it matters when it runs.
        && !hasPrecode(properties);
  }

  /** True if any interpreter of a setting with these properties has precode. */
  public static boolean hasPrecode(Map<String, String> properties) {
    return properties.keySet().stream().anyMatch(name -> name.endsWith(".precode"));
  }

  private boolean isLocalSpark(Map<String, String> environment) {
    String options = "SPARK_SUBMIT_OPTIONS";
    String master =
        properties.getOrDefault(
            "spark.master",
            properties.getOrDefault("master", environment.getOrDefault("SPARK_MASTER", "local")));
    return master.matches("local(\\[.*])?")
        && !properties.containsKey("spark.remote")
        && !(properties.get(options) + environment.get(options)).contains("master");
  }

  /**
   * Returns what to run in a new process. The default interpreter is opened first: if another one
   * opens it, Zeppelin skips its precode.
   *
   * @param all the classes of the setting's interpreters, the default one first
   * @param wanted those that will probably be used
   */
  public List<WarmUpStep> steps(List<String> all, Collection<String> wanted) {
    Set<String> classes = new LinkedHashSet<>(all.subList(0, 1));
    Stream.concat(wanted.stream(), Stream.of(SQL))
        .filter(name -> all.contains(name) && HARMLESS.contains(name) && !hasPrecode(name))
        .forEach(classes::add);
    List<WarmUpStep> steps = new ArrayList<>();
    for (String name : classes) {
      steps.add(new WarmUpStep(name, name.equals(SCALA) ? SCALA_END : "", true, steps.isEmpty()));
    }
    String code = Settings.WARM_CODE.key();
    for (String name : classes) {
      boolean own = name.equals(all.get(0)) && properties.containsKey(code);
      for (String text :
          own ? List.of(properties.get(code)) : DEFAULT_CODE.getOrDefault(name, List.of())) {
        String quiet = name.equals(SCALA) ? "{\n" + text + "\n};\n" + SCALA_END : text;
        steps.add(new WarmUpStep(name, quiet, false, false));
      }
    }
    return steps;
  }

  private boolean hasPrecode(String className) {
    String name = className.substring(className.lastIndexOf('.') + 1);
    return properties.containsKey("zeppelin." + name + ".precode");
  }
}
