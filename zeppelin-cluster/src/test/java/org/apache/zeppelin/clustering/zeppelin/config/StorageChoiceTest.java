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
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.storage.transfer.BackupRestore;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests what becomes of Zeppelin's storage, and which starts are refused. */
public class StorageChoiceTest {

  private static final String STORAGE = "zeppelin.cluster.notes.storage";
  private static final String ZEPPELIN = "zeppelin.notebook.storage";
  private static final String DIRECTORY = "zeppelin.notebook.dir";
  private static final String REPO = "org.apache.zeppelin.notebook.repo.";

  private static final String COPY = "zeppelin.cluster.notes.remote.copy";
  private static final String MIRROR = "zeppelin.cluster.mirror.url";
  private static final String TWO = REPO + "S3NotebookRepo," + REPO + "GitNotebookRepo";
  private static final List<String> UNFIT =
      List.of(
          REPO + "OSSNotebookRepo", REPO + "AzureNotebookRepo", REPO + "GitHubNotebookRepo", TWO);

  @Rule public final TemporaryFolder home = new TemporaryFolder();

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

  private StorageChoice choice(String... pairs) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      values.put(pairs[i], pairs[i + 1]);
    }
    return settings(values).storage();
  }

  private String refusal(String... pairs) {
    return assertThrows(StorageRefusedException.class, () -> choice(pairs)).getMessage();
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text, text.contains(part));
    }
  }

  private Optional<Path> notebook() {
    return Optional.of(home.getRoot().toPath().resolve("notebook"));
  }

  /** Writes the file that a server leaves in its directory when it has run. */
  private void hasRun(int format) throws IOException {
    Path cluster = Files.createDirectories(home.getRoot().toPath().resolve("cluster"));
    String line = format == 1 ? "" : "format=" + format + " (zeppelin-cluster 0.5.0 or later)\n";
    Files.writeString(
        cluster.resolve("member"), "cluster=zeppelin\nserver=localhost:6000\n" + line);
  }

  @Test
  public void aDirectoryIsOnlyImportedUnlessACopyIsWanted() {
    assertEquals(notebook(), choice().formerDirectory());
    assertFalse(
        choice(ZEPPELIN, REPO + "VFSNotebookRepo", DIRECTORY, "file:///var/notes").allowsCopy());
    assertEquals(notebook(), choice(COPY, "true").copyDirectory());
    assertEquals(Optional.empty(), choice(COPY, "true").formerDirectory());
  }

  @Test
  public void theCopyIsInTheDirectoryThatZeppelinReads() {
    for (String directory : List.of("/my notes", "/my%20notes", "file:///my%20notes")) {
      assertEquals(
          Optional.of(Path.of("/my notes")),
          choice(COPY, "true", DIRECTORY, directory).copyDirectory());
    }
  }

  @Test
  public void aRemoteStorageBecomesACopy() {
    assertTrue(choice(ZEPPELIN, REPO + "S3NotebookRepo").allowsCopy());
    assertTrue(
        choice(ZEPPELIN, REPO + "VFSNotebookRepo", DIRECTORY, "sftp://host/notes").allowsCopy());
    assertFalse(choice(ZEPPELIN, REPO + "S3NotebookRepo", COPY, "false").allowsCopy());
  }

  @Test
  public void aSharedDirectoryBecomesACopyAndStaysOneWhileItIsNotMounted() throws IOException {
    Path mark = home.newFolder("notebook", ".zeppelin-cluster").toPath();
    assertEquals(notebook(), choice().copyDirectory());
    assertEquals(notebook(), choice(COPY, "false").formerDirectory());
    choice().record();
    hasRun(Format.UNDERSTOOD);
    Files.delete(mark);
    assertEquals(notebook(), choice().copyDirectory());
  }

  /** The restore moves the file aside that says that the directory has the copy. */
  @Test
  public void aRestoreChangesNothingWhileTheDirectoryOfTheCopyIsLost() throws IOException {
    Path mark = home.newFolder("notebook", ".zeppelin-cluster").toPath();
    choice().record();
    hasRun(Format.UNDERSTOOD);
    Files.delete(mark);
    Path backup = home.newFolder("backup", "notebook").toPath().getParent();
    Files.writeString(backup.resolve("notebook/Plan_2A94M5J1Z.zpln"), "{}");
    Path member = home.getRoot().toPath().resolve("cluster/member");

    String refusal = assertThrows(IOException.class, () -> restore(backup, "auto")).getMessage();
    assertHas(refusal, "Nothing was changed", "Mount", COPY + " to true");
    assertEquals(refusal, assertThrows(IOException.class, restorer("auto")::empty).getMessage());
    assertTrue(Files.exists(member));

    restore(backup, "true");
    assertTrue(Files.exists(member.resolveSibling("restored-notebook/Plan_2A94M5J1Z.zpln")));
    assertEquals(0, notebook().orElseThrow().toFile().list().length);
  }

  private void restore(Path backup, String copy) throws IOException {
    restorer(copy).restore(backup, null, false);
  }

  private BackupRestore restorer(String copy) {
    ZeppelinConfiguration zeppelin = settings(Map.of(COPY, copy)).zeppelin();
    when(zeppelin.getZeppelinHome()).thenReturn(home.getRoot().toString());
    when(zeppelin.getConfigFSDir(true)).thenReturn("conf");
    when(zeppelin.getConfDir()).thenReturn("conf");
    return new BackupRestore(new DataPlaces(zeppelin), Instant.EPOCH, line -> {});
  }

  @Test
  public void aDirectoryThatWasImportedGetsNoCopy() throws IOException {
    hasRun(13);
    home.newFolder("notebook", ".zeppelin-cluster");
    home.newFile("notebook/IMPORTED-BY-ZEPPELIN-CLUSTER.txt");
    assertEquals(notebook(), choice().formerDirectory());
    assertEquals(notebook(), choice(COPY, "true").formerDirectory());
    assertHas(settings(Map.of(COPY, "true")).problems().toString(), "an empty directory");
  }

  @Test
  public void whereNoCopyIsSafeTheAdministratorChooses() {
    for (String storage : UNFIT) {
      assertHas(refusal(ZEPPELIN, storage), COPY + "=true", MIRROR + "=", COPY + "=false");
      assertHas(refusal(ZEPPELIN, storage, STORAGE, "own"), COPY + "=false");
      assertFalse(choice(ZEPPELIN, storage, COPY, "false").allowsCopy());
      assertFalse(choice(ZEPPELIN, storage, MIRROR, "https://git.invalid/notes").allowsCopy());
    }
    assertTrue(choice(ZEPPELIN, REPO + "OSSNotebookRepo", COPY, "true").allowsCopy());
    assertHas(refusal(ZEPPELIN, TWO, COPY, "true"), ZEPPELIN + "=" + REPO + "S3NotebookRepo and");
  }

  @Test
  public void theMirrorGetsTheRemoteOfGitHubWithoutItsLogin() {
    String refusal =
        refusal(
            ZEPPELIN,
            REPO + "GitHubNotebookRepo",
            "zeppelin.notebook.git.remote.url",
            "https://ann:hidden@git.invalid/notes.git",
            "zeppelin.notebook.git.remote.username",
            "ann");
    assertHas(refusal, MIRROR + "=https://git.invalid/notes.git", "mirror.user=ann");
    assertFalse(refusal, refusal.contains("hidden"));
  }

  @Test
  public void aRunningClusterOnlyReportsTheOpenChoice() throws IOException {
    hasRun(13);
    for (String storage : UNFIT) {
      assertHas(settings(Map.of(ZEPPELIN, storage)).problems().toString(), "no copy");
    }
  }

  @Test
  public void aReleasedSharedClusterNeedsTheSetting() throws IOException {
    for (int format : List.of(1, 2, 4, 6, 8, 10, 12)) {
      hasRun(format);
      assertHas(refusal(), STORAGE + "=own", "cannot be undone");
      assertHas(refusal(STORAGE, "shared"), STORAGE + "=own");
      assertHas(refusal(ZEPPELIN, TWO), STORAGE + "=own", COPY + "=false");
      assertEquals(notebook(), choice(STORAGE, "own").copyDirectory());
    }
  }

  @Test
  public void aNewServerIsNotTakenForOneOfTheFirstRelease() throws IOException {
    choice().record();
    hasRun(1);
    assertFalse(choice().allowsCopy());
  }

  @Test
  public void noClusterGetsASharedStorage() throws IOException {
    assertHas(refusal(STORAGE, "shared"), "Remove the setting", COPY + "=true");
    assertThrows(InvalidSettingException.class, () -> choice(STORAGE, "disk"));
    hasRun(13);
    assertHas(refusal(STORAGE, "shared"), "Remove the setting");
  }

  @Test
  public void callsMustHaveRoomForAPartOfANote() {
    String max = "zeppelin.cluster.rpc.call.max.bytes";
    choice(max, "8388608");
    assertHas(
        assertThrows(InvalidSettingException.class, () -> choice(max, "1048576")).getMessage(),
        "8388608");
  }
}
