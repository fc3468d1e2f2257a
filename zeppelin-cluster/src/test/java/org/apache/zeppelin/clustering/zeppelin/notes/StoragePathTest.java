// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.List;
import org.junit.Test;

public class StoragePathTest {

  private static void requireFolder(String path) throws IOException {
    StoragePath.SHARED.requireFolderMove("/former", path, List.of());
  }

  @Test
  public void usualPathsAreValid() throws Exception {
    for (String path :
        new String[] {"/a", "/My notes/Sales 2026 (draft).v2", "/~Trash/a/b", "/100% growth"}) {
      StoragePath.SHARED.requireNote(path);
      requireFolder(path);
      requireFolder(path.substring(1));
    }
    StoragePath.SHARED.requireNote("/notes/backup.zpln");
  }

  @Test
  public void existingNotesKeepTheirNames() throws Exception {
    StoragePath.SHARED.requireMove("/.NET tests", "/~Trash/.NET tests");
    StoragePath.SHARED.requireMove("/.NET tests", "/~Trash/.NET tests 2026-12-24 01:02:03");
    String deepest = "/a".repeat(50);
    StoragePath.SHARED.requireNote(deepest);
    StoragePath.SHARED.requireMove(deepest, "/~Trash" + deepest);
    StoragePath.SHARED.requireMove("/~Trash/a/100%25 x", "/a/100%25 x");
    StoragePath.SHARED.requireMove("/.NET tests", "/work/.NET tests");
    assertThrows(
        IOException.class, () -> StoragePath.SHARED.requireMove("/.NET tests", "/.git/.NET tests"));
    assertThrows(IOException.class, () -> StoragePath.SHARED.requireMove("/a", "/.NET tests"));
    assertThrows(
        IOException.class, () -> StoragePath.SHARED.requireMove("/a", "/~Trash/a/../../bob/x 1"));
  }

  @Test
  public void longPathsAreRejected() throws Exception {
    StoragePath.SHARED.requireNote("/" + "a".repeat(240));
    requireFolder("/" + "a".repeat(255));
    for (String path :
        new String[] {
          "/" + "a".repeat(241),
          "/" + "\u4e00".repeat(81),
          "/a".repeat(51),
          ("/" + "a".repeat(200)).repeat(5)
        }) {
      assertThrows(path, IOException.class, () -> StoragePath.SHARED.requireNote(path));
    }
  }

  /** Each of these names files of others, or files that are not notes. */
  @Test
  public void pathsOfOtherFilesAreRejected() {
    for (String path :
        new String[] {
          ".git",
          "/.zeppelin-cluster/x",
          "/mine/../bob",
          "bob\\",
          "/mine\\..\\bob/x",
          "/%62ob/x",
          "/bob/secret_2ABC.zpln/x",
          "/mine/.hidden"
        }) {
      assertThrows(path, IOException.class, () -> StoragePath.SHARED.requireNote(path));
      assertThrows(path, IOException.class, () -> requireFolder(path));
    }
    assertThrows(IOException.class, () -> requireFolder("bob/secret_2ABC.zpln"));
  }

  @Test
  public void ownStorageTakesDotsAndBackslashesInNames() throws Exception {
    StoragePath.OWN.requireNote("/.NET usage");
    StoragePath.OWN.requireMove("/a", "/CORP\\sales");
    StoragePath.OWN.requireFolderMove("/a", "/.git/CORP\\bob", List.of());
    for (String path : List.of("/a/../b", "/./b", "/..", "/%2e%2e/b")) {
      assertThrows(path, IOException.class, () -> StoragePath.OWN.requireNote(path));
    }
  }
}
