// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import com.google.common.collect.ImmutableSetMultimap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the files of a copy in a directory. */
public class DirectoryFilesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path directory;
  private RemoteFiles files;

  @Before
  public void open() throws IOException {
    directory = folder.newFolder("notes").toPath();
    files = new DirectoryFiles(directory, UTF_8);
  }

  @Test
  public void eachPathIsListedWhereItWasWritten() throws IOException {
    for (String path : List.of("/C++/100% #1", "/.git/config", "/../out", "/a\\b", "/a_b/c_d")) {
      String place = files.place(path);
      files.write("ID", place, "old");
      files.write("ID", place, path);
      assertEquals(ImmutableSetMultimap.of("ID", place), files.list());
      assertEquals(Optional.of(path), files.read("ID", place));
      files.remove("ID", place);
      assertEquals(Optional.empty(), files.read("ID", place));
    }
    assertThrows(IOException.class, () -> files.write("ID", "/../out", "text"));
    assertArrayEquals(new String[] {"notes"}, folder.getRoot().list());
  }

  @Test
  public void allFilesWithAnIdAreListed() throws IOException {
    for (String name : List.of("a_ID.zpln", "b_ID.zpln", ".hidden_ID.zpln", "draft_.zpln")) {
      Files.writeString(directory.resolve(name), "{}");
    }
    assertEquals(ImmutableSetMultimap.of("ID", "/a", "ID", "/b"), files.list());
  }

  @Test
  public void aMissingDirectoryIsNoEmptyCopy() throws IOException {
    Files.delete(directory);
    assertThrows(IOException.class, files::list);
    assertThrows(IOException.class, () -> files.read("ID", "/a"));
    assertThrows(IOException.class, () -> files.write("ID", "/a", "text"));
  }
}
