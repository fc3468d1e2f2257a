// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What an administrator supplies counts once. */
public class UnlockFilesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private OriginalFiles directory() {
    return new OriginalFiles(folder.getRoot().toPath());
  }

  private void write(String name, String text) throws IOException {
    TestFiles.write(directory().file(name), text.replace('\'', '"'));
  }

  @Test
  public void theFilesApplyToNoLaterStart() throws IOException {
    Permission anns = Permission.PUBLIC.with(Permission.Kind.READERS, Set.of("ann"));
    write("unlock.json", "{'authInfo':{'A':{'readers':['ann']}}}");
    UnlockFiles entries = UnlockFiles.take(directory()).orElseThrow();
    assertEquals(Optional.of(anns), entries.of(List.of("A")));
    assertEquals(Optional.empty(), entries.of(List.of("B")));
    assertEquals(Optional.empty(), UnlockFiles.take(directory()));

    write("unlock.json", "{'authInfo':{'A':{'readers':['ann']}}}");
    write("make-public", "");
    UnlockFiles both = UnlockFiles.take(directory()).orElseThrow();
    assertEquals(Optional.of(anns), both.of(List.of("A")));
    assertEquals(Optional.of(anns), both.of(List.of("KEPT", "A")));
    assertEquals(Optional.of(Permission.PUBLIC), both.of(List.of("B")));
    assertEquals(Optional.empty(), UnlockFiles.take(directory()));
  }

  @Test
  public void aFileThatAnEarlierReleaseHasLeftMakesNoNotePublic() throws IOException {
    write("make-public", "");
    assertEquals(Optional.empty(), UnlockFiles.take(directory()));
    assertEquals(Optional.empty(), UnlockFiles.take(directory()));
  }

  @Test
  public void aDamagedFileMakesNoNotePublic() throws IOException {
    write("unlock.json", "{'authInfo':{'A':");
    write("make-public", "");
    assertThrows(IOException.class, () -> UnlockFiles.take(directory()));
    assertTrue(Files.exists(directory().file("unlock.json")));
  }
}
