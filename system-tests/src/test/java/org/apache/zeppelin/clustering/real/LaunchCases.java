// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeFalse;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests which JVMs start before an interpreter process. Scripts in their place record the calls.
 */
public class LaunchCases {

  @ClassRule public static final SharedServers SHARED = OneServerIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static Path dir;
  private static RealCluster cluster;

  @BeforeClass
  public static void up() {
    cluster = SHARED.cluster();
    dir = SHARED.dir();
  }

  /** Creates a folder with a program in bin that appends its arguments to the file "calls". */
  private static Path home(String program, String then) throws IOException {
    Path home = FOLDER.newFolder().toPath();
    Path script = Files.createDirectory(home.resolve("bin")).resolve(program);
    Path calls = Files.createFile(home.resolve("calls"));
    Files.writeString(script, "#!/bin/sh\necho \"$*\" >>'" + calls + "'\n" + then + "\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    return home;
  }

  private static long calls(Path home, String argument) throws IOException {
    return Files.readAllLines(home.resolve("calls")).stream()
        .filter(call -> call.contains(argument))
        .count();
  }

  @Test
  public void sparkIsAskedForItsScalaVersionOnlyIfItsJarsDoNotShowIt() throws Exception {
    Path spark = home("spark-submit", "exit 1");
    Path library =
        Files.createFile(
            Files.createDirectory(spark.resolve("jars")).resolve("scala-library-2.13.8.jar"));
    // In this mode, all releases submit the jar of that version, or fail without its folder.
    cluster.changeSetting(
        1,
        "spark",
        setting -> {
          ZeppelinClient.setProperty(setting, "SPARK_HOME", spark.toString());
          ZeppelinClient.setProperty(setting, "spark.master", "yarn");
          ZeppelinClient.setProperty(setting, "spark.submit.deployMode", "cluster");
        });
    cluster.awaitSetting(1, "spark");
    RealCluster.Outcome outcome = cluster.run(1, "%spark select 1");
    assertEquals(0, calls(spark, "--version"));
    String seen = outcome.text + cluster.log(1) + Files.readString(spark.resolve("calls"));
    assertTrue(outcome.text, seen.contains("spark/scala-2.13"));

    Files.delete(library);
    cluster.run(1, "%spark select 1");
    assertTrue(calls(spark, "--version") > 0);
  }

  @Test
  public void downloaderStartsOnlyIfALibraryIsMissing() throws Exception {
    assumeFalse(
        "only the script of a release has the downloader",
        System.getProperty("cluster.zeppelin", "").isEmpty());
    Path java = home("java", "exec '" + Launcher.JAVA + "/bin/java' \"$@\"");
    JsonObject library = new JsonObject();
    Path jar = Files.writeString(FOLDER.getRoot().toPath().resolve("library.jar"), "content");
    library.addProperty("groupArtifactVersion", jar.toString());
    library.add("exclusions", new JsonArray());
    cluster.changeSetting(
        1,
        "sample",
        setting -> {
          ZeppelinClient.setProperty(setting, "JAVA_HOME", java.toString());
          setting.getAsJsonArray("dependencies").add(library);
        });
    cluster.awaitSetting(1, "sample");
    cluster.run(1, "%sample pid").success();
    assertEquals(1, calls(java, "RemoteInterpreterDownloader"));
    assertEquals("content", Files.readString(dir.resolve("n1/local-repo/sample/library.jar")));

    cluster.put(1, "/interpreter/setting/restart/sample", null);
    cluster.run(1, "%sample pid").success();
    assertEquals(2, calls(java, "RemoteInterpreterServer"));
    assertEquals(1, calls(java, "RemoteInterpreterDownloader"));
  }
}
