// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import com.google.common.base.Throwables;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.bytebuddy.dynamic.ClassFileLocator;
import org.apache.zeppelin.clustering.hooks.Hooks;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the start if Zeppelin lacks a member that the module uses.
 *
 * <p>The main thread creates the module's objects during the check, so their constructors must not
 * write data or open a port.
 */
public final class StartCheck {

  private static final Logger LOGGER = LoggerFactory.getLogger(StartCheck.class);

  private StartCheck() {}

  /**
   * Runs {@link #require} on another thread while the caller creates an object. A failure of the
   * check replaces that of the creation, which a missing member can have caused.
   */
  public static <T> T during(Supplier<T> creation, String version, ClassLoader loader) {
    CompletableFuture<Void> check =
        CompletableFuture.runAsync(
            () -> require(version, loader),
            work -> DaemonThreads.start("cluster-start-check", work));
    try {
      return creation.get();
    } finally {
      await(check);
    }
  }

  private static void await(CompletableFuture<Void> check) {
    try {
      check.join();
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw e;
    }
  }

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
