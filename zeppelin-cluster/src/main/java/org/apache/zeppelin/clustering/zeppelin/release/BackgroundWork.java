// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;

/**
 * Reports Spark jobs and streaming queries that run without a paragraph. This class runs in the
 * interpreter process.
 */
@TouchesZeppelin("ask a process for work in the background")
final class BackgroundWork {

  private static final String QUERY = "stream execution thread for ";
  private static final String DSTREAM = "RecurringTimer - JobGenerator";
  private static final Pattern PARENT = Pattern.compile("(?m)^PPid:\\s+([0-9]+)$");
  private static final int MOST_NAMES = 20;
  private static final int MOST_NAME_CHARS = 100;

  private BackgroundWork() {}

  /** Returns an empty text only if it is certain that there is no work. */
  static String describe() throws ReflectiveOperationException {
    String streams = streams();
    return !streams.isEmpty()
        ? "streaming queries: " + streams
        : hasJobs() ? "jobs" : hasDriver() ? "drivers" : "";
  }

  /** A query has its thread also between two batches, in any session and language. */
  private static String streams() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith(QUERY) || name.startsWith(DSTREAM))
        .map(name -> name.startsWith(QUERY) ? name.substring(QUERY.length()) : "DStream")
        // The ids follow the name, if the query has one.
        .map(name -> name.replaceFirst(" \\[id = .*", "").replaceFirst("^\\[id = ([^,]*).*", "$1"))
        .map(name -> name.substring(0, Math.min(name.length(), MOST_NAME_CHARS)))
        .sorted()
        .limit(MOST_NAMES)
        .collect(Collectors.joining(", "));
  }

  /** Does not create a context. */
  private static boolean hasJobs() throws ReflectiveOperationException {
    Class<?> contexts;
    try {
      contexts = Class.forName("org.apache.spark.SparkContext$");
    } catch (ClassNotFoundException noSpark) {
      return false;
    }
    Object active = call(contexts.getField("MODULE$").get(null), "getActive");
    return (Boolean) call(active, "isDefined")
        && ((int[]) call(call(call(active, "get"), "statusTracker"), "getActiveJobIds")).length > 0;
  }

  /** PySpark in {@code %python} starts a driver of its own, which cannot be asked for its jobs. */
  private static boolean hasDriver() {
    // Java 8 has no ProcessHandle.
    String own = read("self", "stat").split(" ", 2)[0];
    String[] pids = new File("/proc").list((directory, name) -> name.matches("[0-9]+"));
    return pids != null
        && Arrays.stream(pids)
            .filter(pid -> read(pid, "cmdline").contains("org.apache.spark.deploy.SparkSubmit"))
            .anyMatch(pid -> descends(pid, own));
  }

  private static boolean descends(String pid, String ancestor) {
    Matcher parent = PARENT.matcher(read(pid, "status"));
    return parent.find()
        && (parent.group(1).equals(ancestor) || descends(parent.group(1), ancestor));
  }

  private static String read(String pid, String file) {
    try {
      return new String(
          Files.readAllBytes(Paths.get("/proc", pid, file)), StandardCharsets.ISO_8859_1);
    } catch (IOException ended) {
      return "";
    }
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }
}
