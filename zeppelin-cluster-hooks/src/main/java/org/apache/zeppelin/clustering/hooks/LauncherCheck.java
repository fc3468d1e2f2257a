// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a launcher if one of its hooks does not fit its plugin. Each plugin has its own class
 * loader, so the check at the start does not see it. Thread-safe.
 */
public final class LauncherCheck {

  private static final Logger LOGGER = LoggerFactory.getLogger(LauncherCheck.class);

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

  private static boolean applies(Hook hook, ClassLoader plugin) throws IOException {
    ClassFileLocator files = ClassFileLocator.ForClassLoader.of(plugin);
    TypePool.Resolution type = TypePool.Default.WithLazyResolution.of(files).describe(hook.type());
    if (!type.isResolved() || !hook.appliesTo(type.resolve())) {
      return false;
    }
    try {
      // The agent ends the server if it cannot do the same when the class is loaded.
      return new Weaving(files).weave(hook.type(), files.locate(hook.type()).resolve()).isPresent();
    } catch (RuntimeException e) {
      LOGGER.warn("Hooks do not fit the class of a plugin class={}", hook.type(), e);
      return false;
    }
  }
}
