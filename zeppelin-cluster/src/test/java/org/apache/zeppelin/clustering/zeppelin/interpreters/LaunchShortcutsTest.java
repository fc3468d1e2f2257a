// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** A JVM is saved only if the files leave no doubt about its result. */
public class LaunchShortcutsTest {

  private static final String SCRIPT = "/zeppelin/bin/interpreter.sh";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path write(String file, String content) throws IOException {
    return TestFiles.write(folder.getRoot().toPath().resolve(file), content);
  }

  private Optional<String> scalaOf(String home, String... jars) throws IOException {
    assertTrue(write(home + "/bin/spark-submit", "").toFile().setExecutable(true));
    for (String jar : jars) {
      write(home + "/jars/" + jar, "");
    }
    return LaunchShortcuts.scalaVersion(folder.getRoot() + "/" + home);
  }

  @Test
  public void scalaVersionIsThatOfTheOnlyLibrary() throws Exception {
    assertEquals(
        Optional.of("2.12"), scalaOf("a", "scala-library-2.12.18.jar", "scala-xml_2.13-2.1.0.jar"));
    assertEquals(Optional.of("2.13"), scalaOf("b", "scala-library-2.13.8.jar"));
  }

  @Test
  public void unusualSparkIsLeftToZeppelin() throws Exception {
    assertEquals(Optional.empty(), scalaOf("none"));
    assertEquals(Optional.empty(), scalaOf("old", "scala-library-2.11.12.jar"));
    assertEquals(Optional.empty(), scalaOf("two", "scala-library-2.12.1.jar", "scala-library.jar"));
    write("broken/jars/scala-library-2.12.18.jar", "");
    assertEquals(Optional.empty(), LaunchShortcuts.scalaVersion(folder.getRoot() + "/broken"));
    assertEquals(Optional.empty(), LaunchShortcuts.scalaVersion(null));
  }

  private boolean downloads(String runner, String localRepo) {
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getAbsoluteDir("bin/interpreter.sh")).thenReturn(SCRIPT);
    when(configuration.getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO))
        .thenReturn(folder.getRoot() + "/served");
    Map<String, String> environment = new HashMap<>();
    String used = folder.getRoot() + "/" + localRepo;
    LaunchShortcuts.skipNeedlessDownload(
        new ExecRemoteInterpreterProcess(
            1, "localhost", ":", "jdbc", used, environment, 1, 1, "db", "group", false, runner),
        configuration);
    return environment.isEmpty();
  }

  @Test
  public void downloaderRunsIfItWouldChangeAFile() throws Exception {
    assertFalse("no libraries", downloads(SCRIPT, "used"));
    write("served/db/a.jar", "new");
    assertFalse("the same folder", downloads(SCRIPT, "served/db"));
    assertTrue("missing", downloads(SCRIPT, "used"));
    write("used/a.jar", "old");
    assertTrue("changed", downloads(SCRIPT, "used"));
    write("used/a.jar", "new");
    write("used/notes.txt", "");
    assertFalse("equal", downloads(SCRIPT, "used"));
    write("used/b.jar", "");
    assertTrue("removed", downloads(SCRIPT, "used"));
  }

  @Test
  public void otherRunnersKeepTheDownloader() {
    assertTrue(downloads("/zeppelin/bin/over-ssh.sh", "used"));
  }
}
