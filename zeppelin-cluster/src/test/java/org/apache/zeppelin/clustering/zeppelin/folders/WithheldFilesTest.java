// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which files of a server stay out of a launch. */
public class WithheldFilesTest {

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  private Path conf;
  private Config settings;

  @Before
  public void install() throws IOException {
    conf = home.newFolder("conf").toPath();
    settings = Config.DEFAULTS.with(Settings.DIR, conf.resolve("data"));
  }

  private Path file(String name) throws IOException {
    return Files.writeString(conf.resolve(name), name);
  }

  private boolean withholds(Path file) {
    ZeppelinConfiguration zeppelin = mock(ZeppelinConfiguration.class);
    when(zeppelin.getZeppelinHome()).thenReturn(home.getRoot().toString());
    return new ServerFiles(zeppelin, settings, conf, List.of(), List.of())
        .withheld()
        .contains(file);
  }

  @Test
  public void filesThatTheSettingsNameAsSecretsStay() throws IOException {
    for (Setting<Optional<Path>> setting :
        List.of(
            Settings.SECRET_FILE,
            Settings.TLS_KEY,
            Settings.TLS_KEYSTORE,
            Settings.TLS_PASSWORD_FILE,
            Settings.MIRROR_PASSWORD_FILE,
            Settings.RUNS_WEBHOOK_URL_FILE)) {
      Path file = file(setting.key());
      assertFalse(setting.key(), withholds(file));
      settings = settings.with(setting, Optional.of(file));
      assertTrue(setting.key(), withholds(file));
    }
  }

  @Test
  public void foldersWithCredentialsStay() throws IOException {
    Path backups = Files.createDirectory(conf.resolve("daily"));
    settings = settings.with(Settings.BACKUP_DIR, Optional.of(backups));
    assertTrue(withholds(backups));
    assertTrue(withholds(Files.createDirectory(conf.resolve("data"))));
    assertFalse(withholds(conf));
  }

  @Test
  public void theCredentialsThatARestoreHasMovedAsideStay() throws IOException {
    Path aside = Files.createDirectory(conf.resolve(NoteFiles.ASIDE + "2027-01-05T122818Z"));
    assertTrue(withholds(aside));
  }

  @Test
  public void linksAndCopiesOfASecretStay() throws IOException {
    Path secret = file("key");
    settings = settings.with(Settings.SECRET_FILE, Optional.of(secret));
    Path linked = Files.createSymbolicLink(conf.resolveSibling("etc"), conf);
    assertTrue(withholds(linked.resolve("key")));
    assertTrue(withholds(Files.createSymbolicLink(conf.resolve("other"), secret)));
    assertTrue(withholds(linked.resolve(file("key.old").getFileName())));
    assertFalse(withholds(file("keytab")));
    assertFalse(withholds(home.newFile("key.jar").toPath()));
  }

  @Test
  public void linksThatAProcessPutsAmongItsLibrariesStay() throws IOException {
    Path libraries = home.newFolder("local-repo").toPath();
    Path raft = Files.createDirectories(conf.resolve("data/raft"));
    assertTrue(withholds(Files.createSymbolicLink(libraries.resolve("a.jar"), file("shiro.ini"))));
    assertTrue(withholds(Files.createSymbolicLink(libraries.resolve("b.jar"), raft)));
    assertFalse(withholds(Files.createSymbolicLink(libraries.resolve("c.jar"), file("c.jar"))));
  }

  @Test
  public void theKeyOfTheMirrorStays() throws IOException {
    Path key = file("deploy key");
    Path ssh = Files.writeString(conf.resolve("ssh"), "Host *\n  identityfile \"" + key + "\"\n");
    settings = settings.with(Settings.MIRROR_SSH_CONFIG_FILE, Optional.of(ssh));
    assertTrue(withholds(key));
  }

  @Test
  public void aProcessGetsItsScriptsButNoPasswordsOfZeppelin() throws IOException {
    List<String> needed = List.of("zeppelin-env.sh", "zeppelin-cluster-env.sh", "log4j.properties");
    for (String name :
        List.of(
            "zeppelin-cluster.options",
            "zeppelin-site.xml",
            "shiro.ini",
            "shiro.ini.bak",
            "interpreter.json",
            "credentials.json",
            "zeppelin-env.sh",
            "zeppelin-cluster-env.sh",
            "log4j.properties")) {
      assertEquals(name, !needed.contains(name), withholds(file(name)));
    }
  }
}
