// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths at which an interpreter process may find the module's classes on its machine. */
final class ProcessJars {

  /** The small jar. Its name is the same in all releases, so that an upgrade only replaces it. */
  static final String SMALL = "zeppelin-cluster.process";

  /** A distribution that is built with -Pcluster has the module's archive there. */
  private static final String ARCHIVE = "../zeppelin-cluster/lib/";

  private ProcessJars() {}

  static List<String> present() {
    return beside(module());
  }

  /** The file that travels with a launch; empty if the installation lacks it. */
  static Optional<Path> small() {
    return small(module()).findFirst();
  }

  private static Stream<Path> small(Path module) {
    return Stream.of(SMALL, ARCHIVE + SMALL)
        .map(name -> module.resolveSibling(name).normalize())
        .filter(Files::exists);
  }

  static Path module() {
    return Path.of(
        URI.create(
            ProcessJars.class.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /**
   * Returns the paths, best first. The module itself has the classes too. YARN puts the files of a
   * launch into the working directory.
   */
  static List<String> beside(Path module) {
    return Stream.concat(small(module), Stream.of(module, Path.of(SMALL)))
        .map(path -> path.normalize().toString())
        .distinct()
        .collect(Collectors.toList());
  }
}
