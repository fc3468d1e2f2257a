// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The launchers that run a process in a container of YARN, and what the module adds to them. */
enum YarnLaunch {
  /** Only in cluster mode. Zeppelin overrides the site's default of this property anyway. */
  SPARK("spark.files"),
  /** With {@code zeppelin.interpreter.launcher=yarn}. */
  ZEPPELIN("zeppelin.yarn.dist.files");

  /** Zeppelin's launcher has no property for tags, so a hook reads this one. */
  static final String TAGS = "zeppelin.cluster.yarn.tags";

  private static final String SPARK_TAGS = "spark.yarn.tags";
  private static final Pattern TAGS_OPTION = Pattern.compile(Pattern.quote(SPARK_TAGS) + "=(\\S*)");

  private final String filesProperty;

  YarnLaunch(String filesProperty) {
    this.filesProperty = filesProperty;
  }

  /**
   * Returns empty for any other launch.
   *
   * @param launcher the name of Zeppelin's launcher
   * @param environment that of this server
   */
  static Optional<YarnLaunch> of(
      String launcher, Map<String, String> properties, Map<String, String> environment) {
    if (launcher.equals("YarnInterpreterLauncher")) {
      return Optional.of(ZEPPELIN);
    }
    String master =
        properties.getOrDefault(
            "spark.master",
            properties.getOrDefault("master", environment.getOrDefault("SPARK_MASTER", "")));
    boolean inCluster =
        master.equals("yarn-cluster")
            || (master.equals("yarn")
                && "cluster".equals(properties.get("spark.submit.deployMode")));
    return launcher.equals("SparkInterpreterLauncher") && inCluster
        ? Optional.of(SPARK)
        : Optional.empty();
  }

  /**
   * Returns the properties that differ during the launch. The process must not get them, because
   * they name files of this server.
   *
   * @param environment that of this server
   * @param jar what the process loads of the module
   */
  Map<String, String> overrides(
      Map<String, String> properties,
      Map<String, String> environment,
      Optional<Path> jar,
      List<String> tags)
      throws IOException {
    Map<String, String> overrides = new HashMap<>();
    String files = properties.getOrDefault(filesProperty, "");
    // Spark refuses two files with the same name.
    jar.filter(path -> !files.contains(path.getFileName().toString()))
        .ifPresent(path -> overrides.put(filesProperty, joined(files, path.toString())));
    String ours = String.join(",", tags);
    if (this == SPARK) {
      overrides.put(SPARK_TAGS, joined(sparkTags(properties, environment), ours));
    } else {
      overrides.put(TAGS, ours);
    }
    return overrides;
  }

  /** The tags that the site has set, from the place that spark-submit would prefer. */
  private static String sparkTags(Map<String, String> properties, Map<String, String> environment)
      throws IOException {
    Map<String, String> given = new HashMap<>(properties);
    given.values().removeIf(String::isBlank);
    environment.forEach(given::putIfAbsent);
    if (given.containsKey(SPARK_TAGS)) {
      return given.get(SPARK_TAGS);
    }
    Matcher option = TAGS_OPTION.matcher(given.getOrDefault("SPARK_SUBMIT_OPTIONS", ""));
    if (option.find()) {
      return option.group(1);
    }
    Path file =
        Path.of(
            given.getOrDefault("SPARK_CONF_DIR", given.get("SPARK_HOME") + "/conf"),
            "spark-defaults.conf");
    Properties defaults = new Properties();
    if (Files.isReadable(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        defaults.load(in);
      }
    }
    return defaults.getProperty(SPARK_TAGS, "").strip();
  }

  private static String joined(String... lists) {
    return Stream.of(lists).filter(list -> !list.isBlank()).collect(Collectors.joining(","));
  }
}
