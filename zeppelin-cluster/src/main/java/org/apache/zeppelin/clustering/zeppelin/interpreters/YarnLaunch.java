// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways in which an interpreter gets an application on YARN, and what the module adds.
 *
 * <p>A registration contains only an address and the argument that names the group. A process on
 * YARN therefore gets {@code GROUP.TAG} as this argument. After a restart of Flink in the mode
 * {@code yarn-application}, YARN shows FAILED with the exit code 0, as with a plain Zeppelin.
 */
public enum YarnLaunch {
  /** The driver is in the application. */
  SPARK("spark.yarn.tags", "spark.jars", ","),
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
  private static final String FLINK_SHUTDOWN = "flink.interpreter.close.shutdown_cluster";
  private static final String FORCE_SHUTDOWN = "zeppelin.interpreter.forceShutdown";
  private static final String NOT_FOLLOWED =
      "The cluster neither follows nor kills its applications";
  private static final String NO_JAR = "Its process gets no small jar";
  private static final String FLINK_PREVIOUS_FILES = "yarn.ship-directories";
  private static final String FLINK_CLASS_PATH = "pipeline.classpaths";
  private static final String SPARK_FURTHER_FILES = "spark.yarn.dist.jars";

  final String tagsProperty;
  private final String filesProperty;
  private final String filesSeparator;

  YarnLaunch(String tagsProperty, String filesProperty, String filesSeparator) {
    this.tagsProperty = tagsProperty;
    this.filesProperty = filesProperty;
    this.filesSeparator = filesSeparator;
  }

  /**
   * Returns empty for any other launch, and for one whose application must outlive its process.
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
            .map(Map.of("yarn-application", FLINK, "yarn", FLINK_CLIENT)::get)
            .filter(any -> keepingProperty(properties).isEmpty());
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

  /**
   * The property by which the site keeps Flink's cluster and its jobs when the interpreter closes.
   * In a JobManager, the interpreter ends the cluster by the exit of its JVM.
   */
  private static Optional<String> keepingProperty(Map<String, String> properties) {
    return Optional.ofNullable(properties.get(FLINK_MODE))
        .map(Map.of("yarn-application", FORCE_SHUTDOWN, "yarn", FLINK_SHUTDOWN)::get)
        .filter(name -> !Boolean.parseBoolean(properties.getOrDefault(name, "true")));
  }

  /** What the cluster does not do for a setting of Flink, and why. Empty if it does everything. */
  public static Optional<String> shortcomingOfFlink(
      Map<String, String> properties, Map<String, String> environment) throws IOException {
    Optional<YarnLaunch> launch = of(FLINK_LAUNCHER, properties, environment);
    if (launch.isEmpty()) {
      return keepingProperty(properties)
          .map(name -> NOT_FOLLOWED + ", because " + name + " is false");
    }
    SiteSettings site = SiteSettings.of(properties, environment);
    if (launch.get().ofSite(FLINK.tagsProperty, properties, site).isEmpty()) {
      return Optional.of(NOT_FOLLOWED + inConfigYaml(FLINK.tagsProperty));
    }
    if (launch.get() != FLINK) {
      return Optional.empty();
    }
    if (FLINK.shippedByFlink(properties, site).isEmpty()) {
      return Optional.of(NO_JAR + inConfigYaml(FLINK.filesProperty));
    }
    return FLINK.ofSite(FLINK_CLASS_PATH, properties, site).isEmpty()
        ? Optional.of(NO_JAR + inConfigYaml(FLINK_CLASS_PATH))
        : Optional.empty();
  }

  private static String inConfigYaml(String property) {
    return ", because Flink's config.yaml has "
        + property
        + ". Move it to the interpreter's setting";
  }

  /**
   * Call this only for a launch that is allowed. Zeppelin's own launcher reads nothing but the
   * setting.
   *
   * @param environment that of this server
   */
  SiteSettings site(
      Map<String, String> properties,
      Map<String, String> environment,
      SiteSettings.Programs programs)
      throws IOException {
    SiteSettings given = SiteSettings.of(properties, environment);
    return this == ZEPPELIN ? given : given.asInTheStartScript(programs);
  }

