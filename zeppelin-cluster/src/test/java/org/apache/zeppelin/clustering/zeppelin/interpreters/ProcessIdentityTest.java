// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.Test;

public class ProcessIdentityTest {

  private static final String MAIN =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer";

  private static void names(String group, String port, String... command) {
    assertEquals(Optional.of(port), ProcessIdentity.argument(List.of(command), 1));
    assertEquals(Optional.of(group), ProcessIdentity.argument(List.of(command), 2));
  }

  @Test
  public void portAndGroupAreReadFromTheCommandLine() {
    names("md-shared", "4000", "java", "-cp", "x", MAIN, "127.0.0.1", "4000", "md-shared", ":");
    names("md-shared", "4000", "java", "-cp", "x", MAIN, "127.0.0.1", "4000", "md-shared");
    names(
        "spark-shared",
        "4000",
        "java",
        "org.apache.spark.deploy.SparkSubmit",
        "--class",
        MAIN,
        "--conf",
        "a=b",
        "/opt/spark-interpreter.jar",
        "127.0.0.1",
        "4000",
        "spark-shared",
        ":");
    assertEquals(Optional.empty(), ProcessIdentity.argument(List.of("java", "-cp", "x", "A"), 2));
  }

  @Test
  public void processLaunchedByThisServerIsRecognised() throws Exception {
    Process process = new ProcessBuilder("sleep", "60").start();
    try {
      assertTrue(ProcessIdentity.launchedHere(process.pid(), false));
      long parent = ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(1L);
      assertFalse(ProcessIdentity.launchedHere(parent, false));
      assertTrue(ProcessIdentity.launchedHere(parent, true));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
