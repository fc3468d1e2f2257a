// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.dynamic.ClassFileLocator;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;

/** Reads the module's own class files, starting from the classes that Zeppelin calls. */
final class OwnClasses {

  private static final String OWN = "org.apache.zeppelin.clustering.";
  private static final String SHADED = OWN + "shaded.";
  private static final String STARTER = OWN + "zeppelin.ZeppelinStarter";

  private OwnClasses() {}

  static boolean isOwn(String type) {
    return type.startsWith(OWN);
  }

  /**
   * Returns the references of every own class that can run with one build of Zeppelin, by class
   * name. Adapter classes for other builds are left out.
   *
   * @param entries the advice and adapter classes for this build
   */
  static Map<String, References> reachedFrom(Set<String> entries) {
    Deque<String> open = new ArrayDeque<>(entries);
    open.add(STARTER);
    Set<String> seen = new HashSet<>(open);
    Releases.adapterClasses().forEach(adapter -> seen.add(adapter.type()));
    Map<String, References> found = new LinkedHashMap<>();
    try (ClassFileLocator files = files()) {
      while (!open.isEmpty()) {
        String name = open.remove();
        References references = References.of(bytes(name, files));
        found.put(name, references);
        for (ZeppelinMember member : references.members()) {
          String type = member.type();
          if (isOwn(type)
              && !type.startsWith(SHADED)
              && !type.contains(".wire.")
              && seen.add(type)) {
            open.add(type);
          }
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException("Cannot read the class files of zeppelin-cluster", e);
    }
    return found;
  }

  /**
   * Searches the module's jar first: a class loader would search every module of the JDK before.
   */
  private static ClassFileLocator files() throws IOException {
    ClassFileLocator loader = ClassFileLocator.ForClassLoader.of(OwnClasses.class.getClassLoader());
    CodeSource source = OwnClasses.class.getProtectionDomain().getCodeSource();
    if (source == null || !source.getLocation().getPath().endsWith(".jar")) {
      return loader;
    }
    return new ClassFileLocator.Compound(
        ClassFileLocator.ForJarFile.of(new File(URI.create(source.getLocation().toString()))),
        loader);
  }

  private static byte[] bytes(String type, ClassFileLocator files) throws IOException {
    ClassFileLocator.Resolution file = files.locate(type);
    if (!file.isResolved()) {
      throw new IllegalStateException(
          "The jar of zeppelin-cluster is damaged. Missing class: " + type);
    }
    return file.resolve();
  }
}
