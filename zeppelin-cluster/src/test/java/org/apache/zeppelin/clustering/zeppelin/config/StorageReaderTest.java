// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class StorageReaderTest {

  private static final String STORAGE = "zeppelin.cluster.notes.storage";
  private static final String ZEPPELIN = "zeppelin.notebook.storage";
  private static final String DIRECTORY = "zeppelin.notebook.dir";
  private static final String REPO = "org.apache.zeppelin.notebook.repo.";

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  private boolean own(Map<String, String> values) {
    return read(values).get(Settings.NOTES_STORAGE).equals("own");
  }

  private Config read(Map<String, String> values) {
    return settings(values).config();
  }

  private ClusterSettings settings(Map<String, String> values) {
    Map<String, String> all = new HashMap<>(values);
    all.put(Settings.ADDR.key(), "localhost:6000");
    ZeppelinConfiguration zeppelin = TestConfig.zeppelin(all, home.getRoot().toString());
    when(zeppelin.getServerAddress()).thenReturn("0.0.0.0");
    try {
      Field properties = ZeppelinConfiguration.class.getDeclaredField("properties");
      properties.setAccessible(true);
      properties.set(zeppelin, all);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Zeppelin's settings have no field properties", e);
    }
    return ClusterSettings.read(zeppelin);
  }

  @Test
  public void notesOfADirectoryMoveToTheDisksOfTheServersByDefault() {
    assertTrue(own(Map.of()));
    assertTrue(own(Map.of(ZEPPELIN, REPO + "GitNotebookRepo", DIRECTORY, "/var/notes")));
    assertTrue(own(Map.of(ZEPPELIN, REPO + "VFSNotebookRepo", DIRECTORY, "file:///var/notes")));
  }

  @Test
  public void aRemoteStorageBecomesACopyUnlessTheClusterSharesIt() throws IOException {
    Map<String, String> s3 = Map.of(ZEPPELIN, REPO + "S3NotebookRepo");
    assertTrue(own(s3));
    home.newFolder("cluster");
    StorageChoice.recordShared(read(s3));
    assertFalse(own(s3));
  }

  @Test
  public void ossAndAzureGetACopyOnlyOnRequest() {
    String copy = Settings.NOTES_REMOTE_COPY.key();
    for (String plugin : List.of(REPO + "OSSNotebookRepo", REPO + "AzureNotebookRepo")) {
      assertFalse(own(Map.of(ZEPPELIN, plugin)));
      assertTrue(settings(Map.of(ZEPPELIN, plugin)).warnings().toString().contains("no copy"));

      ClusterSettings own = settings(Map.of(ZEPPELIN, plugin, STORAGE, "own"));
      assertFalse(own.allowsRemoteCopy());
      assertTrue(own.problems().toString(), own.problems().toString().contains("no copy"));

      for (boolean wanted : List.of(true, false)) {
        ClusterSettings chosen = settings(Map.of(ZEPPELIN, plugin, copy, "" + wanted));
        assertTrue(chosen.ownStorage());
        assertEquals(wanted, chosen.allowsRemoteCopy());
        assertFalse(chosen.problems().toString().contains("no copy"));
      }
    }
  }

  @Test
  public void notesOfOtherStoragesStayThereByDefault() {
    assertFalse(own(Map.of(ZEPPELIN, REPO + "GitHubNotebookRepo")));
    assertFalse(own(Map.of(ZEPPELIN, REPO + "GitNotebookRepo," + REPO + "S3NotebookRepo")));
    assertFalse(own(Map.of(ZEPPELIN, REPO + "S3NotebookRepo," + REPO + "GitNotebookRepo")));
    assertFalse(own(Map.of(ZEPPELIN, REPO + "VFSNotebookRepo", DIRECTORY, "sftp://host/notes")));
  }

  @Test
  public void anExistingClusterKeepsItsSharedDirectory() throws IOException {
    home.newFolder("notebook", ".zeppelin-cluster");
    assertFalse(own(Map.of()));
    assertTrue(own(Map.of(STORAGE, "own")));
  }

  @Test
  public void aSharedDirectoryThatIsNotMountedStaysShared() throws IOException {
    home.newFolder("cluster");
    StorageChoice.record(read(Map.of(STORAGE, "shared")));
    assertFalse(own(Map.of()));
    StorageChoice.record(read(Map.of(STORAGE, "own")));
    assertTrue(own(Map.of()));
  }

  /** Writes the file that a server leaves in its directory when it has run. */
  private void hasRun(String formatLine) throws IOException {
    Path cluster = Files.createDirectories(home.getRoot().toPath().resolve("cluster"));
    Files.writeString(cluster.resolve("member"), "cluster=zeppelin\nserver=a:1\n" + formatLine);
  }

  @Test
  public void aServerOfAReleaseWithoutOwnStorageKeepsItsSharedDirectory() throws IOException {
    hasRun("");
    assertFalse(own(Map.of()));
    StorageChoice.record(read(Map.of(STORAGE, "own")));
    assertFalse("after a refused start with another setting", own(Map.of()));
  }

  @Test
  public void aNewServerKeepsOwnStorageBeforeTheClusterHasItsFormat() throws IOException {
    StorageChoice.begin(read(Map.of()));
    hasRun("");
    assertTrue(own(Map.of()));
  }

  @Test
  public void aClusterKeepsOwnStorageWithoutTheSetting() throws IOException {
    hasRun("format=3 (zeppelin-cluster 0.1.0 or later)\n");
    home.newFolder("notebook", ".zeppelin-cluster");
    assertTrue(own(Map.of()));
    assertTrue(own(Map.of(ZEPPELIN, REPO + "S3NotebookRepo")));
  }

  @Test
  public void anImportedDirectoryIsNotSharedAgain() throws IOException {
    home.newFolder("notebook", ".zeppelin-cluster");
    home.newFile("notebook/IMPORTED-BY-ZEPPELIN-CLUSTER.txt");
    assertTrue(own(Map.of()));
    String message =
        assertThrows(InvalidSettingException.class, () -> own(Map.of(STORAGE, "shared")))
            .getMessage();
    assertTrue(message, message.contains("out of date"));
  }

  @Test
  public void theSettingOverridesTheDefault() {
    assertFalse(own(Map.of(STORAGE, "shared")));
    assertTrue(own(Map.of(STORAGE, "own", ZEPPELIN, REPO + "S3NotebookRepo")));
    assertThrows(InvalidSettingException.class, () -> own(Map.of(STORAGE, "disk")));
  }

  @Test
  public void callsMustHaveRoomForAPartOfANote() {
    String max = "zeppelin.cluster.rpc.call.max.bytes";
    assertFalse(own(Map.of(STORAGE, "shared", max, "1048576")));
    assertTrue(own(Map.of(STORAGE, "own", max, "8388608")));
    String message =
        assertThrows(
                InvalidSettingException.class, () -> own(Map.of(STORAGE, "own", max, "1048576")))
            .getMessage();
    assertTrue(message, message.contains("8388608"));
  }

  @Test
  public void eachStorageHasItsOwnFormatOfTheMetadata() {
    assertEquals(14, StorageChoice.format(false));
    assertEquals(Format.UNDERSTOOD, StorageChoice.format(true));
  }
}
