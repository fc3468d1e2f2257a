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

/** The ways in which an interpreter gets an application on YARN, and what the module adds. */
public enum YarnLaunch {
  /** The driver is in the application. */
  SPARK("spark.yarn.tags", "spark.files", ","),
  /** The driver is on this machine, and submits the application when its interpreter opens. */
  SPARK_CLIENT("spark.yarn.tags", "", ""),
  /** The interpreter is in the JobManager. */
  FLINK("yarn.tags", "yarn.ship-files", ";"),
  /** The interpreter is on this machine, and submits a session cluster when it opens. */
  FLINK_CLIENT("yarn.tags", "", ""),
  /** With {@code zeppelin.interpreter.launcher=yarn}. It has no tags, so a hook reads these. */
  ZEPPELIN("zeppelin.cluster.yarn.tags", "zeppelin.yarn.dist.files", ",");

  /** Passes the name of the process to the hooks of the launchers, also as a variable. */
  public static final String PROCESS_NAME = "ZEPPELIN_CLUSTER_PROCESS_NAME";

  private static final String SPARK_LAUNCHER = "SparkInterpreterLauncher";
  private static final String FLINK_LAUNCHER = "FlinkInterpreterLauncher";
  private static final String FLINK_MODE = "flink.execution.mode";
  private static final Pattern TAGS_OPTION = Pattern.compile("spark\\.yarn\\.tags=(\\S*)");

  final String tagsProperty;
  private final String filesProperty;
  private final String filesSeparator;

  YarnLaunch(String tagsProperty, String filesProperty, String filesSeparator) {
    this.tagsProperty = tagsProperty;
    this.filesProperty = filesProperty;
    this.filesSeparator = filesSeparator;
  }

  /**
   * Returns empty for any other launch.
   *
   * @param launcher the name of Zeppelin's launcher
   * @param environment that of this server
   */
  static Optional<YarnLaunch> of(
      String launcher, Map<String, String> properties, Map<String, String> environment) {
    switch (launcher) {
      case "YarnInterpreterLauncher":
        return Optional.of(ZEPPELIN);
      case FLINK_LAUNCHER:
        return Optional.ofNullable(properties.get(FLINK_MODE))
            .map(Map.of("yarn-application", FLINK, "yarn", FLINK_CLIENT)::get);
      case SPARK_LAUNCHER:
        String master =
            properties.getOrDefault(
                "spark.master",
                properties.getOrDefault("master", environment.getOrDefault("SPARK_MASTER", "")));
        boolean inCluster =
            master.equals("yarn-cluster")
                || (master.equals("yarn")
                    && "cluster".equals(properties.get("spark.submit.deployMode")));
        return Optional.of(inCluster ? SPARK : SPARK_CLIENT)
            .filter(any -> master.startsWith("yarn"));
      default:
        return Optional.empty();
    }
  }

  /** True if a setting of this group of interpreters, such as "spark", needs YARN. */
  public static boolean isUsed(
      String group, Map<String, String> properties, Map<String, String> environment) {
    String launcher = Map.of("spark", SPARK_LAUNCHER, "flink", FLINK_LAUNCHER).get(group);
    return "yarn".equals(properties.get("zeppelin.interpreter.launcher"))
        || (launcher != null && of(launcher, properties, environment).isPresent());
  }

  /** False if the process is on this machine. */
  boolean containsProcess() {
    return !filesProperty.isEmpty();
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
      List<String> tags,
      String processName)
      throws IOException {
    if (!containsProcess()) {
      return Map.of();
    }
    Map<String, String> overrides = new HashMap<>();
    overrides.put(PROCESS_NAME, processName);
    overrides.put(tagsProperty, withTags(properties, environment, tags));
    // Zeppelin overrides the site's default of spark.files anyway.
    String files =
        this == FLINK
            ? ofSite(filesProperty, properties, environment)
            : properties.getOrDefault(filesProperty, "");
    // Spark refuses two files with the same name.
    jar.filter(path -> !files.contains(path.getFileName().toString()))
        .ifPresent(
            path -> overrides.put(filesProperty, joined(filesSeparator, files, path.toString())));
    return overrides;
  }

  /**
   * Adds the tags for an interpreter in client mode. Its properties override those of the launch.
   *
   * @param environment that of this server
   */
  static Map<String, String> tagged(
      String className,
      Map<String, String> properties,
      Map<String, String> environment,
      List<String> tags) {
    String launcher =
        className.startsWith("org.apache.zeppelin.spark.")
            ? SPARK_LAUNCHER
            : className.startsWith("org.apache.zeppelin.flink.") ? FLINK_LAUNCHER : "";
    Optional<YarnLaunch> client =
        of(launcher, properties, environment).filter(launch -> !launch.containsProcess());
    if (client.isEmpty()) {
      return properties;
    }
    try {
      Map<String, String> all = new HashMap<>(properties);
      all.put(client.get().tagsProperty, client.get().withTags(properties, environment, tags));
      return all;
    } catch (IOException e) {
      throw new IllegalStateException("Cannot read the site's tags for YARN: " + e, e);
    }
  }

  private String withTags(
      Map<String, String> properties, Map<String, String> environment, List<String> tags)
      throws IOException {
    String ofSite = this == ZEPPELIN ? "" : ofSite(tagsProperty, properties, environment);
    return joined(",", ofSite, String.join(",", tags));
  }

  /** The value that the site has set, from the place that Spark or Flink would prefer. */
  private String ofSite(
      String name, Map<String, String> properties, Map<String, String> environment)
      throws IOException {
    Map<String, String> given = new HashMap<>(properties);
    given.values().removeIf(String::isBlank);
    environment.forEach(given::putIfAbsent);
    if (given.containsKey(name)) {
      return given.get(name);
    }
    boolean spark = this == SPARK || this == SPARK_CLIENT;
    Matcher option = TAGS_OPTION.matcher(given.getOrDefault("SPARK_SUBMIT_OPTIONS", ""));
    if (spark && option.find()) {
      return option.group(1);
    }
    String engine = spark ? "SPARK" : "FLINK";
    Path file =
        Path.of(
            given.getOrDefault(engine + "_CONF_DIR", given.get(engine + "_HOME") + "/conf"),
            spark ? "spark-defaults.conf" : "flink-conf.yaml");
    Properties defaults = new Properties();
    if (Files.isReadable(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        defaults.load(in);
      }
    }
    String value = defaults.getProperty(name, "");
    // Flink allows a comment after a value.
    return (spark ? value : value.replaceFirst("#.*", "")).strip();
  }

  private static String joined(String separator, String... lists) {
    return Stream.of(lists).filter(list -> !list.isBlank()).collect(Collectors.joining(separator));
  }
}
