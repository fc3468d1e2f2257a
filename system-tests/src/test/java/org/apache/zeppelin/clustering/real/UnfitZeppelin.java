// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static net.bytebuddy.matcher.ElementMatchers.fieldType;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberRemoval;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/** A Zeppelin in which a field that a hook reads has another type. */
final class UnfitZeppelin {

  static final String CHANGED = "org.apache.zeppelin.interpreter.remote.RemoteInterpreter";

  private static final String FIELD = "sessionId";

  private UnfitZeppelin() {}

  /** Fills an empty folder, and returns its path. */
  static String create(Path other) throws IOException {
    Path home = InstallScripts.DEV.resolve("home/target/zeppelin");
    link(home, other);
    Files.delete(other.resolve("lib"));
    Path lib = Files.createDirectory(other.resolve("lib"));
    link(home.resolve("lib"), lib);
    Path zengine;
    try (Stream<Path> jars = Files.list(lib)) {
      zengine =
          jars.filter(j -> j.getFileName().toString().startsWith("zeppelin-zengine-"))
              .findFirst()
              .orElseThrow();
    }
    File whole = zengine.toRealPath().toFile();
    Files.delete(zengine);
    try (ClassFileLocator files =
        new ClassFileLocator.Compound(
            ClassFileLocator.ForJarFile.of(whole),
            ClassFileLocator.ForClassLoader.of(UnfitZeppelin.class.getClassLoader()),
            ClassFileLocator.ForClassLoader.ofPlatformLoader())) {
      new ByteBuddy()
          .redefine(TypePool.Default.of(files).describe(CHANGED).resolve(), files)
          .visit(new MemberRemoval().stripFields(named(FIELD).and(fieldType(String.class))))
          .defineField(FIELD, Object.class, Visibility.PRIVATE)
          .make()
          .inject(whole, zengine.toFile());
    }
    return other.toString();
  }

  private static void link(Path from, Path to) throws IOException {
    try (Stream<Path> entries = Files.list(from)) {
      for (Path entry : entries.collect(Collectors.toList())) {
        Files.createSymbolicLink(to.resolve(entry.getFileName()), entry.toAbsolutePath());
      }
    }
  }
}
