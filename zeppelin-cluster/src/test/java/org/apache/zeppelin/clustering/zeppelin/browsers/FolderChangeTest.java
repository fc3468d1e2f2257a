// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Test;

/** Tests which notes a user must own to change a folder. */
public class FolderChangeTest {

  private static final Map<String, String> NOTES =
      Map.of(
          "top", "/a",
          "in", "/a/one",
          "deep", "/a/b/two",
          "similar", "/ab/three",
          "escaped", "/%61/four",
          "around", "/x/../a/five",
          "trashed", "/~Trash/a/six",
          "domain", "/a\\b/eight",
          "other", "/other/seven");

  private static Set<String> touched(String operation, String folder, String destination) {
    InMemoryMetadata metadata = new InMemoryMetadata(OldFormats.TREE);
    NOTES.forEach(metadata::addNote);
    return FolderChange.of(operation, Optional.ofNullable(folder), Optional.ofNullable(destination))
        .map(metadata.local().notes()::in)
        .orElseThrow()
        .keySet();
  }

  /** Files are moved and deleted one by one, so "escaped" and "around" are in other folders. */
  @Test
  public void removalChangesAllNotesBelowTheFolder() {
    Set<String> inA = Set.of("in", "deep");
    assertEquals(inA, touched("REMOVE_FOLDER", "a", null));
    assertEquals(inA, touched("REMOVE_FOLDER", "/a/", null));
    assertEquals(inA, touched("REMOVE_FOLDER", "//%61", null));
    assertEquals(Set.of(), touched("REMOVE_FOLDER", "a\\", null));
    assertEquals(inA, touched("REMOVE_FOLDER", "%2561", null));
    assertEquals(Set.of("deep"), touched("REMOVE_FOLDER", "a/b", null));
    assertEquals(Set.of("domain"), touched("REMOVE_FOLDER", "a\\b", null));
  }

  @Test
  public void moveChangesNoNotesAtTheNewPath() {
    assertEquals(Set.of("deep"), touched("FOLDER_RENAME", "a/b", "other"));
    assertEquals(Set.of("in", "deep"), touched("MOVE_FOLDER_TO_TRASH", "a", null));
    assertEquals(Set.of("trashed"), touched("RESTORE_FOLDER", "~Trash/a", null));
  }

  @Test
  public void trashOperationsChangeNotesInTheTrash() {
    assertEquals(Set.of("trashed"), touched("EMPTY_TRASH", null, null));
    assertEquals(Set.of("trashed"), touched("RESTORE_ALL", null, null));
  }

  /** The storage would resolve these paths to another folder than the list of notes does. */
  @Test
  public void ambiguousPathsAreRejected() {
    for (String path :
        new String[] {"", "/", "a/..", "../a", "a/%2e%2e/b", "a/%2E/b", "a/ /b", "%252525252561"}) {
      assertEquals(
          path,
          Optional.empty(),
          FolderChange.of("REMOVE_FOLDER", Optional.of(path), Optional.empty()));
      assertEquals(
          path,
          Optional.empty(),
          FolderChange.of("FOLDER_RENAME", Optional.of("a"), Optional.of(path)));
    }
    assertEquals(
        Optional.empty(), FolderChange.of("REMOVE_FOLDER", Optional.empty(), Optional.empty()));
  }
}
