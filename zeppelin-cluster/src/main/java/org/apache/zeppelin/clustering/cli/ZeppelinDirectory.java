// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.apache.zeppelin.clustering.zeppelin.check.ReplacedBodies;
import org.apache.zeppelin.clustering.zeppelin.check.Verification;
import org.apache.zeppelin.clustering.zeppelin.check.ZeppelinUse;

/** A Zeppelin installation on disk: an unpacked release or a built source tree. */
final class ZeppelinDirectory {

  /** Zeppelin 0.13 has no {@code zeppelin-zengine}. */
  private static final Pattern SERVER =
      Pattern.compile("zeppelin-(?:zengine|server)-([0-9].*)\\.jar");

  private static final Pattern OTHERS =
      Pattern.compile(".*-(sources|javadoc|tests|original)\\.jar");

  private final Path path;
  private final boolean release;
  private final List<Path> jars;
  private final String version;

  private ZeppelinDirectory(Path path, boolean release, List<Path> jars, String version) {
    this.path = path;
    this.release = release;
    this.jars = jars;
    this.version = version;
  }

  /**
   * @throws IllegalArgumentException if the directory is not a Zeppelin installation
   */
  static ZeppelinDirectory of(Path path) throws IOException {
    List<Path> released = jars(path.resolve("lib"));
    List<Path> jars = released.isEmpty() ? builtJars(path) : released;
    for (Path jar : jars) {
      Matcher server = SERVER.matcher(jar.getFileName().toString());
      if (server.matches()) {
        return new ZeppelinDirectory(path, !released.isEmpty(), jars, server.group(1));
      }
    }
    throw new IllegalArgumentException(
        path
            + " is not a Zeppelin installation: neither lib nor zeppelin-server/target contains a"
            + " zeppelin-server-<version>.jar. Specify an unpacked release or a built source"
            + " tree.");
  }

  private static List<Path> builtJars(Path tree) throws IOException {
    if (!Files.isDirectory(tree)) {
      return List.of();
    }
    List<Path> jars = new ArrayList<>();
    List<Path> libraries = new ArrayList<>();
    try (Stream<Path> modules = Files.list(tree)) {
      for (Path module : modules.sorted().collect(Collectors.toList())) {
        if (module.getFileName().toString().startsWith("zeppelin-")) {
          jars.addAll(jars(module.resolve("target")));
          libraries.addAll(jars(module.resolve("target").resolve("lib")));
        }
      }
    }
    // Last, because they include copies of the modules, which can be outdated.
    jars.addAll(libraries);
    return jars;
  }

  private static List<Path> jars(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().endsWith(".jar"))
          // Apache's archive of 0.11.1 has such files of macOS. They are no jars.
          .filter(file -> !file.getFileName().toString().startsWith("._"))
          .filter(file -> !OTHERS.matcher(file.getFileName().toString()).matches())
          .sorted()
          .collect(Collectors.toList());
    }
  }

  String version() {
    return version;
  }

  /**
   * Returns the members that the module uses, and whether this installation has them.
   *
   * @throws IllegalStateException if the check is impossible because jars are missing
   */
  List<ZeppelinUse> uses() throws IOException {
    try (ClassFileLocator files = files()) {
      return Verification.of(files);
    } catch (TypePool.Resolution.NoSuchTypeException e) {
      throw new IllegalStateException(
          e.getName()
              + ", which Zeppelin "
              + version
              + " needs, was not found in the jars of "
              + (release ? "lib" : "zeppelin-*/target or zeppelin-*/target/lib")
              + " in "
              + path
              + ": "
              + (release
                  ? "unpack the release again"
                  : "build the source tree fully to copy its libraries there"),
          e);
    }
  }

  /** See {@link ReplacedBodies#notCompared}. Empty for a build with {@code -Pcluster}. */
  Optional<List<String>> notCompared() throws IOException {
    try (ClassFileLocator files = files()) {
      return ReplacedBodies.containHooks(files)
          ? Optional.empty()
          : Optional.of(ReplacedBodies.notCompared(files, path));
    }
  }

  /** Reads the class files of the installation and of the JDK. The caller closes the result. */
  private ClassFileLocator files() {
    List<ClassFileLocator> locators = new ArrayList<>();
    for (Path jar : jars) {
      locators.add(jar(jar.toFile()));
    }
    locators.add(ClassFileLocator.ForClassLoader.ofPlatformLoader());
    return new ClassFileLocator.Compound(locators);
  }

  private static ClassFileLocator jar(File jar) {
    try {
      return ClassFileLocator.ForJarFile.of(jar);
    } catch (IOException e) {
      throw new UncheckedIOException(jar + " cannot be read: " + e.getMessage(), e);
    }
  }
}
