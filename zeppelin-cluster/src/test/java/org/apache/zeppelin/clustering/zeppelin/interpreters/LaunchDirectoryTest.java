// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.zeppelin.clustering.notes.SharedFolder;
import org.apache.zeppelin.clustering.notes.WorkingDirectory;
import org.apache.zeppelin.clustering.zeppelin.folders.ParagraphFolders.Need;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which launches enter the shared working directory, and runs their commands. */
public class LaunchDirectoryTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Map<String, String> variables = new HashMap<>();
  private Path shared;

  @Before
  public void mount() throws IOException {
    shared = folder.newFolder("it's a $folder").toPath().toRealPath();
    Files.createDirectory(shared.resolve(SharedFolder.MARK).getParent());
    Files.createFile(shared.resolve(SharedFolder.MARK));
  }

  /** The script has a relative path, as with a relative ZEPPELIN_HOME. */
  private String launch(String text, boolean privileged) throws IOException {
    Path script = Files.writeString(folder.newFile().toPath(), "#!/bin/bash\n" + text);
    assertTrue(script.toFile().setExecutable(true));
    String relative = Path.of("").toAbsolutePath().relativize(script).toString();
    List<String> command = List.of(relative, "-d", "interpreter/sh", "-l", "repo", "-g", "sh");
    ProcessBuilder builder =
        new ProcessBuilder(LaunchDirectory.enter(shared, true, command, variables, privileged));
    builder.environment().putAll(variables);
    byte[] output = builder.redirectErrorStream(true).start().getInputStream().readAllBytes();
    return new String(output, StandardCharsets.UTF_8).strip();
  }

  @Test
  public void thePathsOfTheLaunchKeepTheirMeaning() throws IOException {
    variables.putAll(Map.of("ZEPPELIN_HOME", "z", "ZEPPELIN_LOG_DIR", "logs", "CLASSPATH", "/a:b"));
    variables.put("BASH_ENV", Files.writeString(shared.resolve("env"), "echo once").toString());
    variables.compute("BASH_ENV", (name, path) -> path.replace("$", "\\$"));
    String paths = "~/z ~/logs /a:~/b -d ~/interpreter/sh -l ~/repo -g sh";
    assertEquals(
        "once\n" + shared + "\n" + paths.replace("~", Path.of("").toAbsolutePath().toString()),
        launch("pwd; echo $ZEPPELIN_HOME $ZEPPELIN_LOG_DIR $CLASSPATH $*", false));
  }

  @Test
  public void nothingRunsInAFolderThatWasUnmountedAfterItsCheck() throws IOException {
    Files.delete(shared.resolve(SharedFolder.MARK));
    assertEquals("The working directory " + shared + " is not mounted", launch("echo ran", false));
    shared = shared.resolve("missing");
    assertFalse(launch("echo it ran", false).contains("it ran"));
  }

  /** Zeppelin's script joins the variables in this way. */
  @Test
  public void aPrivilegedLaunchLoadsNoClassFromTheFolder() throws IOException {
    variables.put("CLASSPATH", ":/a");
    String path =
        launch("echo $ZEPPELIN_INTP_CLASSPATH_OVERRIDES:$ZEPPELIN_INTP_CLASSPATH:$CLASSPATH", true);
    assertTrue(path, path.matches("(/[^:]+:)+/a"));
  }

  @Test
  public void onlyLocalProcessesWithFilesNeedTheFolder() throws IOException {
    Map<String, String> client = Map.of("spark.master", "yarn");
    assertTrue(needs("python", "Standard", Map.of()));
    assertTrue(needs("spark", "Spark", client));
    assertTrue(needs("jdbc", "Standard", Map.of("default.url", "jdbc:sqlite:sales.db")));
    assertFalse(needs("jdbc", "Standard", Map.of("default.url", "jdbc:postgresql://db/")));
    assertFalse(needs("md", "Standard", Map.of()));
    assertFalse(needs("python", "Yarn", Map.of()));
    assertFalse(needs("python", "K8sStandard", Map.of()));
    assertFalse(needs("spark", "Spark", Map.of("spark.master", "yarn-cluster")));
    assertFalse(needs("spark", "Spark", Map.of("spark.submit.deployMode", "cluster")));
    assertFalse(needs("flink", "Flink", Map.of("flink.execution.mode", "yarn-application")));
  }

  /** While the folder is down, a launch is either refused or does not touch it. */
  private boolean needs(String group, String launcher, Map<String, String> properties)
      throws IOException {
    InterpreterSetting setting = mock(InterpreterSetting.class);
    when(setting.getGroup()).thenReturn(group);
    when(setting.getOption()).thenReturn(new InterpreterOption());
    when(setting.getJavaProperties()).thenReturn(new Properties());
    when(setting.getLauncherPlugin(any())).thenReturn(launcher + "InterpreterLauncher");
    WorkingDirectory down = mock(WorkingDirectory.class);
    when(down.obstacle()).thenReturn(Optional.of("has no folder"));
    LaunchDirectory directory = new LaunchDirectory(Optional.of(down));
    if (LaunchDirectory.isNeeded(setting, properties)) {
      assertThrows(IOException.class, () -> directory.overrides(setting, properties));
      return true;
    }
    variables.putAll(directory.overrides(setting, properties));
    assertFalse(LaunchDirectory.isInShared(variables));
    assertNotEquals(Need.ALL, LaunchDirectory.need(variables));
    return false;
  }
}