  /** False if the process is on this machine. */
  boolean containsProcess() {
    return !filesProperty.isEmpty();
  }

  /**
   * Returns the properties that differ during the launch. The process must not get them, because
   * they name files of this server.
   *
   * @param jar what the process loads of the module
   */
  Map<String, String> overrides(
      Map<String, String> properties,
      SiteSettings site,
      Optional<Path> jar,
      List<String> tags,
      String processName)
      throws IOException {
    if (!containsProcess()) {
      return Map.of();
    }
    Map<String, String> overrides = new HashMap<>(withTags(properties, site, tags));
    overrides.put(PROCESS_NAME, processName);
    if (jar.isPresent()) {
      overrides.putAll(withJar(properties, site, jar.get()));
    }
    if (jar.isPresent() && this == FLINK) {
      // The class loader of the interpreter must have the jar. The URL is relative to the
      // container.
      ofSite(FLINK_CLASS_PATH, properties, site)
          .map(urls -> joined(";", urls, "file:" + jar.get().getFileName()))
          .ifPresent(urls -> overrides.put(FLINK_CLASS_PATH, urls));
    }
    return Collections.unmodifiableMap(overrides);
  }

  /**
   * Adds the tags for an interpreter in client mode. Its properties override those of the launch.
   */
  static Map<String, String> tagged(
      String className,
      Map<String, String> properties,
      Map<String, String> environment,
      SiteSettings site,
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
      all.putAll(client.get().withTags(properties, site, tags));
      return all;
    } catch (IOException e) {
      throw new IllegalStateException("Cannot read the site's tags for YARN: " + e, e);
    }
  }

  private Map<String, String> withTags(
      Map<String, String> properties, SiteSettings site, List<String> tags) throws IOException {
    Optional<String> present =
        this == ZEPPELIN ? Optional.of("") : ofSite(tagsProperty, properties, site);
    // Zeppelin's launcher for Flink drops a property that has a space.
    return present
        .map(list -> list.strip().replaceAll("\\s*,\\s*", ","))
        .map(list -> Map.of(tagsProperty, joined(",", list, String.join(",", tags))))
        .orElse(Map.of());
  }

  private Map<String, String> withJar(Map<String, String> properties, SiteSettings site, Path jar)
      throws IOException {
    String name = jar.getFileName().toString();
    String property = filesProperty;
    // Zeppelin overrides the site's default of spark.jars anyway.
    Optional<String> files =
        this == FLINK
            ? shippedByFlink(properties, site)
            : Optional.of(properties.getOrDefault(filesProperty, ""));
    if (this == SPARK) {
      String further = ofSite(SPARK_FURTHER_FILES, properties, site).orElseThrow();
      List<String> option = site.sparkOption("--jars");
      // Spark refuses two files with the same name.
      if (further.contains(name) || option.stream().anyMatch(it -> it.contains(name))) {
        return Map.of();
      }
      // The option replaces spark.jars, but Spark adds it to the further files.
      if (!option.isEmpty()) {
        property = SPARK_FURTHER_FILES;
        files = Optional.of(further);
      }
    }
    return files.isEmpty() || files.get().contains(name)
        ? Map.of()
        : Map.of(property, joined(filesSeparator, files.get(), jar.toString()));
  }

  private Optional<String> shippedByFlink(Map<String, String> properties, SiteSettings site)
      throws IOException {
    Optional<String> files = ofSite(filesProperty, properties, site);
    return files.equals(Optional.of("")) ? ofSite(FLINK_PREVIOUS_FILES, properties, site) : files;
  }

  /** The value that Spark or Flink would use. If that is unknown, the module must set none. */
  private Optional<String> ofSite(String name, Map<String, String> properties, SiteSettings site)
      throws IOException {
    String given = properties.getOrDefault(name, "");
    if (!given.isBlank()) {
      return Optional.of(given);
    }
    return this == SPARK || this == SPARK_CLIENT ? Optional.of(site.spark(name)) : site.flink(name);
  }

  private static String joined(String separator, String... lists) {
    return Stream.of(lists).filter(list -> !list.isBlank()).collect(Collectors.joining(separator));
  }
}
