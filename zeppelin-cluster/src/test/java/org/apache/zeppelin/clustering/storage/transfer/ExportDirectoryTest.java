// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The files of the plain copy and of backups. */
public class ExportDirectoryTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static void write(ExportDirectory files, String noteId) throws IOException {
    files.open("store");
    files.write(noteId, "/" + noteId, Streamed.of(noteId.getBytes(StandardCharsets.UTF_8)), 1_000);
  }

  @Test
  public void aNoteKeepsItsTextIfAnotherServerWritesToTheSameDirectory() throws IOException {
    Path directory = folder.getRoot().toPath().resolve("copy");
    ExportDirectory other =
        new ExportDirectory(directory, 0, FileNames.PORTABLE, new DurableFiles());
    other.open("store");
    DurableFiles slow =
        new DurableFiles() {
          @Override
          public void move(Path unfinished, Path file) throws IOException {
            ExportDirectoryTest.write(other, "other");
            super.move(unfinished, file);
          }
        };
    write(new ExportDirectory(directory, 0, FileNames.PORTABLE, slow), "own");
    assertEquals(Map.of("/own", "own", "/other", "other"), FakeNotes.plain(directory));
  }

  @Test
  public void anUnfinishedFileOfACrashedServerIsDeleted() throws IOException {
    Path directory = folder.getRoot().toPath().resolve("copy");
    write(new ExportDirectory(directory, 0, FileNames.PORTABLE, new DurableFiles()), "n");
    Path unfinished = Files.createFile(directory.resolve(".unfinished-1"));
    write(new ExportDirectory(directory, 0, FileNames.PORTABLE, new DurableFiles()), "n");
    assertFalse(Files.exists(unfinished));
  }

  @Test
  public void theNamesOfNewFoldersAreFlushed() throws IOException {
    Path top = folder.newFolder().toPath();
    DurableFiles disk = spy(new DurableFiles());
    ExportDirectory copy = new ExportDirectory(top.resolve("a/copy"), 0, FileNames.PORTABLE, disk);
    copy.open("store");
    copy.write("n", "/b/c/note", Streamed.of(new byte[1]), 1_000);
    for (String parent : List.of("", "a", "a/copy", "a/copy/b")) {
      verify(disk).flushNames(top.resolve(parent));
    }
  }

  @Test
  public void aNameWithADotOrABackslashGetsAFileThatZeppelinLists() throws IOException {
    Path directory = folder.getRoot().toPath().resolve("copy");
    ExportDirectory copy =
        new ExportDirectory(directory, 0, FileNames.PORTABLE, new DurableFiles());
    copy.open("store");
    copy.write("a", "/.NET usage", Streamed.of(new byte[1]), 1_000);
    copy.write("b", "/CORP\\sales", Streamed.of(new byte[1]), 1_000);
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(
          Set.of("(dot)NET usage", "CORP(backslash)sales"),
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".zpln"))
              .map(name -> name.replaceFirst("~.*", ""))
              .collect(Collectors.toSet()));
    }
  }
}
