// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.annotation.AnnotationDescription;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.apache.zeppelin.clustering.hooks.Hook;
import org.apache.zeppelin.clustering.hooks.Hooks;

/**
 * Finds changes in the code of Zeppelin that the module skips, or whose result it replaces. A fix
 * in such code has no effect in a cluster, unless the module has it too.
 *
 * <p>Another compiler can generate other instructions from the same source, which causes a needless
 * warning. A build with {@code -Pcluster} is not compared, because its bodies contain the advice.
 */
public final class ReplacedBodies {

  /** The digests of the code that a maintainer has read. */
  private static final String COMPARED = "compared-bodies.txt";

  private static final String SCRIPT = "bin/interpreter.sh";

  private ReplacedBodies() {}

  /** True for a build with {@code -Pcluster}, whose methods cannot be compared. */
  public static boolean containHooks(ClassFileLocator zeppelin) {
    return new ZeppelinClasses(zeppelin)
        .file("org.apache.zeppelin.server.ZeppelinServer")
        .map(file -> new String(file, StandardCharsets.ISO_8859_1))
        .filter(file -> file.contains("org/apache/zeppelin/clustering/"))
        .isPresent();
  }

  /**
   * Returns digest and name of each method or script that is in no compared Zeppelin, as lines for
   * the list of compared ones.
   *
   * @param zeppelin class files of Zeppelin and of the JDK
   * @param home contains Zeppelin's folder bin
   */
  public static List<String> notCompared(ClassFileLocator zeppelin, Path home) throws IOException {
    List<String> lines = new ArrayList<>();
    if (Files.exists(home.resolve(SCRIPT))) {
      String commands =
          Files.readAllLines(home.resolve(SCRIPT), StandardCharsets.ISO_8859_1).stream()
              .map(String::strip)
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .collect(Collectors.joining("\n"));
      lines.add(BodyDigests.of(commands) + " " + SCRIPT);
    }
    digests(new ZeppelinClasses(zeppelin))
        .byName()
        .forEach((name, digest) -> lines.add(digest + " " + name));
    lines.removeAll(compared());
    return lines;
  }

  private static BodyDigests digests(ZeppelinClasses classes) {
    // Loading an advice would need Zeppelin on the class path.
    TypePool own = TypePool.Default.WithLazyResolution.of(Hook.class.getClassLoader());
    BodyDigests digests = new BodyDigests(classes);
    for (Hook hook : Hooks.all()) {
      if (own.describe(hook.adviceType()).resolve().getDeclaredMethods().stream()
          .anyMatch(advice -> skips(advice) || replacesResult(advice))) {
        classes
            .find(hook.type())
            .filter(hook::fits)
            .ifPresent(
                type -> type.getDeclaredMethods().filter(hook.methods()).forEach(digests::add));
      }
    }
    return digests;
  }

  private static boolean skips(MethodDescription advice) {
    AnnotationDescription enter =
        advice.getDeclaredAnnotations().ofType(Advice.OnMethodEnter.class);
    return enter != null
        && !enter.getValue("skipOn").resolve(TypeDescription.class).represents(void.class);
  }

  private static boolean replacesResult(MethodDescription advice) {
    return advice.getParameters().stream()
        .map(parameter -> parameter.getDeclaredAnnotations().ofType(Advice.Return.class))
        .anyMatch(result -> result != null && !result.getValue("readOnly").resolve(Boolean.class));
  }

  private static Set<String> compared() throws IOException {
    try (InputStream list = ReplacedBodies.class.getResourceAsStream(COMPARED)) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .collect(Collectors.toSet());
    }
  }
}
