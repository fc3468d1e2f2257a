// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/**
 * Refuses a launcher whose plugin lacks a method for one of its hooks. Each plugin has its own
 * class loader, so the check at the start does not see it. Thread-safe.
 */
public final class LauncherCheck {

  private LauncherCheck() {}

  /**
   * Reads class files only for launchers that need hooks.
   *
   * @throws IOException if a hook does not apply, with a message for the user
   */
  public static void require(Class<?> launcher) throws IOException {
    for (Hook hook : Hooks.all()) {
      if (hook.isNeededBy(launcher) && !applies(hook, launcher.getClassLoader())) {
        throw new IOException(
            "Cannot start the interpreter: zeppelin-cluster does not support the plugin "
                + launcher.getSimpleName()
                + " of this Zeppelin. The module needs "
                + hook.type()
                + "."
                + hook.signature()
                + " to "
                + hook.purpose()
                + ". Use another launcher, or a supported release of Zeppelin");
      }
    }
  }

  private static boolean applies(Hook hook, ClassLoader plugin) {
    TypePool.Resolution type =
        TypePool.Default.WithLazyResolution.of(ClassFileLocator.ForClassLoader.of(plugin))
            .describe(hook.type());
    return type.isResolved() && hook.appliesTo(type.resolve());
  }
}
