// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;

/**
 * Loads the classes of this project again, and redirects some of their calls of the JDK to this
 * package: those that lock, wait, start threads, read a clock or use a file.
 */
public final class WovenClasses extends ClassLoader {

  private static final String OWN = "org.apache.zeppelin.clustering.";
  private static final String RUNTIME = WovenClasses.class.getPackageName() + ".";

  private final Set<String> without;

  /**
   * @param without methods to disable, as {@code Type.method}, to check that the simulation finds
   *     the resulting defect; a disabled method with a result returns true, empty or null
   */
  public WovenClasses(String... without) {
    super(WovenClasses.class.getClassLoader());
    this.without = Set.of(without);
  }

  private static boolean woven(String name) {
    return name.startsWith(OWN)
        && !name.startsWith(RUNTIME)
        && !name.contains(".wire.")
        && !name.contains(".shaded.");
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!woven(name)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? weave(name) : loaded;
    }
  }

  private Class<?> weave(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = Weaver.weave(in.readAllBytes(), without);
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
