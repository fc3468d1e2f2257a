// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import net.bytebuddy.build.Plugin;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;

/**
 * Adds the hooks to Zeppelin when it is built. Byte Buddy's Maven plugin creates and calls this
 * class.
 */
public final class WeavePlugin implements Plugin {

  @Override
  public boolean matches(TypeDescription type) {
    return !Weaving.hooksOf(type).isEmpty();
  }

  @Override
  public DynamicType.Builder<?> apply(
      DynamicType.Builder<?> builder, TypeDescription type, ClassFileLocator classes) {
    if (hasHooks(type, classes)) {
      throw new IllegalStateException(
          type.getName()
              + " still has the hooks of an earlier build, and would get each one twice."
              + " Build with 'mvn clean package'");
    }
    return new Weaving(classes).apply(builder, type);
  }

  /** The plugin changes the compiler's files, and Maven does not compile those again. */
  private static boolean hasHooks(TypeDescription type, ClassFileLocator classes) {
    try {
      return new String(classes.locate(type.getName()).resolve(), StandardCharsets.ISO_8859_1)
          .contains("org/apache/zeppelin/clustering/");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    // There is nothing to close.
  }
}
