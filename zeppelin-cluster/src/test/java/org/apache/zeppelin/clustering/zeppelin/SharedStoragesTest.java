// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.vfs2.FileObject;
import org.apache.commons.vfs2.VFS;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.notes.StorageWatch;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.junit.Assume;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SharedStoragesTest {

  private static final String NOTE = "2AAAAAAAA";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final VFSNotebookRepo storage = new VFSNotebookRepo();
  private SharedStorages storages;
  private FileObject root;

  @Before
  public void up() throws IOException {
    storages =
        new SharedStorages(
            ZeppelinConfiguration.create(),
            Releases.of("0.10.0"),
            new JoinedMember(),
            new StorageFence(mock(Metadata.class)),
            mock(StorageWatch.class),
            mock(OwnNotes.class),
            mock(ConfigurationCopy.class));
    root = VFS.getManager().resolveFile(folder.getRoot().toURI());
  }

  /**
   * Files in the storage that this JVM has open. Skips the test on systems without {@code /proc}.
   */
  private List<Path> open() throws IOException {
    Path descriptors = Path.of("/proc/self/fd");
    Assume.assumeTrue(Files.isDirectory(descriptors));
    try (Stream<Path> all = Files.list(descriptors)) {
      return all.filter(Files::isSymbolicLink)
          .map(SharedStoragesTest::target)
          .filter(file -> file.startsWith(folder.getRoot().toPath()))
          .collect(Collectors.toList());
    }
  }

  private static Path target(Path link) {
    try {
      return Files.readSymbolicLink(link);
    } catch (IOException e) {
      // The file was closed after it was listed, as the listing itself is.
      return link;
    }
  }

  @Test
  public void noFileIsOpenAfterReading() throws Exception {
    Path file = folder.newFolder("team").toPath().resolve("plan_" + NOTE + ".zpln");
    for (int i = 0; i < 3; i++) {
      Files.writeString(file, "{\"id\":\"" + NOTE + "\",\"name\":\"plan " + i + "\"}");
      Note note = storages.read(storage, root, NOTE, "/team/plan");
      assertEquals(NOTE, note.getId());
      assertEquals("/team/plan", note.getPath());
    }
    assertEquals(List.of(), open());
    Files.writeString(file, "no note");
    assertThrows(Exception.class, () -> storages.read(storage, root, NOTE, "/team/plan"));
    assertEquals(List.of(), open());
    assertThrows(IOException.class, () -> storages.read(storage, root, NOTE, "/team/other"));
  }

  @Test
  public void personalCopiesPassTheHooksOnlyInATransfer() throws IOException {
    Note note = new Note();
    note.addParagraph(new Paragraph("p", note, null));
    note.setPersonalizedMode(true);
    note.getParagraph(0).getUserParagraph("ann").setText("secret");
    NoteGateway hooks =
        new NoteGateway(Releases.of("0.10.0"), new ThreadFlag(), new JoinedMember());
    String file = PersonalCopies.transfer(() -> hooks.serialized(note, note.toJson()));
    assertEquals("shown", hooks.serialized(note, "shown"));

    Note read = Note.fromJson(NOTE, file);
    hooks.parsed(read, file);
    assertEquals(List.of(), PersonalCopies.of(read));
    PersonalCopies.transfer(
        () -> {
          hooks.parsed(read, file);
          return null;
        });
    assertEquals("secret", read.getParagraph(0).getUserParagraph("ann").getText());
  }
}
