// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.imports.ImportRequest;
import org.apache.zeppelin.clustering.imports.NoteOrigin.FileFormat;
import org.apache.zeppelin.clustering.storage.transfer.BackupPart;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What {@code restore --only} says about a note that it cannot load. */
public class FileImportTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path file;

  @Before
  public void createBackup() throws IOException {
    folder.newFolder("conf");
    file = folder.newFolder("notebook").toPath().resolve("plan_A.zpln");
  }

  private void assertRefused(String... parts) throws IOException {
    ImportRequest request =
        new ImportRequest(
            ImportRequest.Source.BACKUP,
            FileFormat.ZPLN,
            "A",
            "/plan",
            "",
            Optional.empty(),
            "ann");
    Map<String, Object> answer =
        new FileImport(null, null, null, null, null, null)
            .restore(BackupPart.find(folder.getRoot().toPath(), "A"), List.of(request), false)
            .get(0);
    assertEquals("failed", answer.get("result"));
    String reason = answer.get("reason").toString();
    for (String part : parts) {
      assertTrue(reason, reason.contains(part));
    }
  }

  @Test
  public void aDamagedNoteIsRefusedWithItsFileAndTheRemedy() throws IOException {
    Files.writeString(file, "{\"paragraphs\":[");
    assertRefused("it ends too early", "Use an older backup", file.toString(), "import");
  }

  @Test
  public void soIsAFileThatIsNoText() throws IOException {
    Files.write(file, new byte[] {(byte) 0xff});
    assertRefused("UTF-8", "Use an older backup", file.toString(), "import");
  }

  @Test
  public void aNoteThatIsTooLargeIsRefusedWithItsFileAndTheRemedy() throws IOException {
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(HeapRoom.OWN.maxLoadedBytes() + 1);
    }
    assertRefused("the heap of this server allows", "Raise -Xmx", file.toString());
  }
}
