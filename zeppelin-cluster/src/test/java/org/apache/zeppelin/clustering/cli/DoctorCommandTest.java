// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Runs the command on a directory with the Zeppelin of the class path. */
@Category(Slow.class)
public class DoctorCommandTest extends Terminal {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path home;

  @Before
  public void install() throws Exception {
    home = folder.getRoot().toPath();
    folder.newFolder("conf");
    folder.newFolder("notebook");
    folder.newFolder("interpreter", "md");
    Path lib = folder.newFolder("lib").toPath();
    for (Path jar : MembersPageTest.jars()) {
      Files.createSymbolicLink(lib.resolve(jar.getFileName()), jar);
    }
  }

  private void set(String setting) throws Exception {
    Files.writeString(home.resolve("conf/zeppelin-env.sh"), setting);
  }

  private int run(String... arguments) {
    out.getBuffer().setLength(0);
    return execute(Ticker.SYSTEM, arguments);
  }

  @Test
  public void findsDifferencesBetweenServers() throws Exception {
    // The running server has its JMX port open.
    try (ServerSocket jmx = new ServerSocket(0)) {
      set(
          "export ZEPPELIN_CLUSTER_ADDR=localhost:"
              + FreePorts.one()
              + "\nJAVA_OPTS=' -javaagent:missing.jar -Dzeppelin.notebook.public=false'\n"
              + "ZEPPELIN_JAVA_OPTS='-Dcom.sun.management.jmxremote.authenticate=false"
              + " -Dcom.sun.management.jmxremote.ssl=false -Dcom.sun.management.jmxremote.port="
              + jmx.getLocalPort()
              + "'");
      assertEquals(out + err.toString(), 0, run("doctor", "--facts", home.toString()));
    }
    Json facts = Json.parse(out.toString());
    assertEquals("false", facts.get("settings").get("zeppelin.notebook.public").text());
    assertEquals("[\"md\"]", facts.get("interpreters").toString());
    Path other = folder.newFile().toPath();
    Files.writeString(other, out.toString().replace("\"md\"", "\"md\",\"sh\""));
    int status = run("doctor", home.toString(), "--compare", other.toString());
    assertEquals(out.toString(), ExitStatus.PROBLEM, status);
    assertTrue(out.toString(), out.toString().contains("Interpreters missing on localhost"));
  }

  /** The installation hides its settings from interpreter processes, but not from this command. */
  @Test
  public void readsTheSettingsOfTheInstallation() throws Exception {
    Path release = folder.newFolder("release").toPath();
    for (String file : List.of("lib/any.jar", "bin/common.sh", "bin/interpreter.sh")) {
      Files.createDirectories(release.resolve(file).getParent());
      Files.createFile(release.resolve(file));
    }
    Path jar = release.resolve("zeppelin-cluster-1.jar");
    try (ZipOutputStream module = new ZipOutputStream(Files.newOutputStream(jar))) {
      module.putNextEntry(new ZipEntry("org/apache/zeppelin/clustering/hooks/Agent.class"));
    }
    Path secrets = Files.writeString(folder.newFile().toPath(), "zeppelin.notebook.public=false");
    Process install =
        new ProcessBuilder(
                "bash",
                Path.of(
                        System.getProperty("basedir", "zeppelin-cluster"),
                        "../distribution/bin/install.sh")
                    .toString(),
                "--no-verify",
                "--jar",
                jar.toString(),
                "--conf",
                home.resolve("conf").toString(),
                "--set",
                "zeppelin.cluster.addr=localhost:" + FreePorts.one(),
                "--set",
                "zeppelin.notebook.cron.enable=true",
                "--set-from",
                secrets.toString(),
                release.toString())
            .inheritIO()
            .start();
    assertEquals(0, install.waitFor());
    assertEquals(out + err.toString(), 0, run("doctor", "--facts", home.toString()));
    Json settings = Json.parse(out.toString()).get("settings");
    assertEquals("true", settings.get("zeppelin.notebook.cron.enable").text());
    assertEquals("false", settings.get("zeppelin.notebook.public").text());
  }

  @Test
  public void explainsAnInvalidSetting() throws Exception {
    set("export ZEPPELIN_CLUSTER_ADDR=localhost");
    assertEquals(ExitStatus.PROBLEM, run("doctor", home.toString()));
    assertTrue(out.toString(), out.toString().contains("'localhost' has no port"));
  }

  @Test
  public void refusesOtherDirectoriesAndFiles() throws Exception {
    assertEquals(ExitStatus.USAGE, run("doctor", home.resolve("conf").toString()));
    String file = Files.writeString(folder.newFile().toPath(), "{}").toString();
    assertEquals(ExitStatus.USAGE, run("doctor", home.toString(), "--compare", file));
    assertTrue(err.toString(), err.toString().contains("has no facts of a server"));
  }
}
