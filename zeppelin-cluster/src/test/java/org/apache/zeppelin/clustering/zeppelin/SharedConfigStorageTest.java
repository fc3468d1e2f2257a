// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.install.LocalPlace;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.install.OutsideEdits;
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

  @Rule public final TemporaryFolder data = new TemporaryFolder();

  private final List<OutsideEdits> edits = new ArrayList<>();
  private final List<InstallReport> reports = new ArrayList<>();

  private ConfigStorage server(Path file) throws IOException {
    ConfigStorage storage = ofFormerCluster(file);
    edits.get(edits.size() - 1).check();
    return storage;
  }

  private ConfigStorage ofFormerCluster(Path file) throws IOException {
    OriginalFiles kept = new OriginalFiles(data.newFolder().toPath());
    reports.add(new InstallReport(kept));
    OutsideEdits own = new OutsideEdits(kept, reports.get(edits.size()), "host:" + edits.size());
    edits.add(own);
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getInterpreterSettingPath(true)).thenReturn(file + ".settings");
    when(configuration.getNotebookAuthorizationPath(true)).thenReturn(file + ".permissions");
    when(configuration.getCredentialsPath(true)).thenReturn(file.toString());
    return SharedConfigStorage.of(configuration, new LocalConfigStorage(configuration), own);
  }

  @Test
  public void serversSaveAtTheSameTimeAndTheFileIsNeverMissing() throws Exception {
    Path file = folder.getRoot().toPath().resolve("credentials.json");
    List<ConfigStorage> servers = List.of(server(file), server(file));
    threads.runAll(
        200,
        2,
        i -> {
          servers.get(i % 2).saveCredentials("saved" + i);
          assertTrue(servers.get(i % 2).loadCredentials().matches("saved[0-9]+"));
        });
    assertEquals(
        Set.of(
            "credentials.json",
            "credentials.json.written-by-host_0",
            "credentials.json.written-by-host_1"),
        Set.of(folder.getRoot().list()));
    assertEquals(List.of(), reports.get(0).lines());
    assertEquals(List.of(), reports.get(1).lines());
  }

  @Test
  public void anEditIsKeptOnceButNotWhatAFormerReleaseWrites() throws Exception {
    Path file = folder.getRoot().toPath().resolve("credentials.json");
    ConfigStorage storage = ofFormerCluster(file);
    storage.saveCredentials("one");
    Files.writeString(file, "of a former release");
    storage.saveCredentials("two");
    Files.writeString(file, "of a former release");
    edits.get(0).check();
    storage.saveCredentials("three");
    assertEquals(List.of(), reports.get(0).lines());

    Files.writeString(file, "edited");
    edits.get(0).check();
    storage.saveCredentials("four");
    assertEquals(1, reports.get(0).lines().size());
    assertEquals(
        "edited",
        Files.readString(reports.get(0).file().resolveSibling("credentials.json.edited-1")));
  }

  @Test
  public void aCrashDuringAWriteIsNoEdit() throws Exception {
    Path file = Files.writeString(folder.getRoot().toPath().resolve("file"), "one");
    Path next = Files.writeString(file.resolveSibling("next"), "two");
    OriginalFiles kept = new OriginalFiles(data.newFolder().toPath());
    InstallReport report = new InstallReport(kept);
    Callable<OutsideEdits.Watched> start =
        () -> {
          OutsideEdits started = new OutsideEdits(kept, report, "host");
          OutsideEdits.Watched watched = started.watch(new LocalPlace(), file.toString(), "");
          started.check();
          return watched;
        };
    for (String content : List.of("one", "two")) {
      OutsideEdits.Watched watched = start.call();
      assertThrows(
          IOException.class,
          () ->
              watched.replace(
                  next.toString(),
                  () -> {
                    Files.writeString(file, content);
                    throw new IOException("crash");
                  }));
    }
    start.call().writes();
    Files.writeString(file, "half");
    start.call();
    assertEquals(List.of(), report.lines());
    Files.writeString(file, "edited");
    start.call();
    assertEquals(1, report.lines().size());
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
