// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.confinement.RealPath;

/** Puts the small jar on the class path of interpreter processes. */
public final class ProcessJars {

  /** The small jar. Its name is the same in all releases, so that an upgrade only replaces it. */
  static final String SMALL = "zeppelin-cluster.process";

  /** A distribution that is built with -Pcluster has the module's archive there. */
  private static final String ARCHIVE = "../zeppelin-cluster/lib/";

  /** Zeppelin's start script adds all other entries to this variable. */
  private static final String CLASS_PATH = "ZEPPELIN_INTP_CLASSPATH";

  /**
   * The module's part of zeppelin-env.sh adds this again, after the site may have set the former.
   */
  private static final String AGAIN = "ZEPPELIN_CLUSTER_PROCESS_JAR";

  private ProcessJars() {}

  /**
   * Keeps the jar in the environment that Zeppelin's launcher has made for a local process. Spark's
   * launcher replaces the class path by {@code spark.driver.extraClassPath} of spark-defaults.conf.
   */
  public static void keepIn(Map<String, String> environment) {
    small().ifPresent(jar -> keepIn(environment, jar));
  }

  static void keepIn(Map<String, String> environment, Path jar) {
    if (LauncherPlace.isThisHost(environment)) {
      environment.put(AGAIN, jar.toString());
      environment.merge(
          CLASS_PATH, jar.toString(), (all, ours) -> all.contains(ours) ? all : all + ":" + ours);
    }
  }

  /** Empty if the installation lacks it. */
  static Optional<Path> small() {
    return beside(module());
  }

  /** A link to the module does not count, because a process must not get its libraries. */
  static Optional<Path> beside(Path module) {
    return Stream.of(SMALL, ARCHIVE + SMALL)
        .map(name -> module.resolveSibling(name).normalize())
        .filter(Files::exists)
        .filter(jar -> !RealPath.of(jar).path().equals(RealPath.of(module).path()))
        .findFirst();
  }

  static Path module() {
    return Path.of(
        URI.create(
            ProcessJars.class.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /**
   * Returns the properties that differ during a launch. {@link YarnLaunch} and {@link PodJar} bring
   * the file to other machines.
   *
   * @param environment that of this server
   */
  static Map<String, String> overrides(
      Map<String, String> properties,
      Map<String, String> environment,
      Optional<Path> jar,
      Optional<YarnLaunch> yarn,
      boolean inPod) {
    boolean inContainer = yarn.filter(YarnLaunch::containsProcess).isPresent();
    if (jar.isEmpty() || (inContainer && yarn.get() != YarnLaunch.ZEPPELIN)) {
      // Spark and Flink build the class paths of their containers themselves.
      return Map.of();
    }
    List<String> entries = new ArrayList<>();
    entries.add(
        properties.getOrDefault(
            CLASS_PATH, inContainer || inPod ? "" : environment.getOrDefault(CLASS_PATH, "")));
    // On a shared machine, any user could write the path of a pod, or a relative one.
    entries.add(inPod ? PodJar.IN_POD.toString() : "");
    entries.add(inContainer ? SMALL : jar.get().toString());
    entries.removeIf(String::isEmpty);
    return Map.of(CLASS_PATH, String.join(":", entries));
  }
}
