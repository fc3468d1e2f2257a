// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** A JVM is saved only if the files leave no doubt about its result. */
public class LaunchShortcutsTest {

  private static final String SCRIPT = "bin/interpreter.sh";
  private static final String CALL = "downloadInterpreterLibraries";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Map<String, String> environment = new HashMap<>();
  private String script;
  private Path directory;

  @Before
  public void install() throws IOException {
    script = script(SCRIPT, CALL);
    // Bash expands the name of its startup file.
    directory = folder.newFolder("a $b `c` \"d\" \\e").toPath();
  }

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

  /**
   * Writes a script whose function, as in Zeppelin after 0.12.1, uses no inherited variable. Its
   * alias is one of a site's profile, which a script ignores.
   */
  private String script(String name, String call) throws IOException {
    return write(
            name,
            "LOCAL_INTERPRETER_REPO=$1\n"
                + "alias echo='echo aliased'\n"
                + "function downloadInterpreterLibraries() {\n  echo download\n}\n"
                + "false\n(($? == 1)) || echo status changed\n"
                + call
                + "\necho \"launch${BASH_ENV-}\"\n")
        .toString();
  }

  private boolean downloads(String runner, String localRepo) throws Exception {
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getAbsoluteDir(SCRIPT)).thenReturn(folder.getRoot() + "/" + SCRIPT);
    when(configuration.getAbsoluteDir(ConfVars.ZEPPELIN_DEP_LOCALREPO))
        .thenReturn(folder.getRoot() + "/served");
    Map<String, String> variables = new HashMap<>(environment);
    String used = folder.getRoot() + "/" + localRepo;
    LaunchShortcuts.skipNeedlessDownload(
        new ExecRemoteInterpreterProcess(
            1, "localhost", ":", "jdbc", used, variables, 1, 1, "db", "group", false, runner),
        configuration,
        directory);

    ProcessBuilder bash = new ProcessBuilder("bash", runner, used).redirectErrorStream(true);
    bash.environment().remove("BASH_ENV");
    bash.environment().putAll(variables);
    String said = new String(bash.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String launch = "launch" + environment.getOrDefault("BASH_ENV", "") + "\n";
    assertTrue(said, said.equals(launch) || said.equals("download\n" + launch));
    return !said.equals(launch);
  }

  @Test
  public void downloaderRunsIfItWouldChangeAFile() throws Exception {
    assertFalse("no libraries", downloads(script, "used"));
    assertTrue(Files.isDirectory(folder.getRoot().toPath().resolve("used")));
    write("served/db/a.jar", "new");
    assertFalse("the same folder", downloads(script, "served/db"));
    assertTrue("missing", downloads(script, "used"));
    write("used/a.jar", "old");
    assertTrue("changed", downloads(script, "used"));
    write("used/a.jar", "new");
    write("used/notes.txt", "");
    assertFalse("equal", downloads(script, "used"));
    write("used/b.jar", "");
    assertTrue("removed", downloads(script, "used"));
  }

  @Test
  public void otherRunnersKeepTheDownloader() throws Exception {
    assertTrue(downloads(script("bin/over-ssh.sh", CALL), "used"));
  }

  @Test
  public void aScriptThatCallsTheFunctionInAnotherWayIsLeftAlone() throws Exception {
    assertTrue(downloads(script(SCRIPT, CALL + " --all"), "used"));
  }

  @Test
  public void theStartupFileOfASiteIsKept() throws Exception {
    environment.put("BASH_ENV", write("site.sh", "").toString());
    assertTrue(downloads(script, "used"));
  }

  @Test
  public void theLaunchGoesOnIfTheStartupFileCannotBeWritten() throws Exception {
    Files.delete(directory);
    assertTrue(downloads(script, "used"));
  }
}
