// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering;

import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Request;
import org.junit.runner.Result;
import org.junit.runner.manipulation.Filter;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/**
 * Runs one test class for {@code .ci/run}, which reads the lines that begin with "failed" and
 * "skipped". The argument is {@code CLASS}, {@code CLASS#METHOD}, or {@code CLASS#!METHOD} for the
 * other methods. The exit status is 1 if a case fails, or if there is no case.
 */
@ForJava11
public final class ClassRun extends RunListener {

  private ClassRun() {}

  public static void main(String[] arguments) throws ReflectiveOperationException {
    JUnitCore junit = new JUnitCore();
    junit.addListener(new ClassRun());
    for (String name : System.getProperty("test.listeners", "").split(",", -1)) {
      if (!name.isEmpty()) {
        junit.addListener((RunListener) Class.forName(name).getConstructor().newInstance());
      }
    }
    // Tests can leave threads that are no daemons.
    System.exit(junit.run(request(arguments[0])).wasSuccessful() ? 0 : 1);
  }

  /** JUnit reports a class or a selection without cases as a failure. */
  static Request request(String argument) throws ClassNotFoundException {
    String[] parts = argument.split("#", 2);
    Request all = Request.aClass(Class.forName(parts[0], false, ClassRun.class.getClassLoader()));
    if (parts.length == 1) {
      return all;
    }
    boolean others = parts[1].startsWith("!");
    String method = parts[1].substring(others ? 1 : 0);
    return all.filterWith(
        new Filter() {
          @Override
          public boolean shouldRun(Description test) {
            return test.isSuite() || method.equals(test.getMethodName()) != others;
          }

          @Override
          public String describe() {
            return parts[1];
          }
        });
  }

  @Override
  public void testStarted(Description test) {
    report("started " + name(test));
  }

  @Override
  public void testFailure(Failure failure) {
    report("failed " + name(failure.getDescription()) + ": " + failure.getTrimmedTrace());
  }

  @Override
  public void testAssumptionFailure(Failure failure) {
    String reason = String.valueOf(failure.getMessage()).replaceAll("\\s+", " ");
    report("skipped " + name(failure.getDescription()) + ": " + reason);
  }

  @Override
  public void testIgnored(Description test) {
    report("skipped " + name(test) + ": ignored");
  }

  @Override
  public void testRunFinished(Result result) {
    report("cases " + result.getRunCount());
  }

  /** A test may have printed half a line. */
  private static void report(String line) {
    System.out.println("\n" + line);
  }

  private static String name(Description test) {
    String type = test.getClassName().substring(test.getClassName().lastIndexOf('.') + 1);
    return test.getMethodName() == null ? type : type + "." + test.getMethodName();
  }
}
