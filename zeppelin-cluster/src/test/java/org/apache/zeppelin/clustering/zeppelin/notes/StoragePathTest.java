// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.Test;

public class StoragePathTest {

  private static void requireFolder(String path) throws IOException {
    StoragePath.requireFolderMove("/former", path, List.of());
  }

  @Test
  public void usualPathsAreValid() throws Exception {
    for (String path :
        new String[] {"/a", "/My notes/Sales 2026 (draft).v2", "/~Trash/a/b", "/100% growth"}) {
      StoragePath.requireNote(path);
      requireFolder(path);
      requireFolder(path.substring(1));
    }
    StoragePath.requireNote("/notes/backup.zpln");
  }

  @Test
  public void existingNotesKeepTheirNames() throws Exception {
    StoragePath.requireMove("/.NET tests", "/~Trash/.NET tests");
    StoragePath.requireMove("/.NET tests", "/~Trash/.NET tests 2026-12-24 01:02:03");
    String deepest = "/a".repeat(50);
    StoragePath.requireNote(deepest);
    StoragePath.requireMove(deepest, "/~Trash" + deepest);
    StoragePath.requireMove("/~Trash/a/100%25 x", "/a/100%25 x");
    StoragePath.requireMove("/.NET tests", "/work/.NET tests");
    assertThrows(IOException.class, () -> StoragePath.requireMove("/a", "/100%25 x"));
    assertThrows(IOException.class, () -> StoragePath.requireMove("/a", "/~Trash/a/../../bob/x 1"));
  }

  @Test
  public void longPathsAreRejected() throws Exception {
    StoragePath.requireNote("/" + "a".repeat(240));
    requireFolder("/" + "a".repeat(255));
    for (String path :
        new String[] {
          "/" + "a".repeat(241),
          "/" + "\u4e00".repeat(81),
          "/a".repeat(51),
          ("/" + "a".repeat(200)).repeat(5)
        }) {
      assertThrows(path, IOException.class, () -> StoragePath.requireNote(path));
    }
  }

  /** Each of these names files of others, or files that are not notes. */
  @Test
  public void pathsOfOtherFilesAreRejected() {
    for (String path : new String[] {"/mine/../bob", "/%62ob/x", "/bob/secret_2ABC.zpln/x"}) {
      assertThrows(path, IOException.class, () -> StoragePath.requireNote(path));
      assertThrows(path, IOException.class, () -> requireFolder(path));
    }
    assertThrows(IOException.class, () -> requireFolder("bob/secret_2ABC.zpln"));
  }

  @Test
  public void namesCanHaveDotsAndBackslashes() throws Exception {
    StoragePath.requireNote("/.NET usage");
    StoragePath.requireMove("/a", "/CORP\\sales");
    StoragePath.requireFolderMove("/a", "/.git/CORP\\bob", List.of());
    for (String path : List.of("/a/../b", "/./b", "/..", "/%2e%2e/b")) {
      assertThrows(path, IOException.class, () -> StoragePath.requireNote(path));
    }
  }
}
