// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.zeppelin.folders.ServerFiles;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which launches a server with logins accepts. */
public class ConfinedLaunchesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final ZeppelinConfiguration zeppelin = mock(ZeppelinConfiguration.class);
  private Path home;
  private Path shiro;
  private Config settings;

  @Before
  public void install() throws IOException {
    home = folder.getRoot().toPath();
    shiro = Files.createFile(folder.newFolder("conf").toPath().resolve("shiro.ini"));
    settings = Config.DEFAULTS.with(Settings.DIR, folder.newFolder("cluster").toPath());
    when(zeppelin.getZeppelinHome()).thenReturn(home.toString());
    when(zeppelin.getConfDir()).thenReturn(shiro.getParent().toString());
    when(zeppelin.getShiroPath()).thenReturn(shiro.toString());
    when(zeppelin.getInterpreterRemoteRunnerPath()).thenReturn("bin/interpreter.sh");
  }

  private ConfinedLaunches launches() {
    ServerFiles files =
        new ServerFiles(zeppelin, settings, shiro.getParent(), List.of(), List.of());
    return new ConfinedLaunches(zeppelin, settings, files);
  }

  private Optional<Boolean> impersonate(String user, String group) throws IOException {
    InterpreterOption option = new InterpreterOption();
    option.setUserImpersonate(true);
    InterpreterSetting setting = mock(InterpreterSetting.class);
    when(setting.getOption()).thenReturn(option);
    when(setting.getGroup()).thenReturn("sh");
    when(setting.getLauncherPlugin(new Properties())).thenReturn("StandardInterpreterLauncher");
    GroupRequest request = mock(GroupRequest.class);
    when(request.userName()).thenReturn(user);
    when(request.interpreterGroupId()).thenReturn(group);
    return launches().decide(setting, Map.of(), request);
  }

  @Test
  public void theNameOfASessionIsNoCommandOfALaunchThatIsNotConfined() throws IOException {
    assertEquals(Optional.of(false), impersonate("bob", "sh_1799124000000_0a1b2c3d"));
    assertEquals(Optional.of(false), impersonate("CORP\\bob", "sh-CORP\\bob-2N9RHNPDZ"));
    for (String name : List.of("$(id)", "`id`", "a;id", "a -Db", "a\nid", "a|id", "a>b")) {
      assertThrows(name, IOException.class, () -> impersonate("bob", name + "_1_0a1b2c3d"));
    }
  }

  @Test
  public void theWorkingDirectoryOverlapsNothingOfTheServer() throws IOException {
    Path real = home.toRealPath();
    Path secret = Files.createFile(folder.newFolder("keys").toPath().resolve("secret"));
    settings = settings.with(Settings.SECRET_FILE, Optional.of(secret));
    for (boolean confined : List.of(false, true)) {
      settings = settings.with(Settings.INTERPRETER_CONFINE, confined);
      for (String bad : List.of("", "keys", "cluster", "cluster/work", "conf/work", "logs/work")) {
        assertTrue(bad, launches().overlap(real.resolve(bad)).isPresent());
      }
      assertEquals(Optional.empty(), launches().overlap(Path.of(real + "-work")));
      // Confined processes could not write there.
      assertEquals(confined, launches().overlap(Path.of("/usr/share/work")).isPresent());
    }
  }

  @Test
  public void usersWithSimilarNamesShareNoLogs() throws IOException {
    ConfinedLaunches files = launches();
    assertNotEquals(files.logsOf("sh-j\u00f6rg"), files.logsOf("sh-j\u00fcrg"));
    assertNotEquals(files.logsOf("sh-a.b"), files.logsOf("sh-a_b"));
  }
}
