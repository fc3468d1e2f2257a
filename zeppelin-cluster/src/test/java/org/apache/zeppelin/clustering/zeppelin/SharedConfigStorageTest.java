// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.storage.ConfigStorage;
import org.apache.zeppelin.storage.LocalConfigStorage;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests a local directory. ImportAndMirrorIT tests Hadoop. */
public class SharedConfigStorageTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final TestThreads threads = new TestThreads();

  private static ConfigStorage server(Path file) {
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getInterpreterSettingPath(true)).thenReturn(file + ".settings");
    when(configuration.getNotebookAuthorizationPath(true)).thenReturn(file + ".permissions");
    when(configuration.getCredentialsPath(true)).thenReturn(file.toString());
    return SharedConfigStorage.of(configuration, new LocalConfigStorage(configuration));
  }

  @Test
  public void serversSaveAtTheSameTimeAndTheFileIsNeverMissing() throws Exception {
    Path file = folder.getRoot().toPath().resolve("credentials.json");
    List<ConfigStorage> servers = List.of(server(file), server(file));
    threads.runAll(
        600,
        2,
        i -> {
          servers.get(i % 2).saveCredentials("saved");
          assertEquals("saved", servers.get(i % 2).loadCredentials());
        });
    assertArrayEquals(new File[] {file.toFile()}, folder.getRoot().listFiles());
  }

  @Test
  public void aLinkStaysALink() throws Exception {
    Path file = folder.newFile().toPath();
    Path link = Files.createSymbolicLink(file.resolveSibling("link"), file);
    server(link).saveCredentials("saved");
    assertTrue(Files.isSymbolicLink(link));
    assertEquals("saved", Files.readString(file));
  }
}
