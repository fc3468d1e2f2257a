// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The launchers that run a process in a container of YARN, and what the module adds to them. */
enum YarnLaunch {
  /** Only in cluster mode. Zeppelin overrides the site's default of this property anyway. */
  SPARK("spark.files"),
  /** With {@code zeppelin.interpreter.launcher=yarn}. */
  ZEPPELIN("zeppelin.yarn.dist.files");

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
   * @param jar what the process loads of the module
   */
  Map<String, String> overrides(Map<String, String> properties, Optional<Path> jar) {
    Map<String, String> overrides = new HashMap<>();
    String files = properties.getOrDefault(filesProperty, "");
    // Spark refuses two files with the same name.
    jar.filter(path -> !files.contains(path.getFileName().toString()))
        .ifPresent(path -> overrides.put(filesProperty, joined(files, path.toString())));
    return overrides;
  }

  private static String joined(String... lists) {
    return Stream.of(lists).filter(list -> !list.isBlank()).collect(Collectors.joining(","));
  }
}
