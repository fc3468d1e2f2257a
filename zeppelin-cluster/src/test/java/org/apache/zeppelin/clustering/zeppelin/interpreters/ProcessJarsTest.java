// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which files a server lets interpreter processes load. */
public class ProcessJarsTest {

  private static final String VARIABLE = "ZEPPELIN_INTP_CLASSPATH";
  private static final String JAR = "/lib/zeppelin-cluster.process";

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  @Test
  public void theSmallJarIsFoundInBothKindsOfInstallationButNeverTheModule() throws Exception {
    Path lib = home.newFolder("lib").toPath();
    Path module = Files.createFile(lib.resolve("zeppelin-cluster-0.3.0.jar"));
    assertEquals(Optional.empty(), ProcessJars.beside(module));

    for (Path folder : List.of(lib, home.newFolder("zeppelin-cluster", "lib").toPath())) {
      Path small = Files.createFile(folder.resolve("zeppelin-cluster.process"));
      assertEquals(Optional.of(small), ProcessJars.beside(module));
      Files.delete(small);
    }
    Files.createSymbolicLink(lib.resolve("zeppelin-cluster.process"), module.getFileName());
    assertEquals(Optional.empty(), ProcessJars.beside(module));
  }

  private static String classPath(Map<String, String> setting, YarnLaunch yarn, boolean inPod) {
    return ProcessJars.overrides(
            setting,
            Map.of(VARIABLE, "/server"),
            Optional.of(Path.of(JAR)),
            Optional.ofNullable(yarn),
            inPod)
        .get(VARIABLE);
  }

  @Test
  public void theJarStaysIfSparksLauncherOrTheSitesScriptReplacesTheClassPath() throws Exception {
    ProcessBuilder script =
        new ProcessBuilder(
            "bash",
            "-c",
            "ZEPPELIN_INTP_CLASSPATH=/site; . ../distribution/bin/zeppelin-cluster-server.sh; echo $ZEPPELIN_INTP_CLASSPATH");
    Map<String, String> environment = script.environment();
    environment.put(VARIABLE, "/of/spark-defaults.jar");
    for (int time = 0; time < 2; time++) {
      ProcessJars.keepIn(environment, Path.of(JAR));
      assertEquals("/of/spark-defaults.jar:" + JAR, environment.get(VARIABLE));
    }
    assertEquals(
        "/site:" + JAR + "\n",
        new String(script.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }

  @Test
  public void theClassPathKeepsTheEntriesOfTheSiteAndNamesTheJarWhereTheProcessHasIt() {
    assertEquals("/server:" + JAR, classPath(Map.of(), null, false));
    assertEquals("/setting:" + JAR, classPath(Map.of(VARIABLE, "/setting"), null, false));
    assertEquals("/server:" + JAR, classPath(Map.of(), YarnLaunch.SPARK_CLIENT, false));
    assertEquals("zeppelin-cluster.process", classPath(Map.of(), YarnLaunch.ZEPPELIN, false));
    assertEquals(
        "/tmp/local-repo/zeppelin-cluster.process:" + JAR, classPath(Map.of(), null, true));
    assertNull(classPath(Map.of(), YarnLaunch.SPARK, false));
  }
}
