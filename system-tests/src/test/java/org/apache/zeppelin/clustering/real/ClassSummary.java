// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.runner.Description;
import org.junit.runner.Result;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/**
 * Writes what the test class of this JVM has cost and skipped into {@code -Dcluster.summary=DIR},
 * for {@code .ci/run}. The first line has seconds, starts of clusters, starts of servers, and the
 * class.
 */
public final class ClassSummary extends RunListener {

  private final long began = System.nanoTime();
  private final List<String> skipped = new ArrayList<>();
  private String name = "";

  private static String simpleName(Description test) {
    return test.getClassName().substring(test.getClassName().lastIndexOf('.') + 1);
  }

  @Override
  public void testSuiteStarted(Description suite) {
    if (name.isEmpty() && suite.getTestClass() != null) {
      name = simpleName(suite);
    }
  }

  @Override
  public void testAssumptionFailure(Failure failure) {
    Description test = failure.getDescription();
    String method = test.getMethodName() == null ? "" : "." + test.getMethodName();
    String reason = String.valueOf(failure.getMessage()).replaceAll("\\s+", " ");
    skipped.add("skipped " + simpleName(test) + method + ": " + reason);
  }

  @Override
  public void testRunFinished(Result result) throws IOException {
    List<String> lines = new ArrayList<>(skipped);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
    lines.add(
        0, seconds + " " + StartedClusters.CLUSTERS + " " + StartedClusters.SERVERS + " " + name);
    Path dir = Files.createDirectories(Path.of(System.getProperty("cluster.summary")));
    Files.write(dir.resolve(name + ".txt"), lines);
  }
}
