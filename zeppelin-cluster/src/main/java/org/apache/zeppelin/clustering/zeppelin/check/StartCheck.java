// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.util.List;
import java.util.stream.Collectors;
import net.bytebuddy.dynamic.ClassFileLocator;
import org.apache.zeppelin.clustering.hooks.Hooks;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the start if Zeppelin lacks a member that the module uses. */
public final class StartCheck {

  private static final Logger LOGGER = LoggerFactory.getLogger(StartCheck.class);

  private StartCheck() {}

  /**
   * Compares names, then loads every class that has hooks. The agent ends the JVM if it cannot
   * weave a class. Loading moves this to the start, instead of the time when Zeppelin first needs
   * the class.
   *
   * @param version version of Zeppelin, for the error message
   * @param loader class loader of Zeppelin's classes
   * @throws StartRefusedException if members are missing; the message lists them and their purpose
   */
  public static void require(String version, ClassLoader loader) {
    ClassFileLocator files =
        new ClassFileLocator.Compound(
            ClassFileLocator.ForClassLoader.of(loader),
            ClassFileLocator.ForClassLoader.ofPlatformLoader());
    List<String> missing =
        Verification.ofNames(files).stream()
            .filter(use -> !use.satisfied())
            .map(StartCheck::sentence)
            .collect(Collectors.toList());
    if (!missing.isEmpty()) {
      throw new StartRefusedException(
          "zeppelin-cluster does not support Zeppelin "
              + version
              + ". Missing members: "
              + String.join("; ", missing)
              + ". Use a release that the README of zeppelin-cluster lists, or remove"
              + " zeppelin.cluster.addr to start without a cluster.");
    }
    Hooks.types().forEach(type -> load(type, loader));
  }

  private static void load(String type, ClassLoader loader) {
    try {
      Class.forName(type, false, loader);
    } catch (ClassNotFoundException e) {
      LOGGER.debug("Class not in this release of Zeppelin class={}", type);
    } catch (LinkageError e) {
      LOGGER.warn("Class of Zeppelin not loaded class={}", type, e);
    }
  }

  private static String sentence(ZeppelinUse use) {
    return use.forms().stream().map(StartCheck::form).collect(Collectors.joining(" or "))
        + " (to "
        + use.purpose()
        + ")";
  }

  private static String form(ZeppelinUse.Form form) {
    return form.problem().isEmpty() ? form.toString() : form + " does not match: " + form.problem();
  }
}
