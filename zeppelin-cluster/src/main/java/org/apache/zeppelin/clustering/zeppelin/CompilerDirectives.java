// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;
import net.bytebuddy.ByteBuddy;
import org.apache.zeppelin.clustering.zeppelin.check.StartCheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps HotSpot's optimizing compiler, C2, away from the code that finds, checks, weaves and
 * generates classes, and from the derivation of the key. That code is hot only during the start,
 * where its optimization would take a quarter of the processor time. C1 still compiles it, and all
 * other code is compiled as usual.
 *
 * <p>Other options of the JVM are not used. A class data archive saves up to a third of a start,
 * but each new jar needs a minute and 100 MB to create it. Java 25 creates no AOT cache, because
 * Zeppelin's class path has the directory {@code conf}. Compact object headers save no time.
 */
final class CompilerDirectives {

  private static final Logger LOGGER = LoggerFactory.getLogger(CompilerDirectives.class);

  /** Such options can turn C1 off, or have directives of their own. */
  private static final Pattern COMPILER_OPTION =
      Pattern.compile(
          "-XX:[+-]?(Tiered|CompilationMode|CompileCommand|CompilerDirectives|.*JVMCI)");

  /** Beginnings of class names. */
  private static final List<String> START_ONLY =
      List.of(
          ByteBuddy.class.getPackageName(),
          StartCheck.class.getPackageName(),
          "com.sun.crypto.provider.PBKDF2KeyImpl",
          "com.sun.org.apache.xerces",
          "java.lang.ClassLoader",
          "java.lang.classfile",
          "java.lang.constant",
          "java.lang.invoke.InnerClassLambdaMetafactory",
          "java.lang.invoke.InvokerBytecodeGenerator",
          "java.lang.invoke.MethodType",
          "java.net.URLStreamHandler",
          "java.security.SecureClassLoader",
          "java.util.jar",
          "java.util.zip.ZipCoder",
          "java.util.zip.ZipFile",
          "jdk.internal.classfile",
          "jdk.internal.constant",
          "jdk.internal.jimage",
          "jdk.internal.loader",
          "jdk.internal.org.objectweb.asm",
          "sun.instrument",
          "sun.invoke",
          "sun.net.www");

  private CompilerDirectives() {}

  /**
   * Adds the directives to this JVM, unless the administrator has set up its compilers. A failure
   * only makes the start slower.
   */
  static void add(List<String> jvmOptions) {
    if (jvmOptions.stream().anyMatch(option -> COMPILER_OPTION.matcher(option).lookingAt())) {
      return;
    }
    String methods =
        START_ONLY.stream()
            .map(name -> "\"" + name.replace('.', '/') + "*.*\"")
            .collect(Collectors.joining(", "));
    try {
      Path file = Files.createTempFile("zeppelin-cluster-", ".json");
      try {
        Files.writeString(file, "[{match: [" + methods + "], c2: {Exclude: true}}]");
        Object answer = addFrom(file);
        LOGGER.debug("Compiler directives added answer={}", answer);
      } finally {
        Files.delete(file);
      }
    } catch (IOException | JMException | RuntimeException e) {
      LOGGER.info("Compiler directives not added, the start takes longer reason={}", e.toString());
    }
  }

  /** Runs {@code jcmd Compiler.directives_add} in this JVM. */
  private static Object addFrom(Path file) throws JMException {
    return ManagementFactory.getPlatformMBeanServer()
        .invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"),
            "compilerDirectivesAdd",
            new Object[] {new String[] {"\"" + file + "\""}},
            new String[] {String[].class.getName()});
  }
}
