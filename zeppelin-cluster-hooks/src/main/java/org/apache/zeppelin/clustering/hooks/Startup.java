// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.ServiceLoader;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the module together with Zeppelin, if the settings enable the cluster. */
@TouchesZeppelin("become a member when the server is complete")
public final class Startup {

  private static final Logger LOGGER = LoggerFactory.getLogger(Startup.class);
  private static final int EXIT_CODE = 78;

  /** EX_TEMPFAIL of sysexits.h. */
  private static final int RESTART_CODE = 75;

  /** As bytes, because writing text needs memory. */
  private static final byte[] HEAP_FULL =
      "Zeppelin exits, and must be started again: its heap is full. Raise -Xmx in ZEPPELIN_MEM\n"
          .getBytes(StandardCharsets.UTF_8);

  private static final byte[] TOO_SLOW =
      "Zeppelin exits, and must be started again: it hangs, as with a full heap or a hanging disk\n"
          .getBytes(StandardCharsets.UTF_8);

  /** The last saves take up to 10 s. */
  private static final long EXIT_MILLIS = 12_000;

  /**
   * In a heap that is nearly full, other threads can hold the locks of the log and the console for
   * minutes. Created in advance, because that needs memory.
   */
  private static final Thread DEADLINE = new Thread(Startup::haltLater, "cluster-exit");

  /** On Java 25, {@code System.err} needs memory even for bytes. */
  private static final FileOutputStream ERRORS = new FileOutputStream(FileDescriptor.err);

  private Startup() {}

  /**
   * True if the settings enable the cluster.
   *
   * @throws RuntimeException if Zeppelin's settings cannot be read
   */
  static boolean isWanted() {
    return starter().isWanted();
  }

  /** Called at the start of Zeppelin's main method. Ends the JVM if the module cannot start. */
  public static void begin() {
    try {
      ClusterStarter starter = starter();
      Optional<Cluster> cluster = starter.create();
      if (cluster.isPresent()) {
        ClusterHooks.set(cluster.get());
        starter.start();
      }
    } catch (RuntimeException | LinkageError e) {
      refuse(e);
    }
  }

  /** Called when Zeppelin is ready. Ends the JVM if this server cannot become a member. */
  public static void complete(Notebook notebook, NoteManager notes, NotebookRepo storage) {
    Cluster cluster = ClusterHooks.cluster();
    if (cluster == null) {
      return;
    }
    try {
      cluster.complete(notebook, notes, storage);
    } catch (RuntimeException | LinkageError e) {
      refuse(e);
    }
  }

  /**
   * Ends the JVM, because a cluster with a missing hook would work only in part. Uses no logger,
   * because the logging classes may be loading at this time.
   */
  static void cannotHook(String what, Throwable cause) {
    // The message comes last, where it is easiest to see.
    cause.printStackTrace();
    System.err.println(
        "Zeppelin does not start: zeppelin-cluster cannot hook into "
            + what
            + ": "
            + (cause.getMessage() == null ? cause : cause.getMessage())
            + ". Use a release that the README of zeppelin-cluster lists, or remove"
            + " zeppelin.cluster.addr to start without a cluster.");
    Runtime.getRuntime().halt(EXIT_CODE);
  }

  private static ClusterStarter starter() {
    return ServiceLoader.load(ClusterStarter.class, Startup.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "The hooks of zeppelin-cluster are in this Zeppelin, but the module is"
                        + " missing: put zeppelin-cluster-<version>.jar into Zeppelin's lib"));
  }

  /**
   * Ends the JVM within 12 s, with a status on which systemd and Kubernetes start it again. A
   * second caller waits for that end.
   *
   * @param lastWork runs after the reason is logged; it may fail, or be cut short
   */
  public static synchronized void exitForRestart(String why, Runnable lastWork) {
    try {
      startDeadline();
      LOGGER.error("Zeppelin exits, and must be started again: {}", why);
      System.err.println("Zeppelin exits, and must be started again: " + why);
      lastWork.run();
    } catch (OutOfMemoryError e) {
      print(HEAP_FULL);
    } finally {
      // Zeppelin's shutdown hooks would stop interpreter processes that other servers can take
      // over.
      Runtime.getRuntime().halt(RESTART_CODE);
    }
  }

  private static void startDeadline() {
    try {
      DEADLINE.start();
    } catch (OutOfMemoryError noThread) {
      // A lack of threads can be the reason of the exit, which must still be logged.
    }
  }

  private static void haltLater() {
    try {
      Thread.sleep(EXIT_MILLIS);
      print(TOO_SLOW);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Runtime.getRuntime().halt(RESTART_CODE);
    }
  }

  private static void print(byte[] line) {
    try {
      ERRORS.write(line);
    } catch (IOException closed) {
      // The exit status remains.
    }
  }

  /** Logs why this server must not run, and ends the JVM. */
  public static void refuse(Throwable cause) {
    String sentence = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    // Configuration errors need no stack trace.
    boolean explained = cause instanceof StartRefusedException;
    LOGGER.error("Zeppelin does not start: {}", sentence, explained ? null : cause);
    System.err.println("Zeppelin does not start: " + sentence);
    // halt() instead of exit(): Zeppelin is not ready to run its own shutdown hooks.
    Runtime.getRuntime().halt(EXIT_CODE);
  }
}
