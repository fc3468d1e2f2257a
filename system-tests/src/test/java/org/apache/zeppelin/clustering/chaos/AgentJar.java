// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.chaos.agent.ChaosAgent;
import org.apache.zeppelin.clustering.chaos.clock.MachineClock;
import org.apache.zeppelin.clustering.metadata.SchemaCheck;

/**
 * Creates the jar of {@link ChaosAgent}, and beside it the jar of {@link MachineClock}, which the
 * boot class loader needs.
 */
final class AgentJar {

  private static final String CLOCK = "chaos-clock.jar";

  private AgentJar() {}

  static Path in(Path dir) {
    return dir.resolve("chaos-agent.jar");
  }

  static void write(Path dir) throws IOException {
    write(dir.resolve(CLOCK), MachineClock.class, Map.of());
    write(
        in(dir),
        ChaosAgent.class,
        Map.of(
            "Premain-Class",
            ChaosAgent.class.getName(),
            "Boot-Class-Path",
            CLOCK,
            "Can-Retransform-Classes",
            "true"),
        SchemaCheck.class);
  }

  /** Writes all classes in the package of {@code one}, and the others. */
  private static void write(
      Path jar, Class<?> one, Map<String, String> attributes, Class<?>... others)
      throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.forEach((name, value) -> manifest.getMainAttributes().putValue(name, value));
    String folder = one.getPackageName().replace('.', '/');
    Path classes = Path.of(one.getProtectionDomain().getCodeSource().getLocation().getPath());
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file, manifest);
        Stream<Path> all = Files.list(classes.resolve(folder))) {
      for (Path each : all.sorted().collect(Collectors.toList())) {
        out.putNextEntry(new JarEntry(folder + "/" + each.getFileName()));
        Files.copy(each, out);
      }
      for (Class<?> other : others) {
        String name = other.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(name));
        try (InputStream bytes = other.getResourceAsStream("/" + name)) {
          bytes.transferTo(out);
        }
      }
    }
  }
}
