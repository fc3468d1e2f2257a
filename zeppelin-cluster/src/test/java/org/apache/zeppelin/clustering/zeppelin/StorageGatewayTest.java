// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.vfs2.FileObject;
import org.apache.commons.vfs2.VFS;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.access.VisibleVersions;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.StorageChoice;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteImport;
import org.apache.zeppelin.clustering.zeppelin.notes.ParagraphUsers;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalCopies;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Assume;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.mockito.MockedConstruction;

/** Tests how notes pass the hooks on Zeppelin's storages. */
public class StorageGatewayTest {

  private static final String NOTE = "2AAAAAAAA";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final VFSNotebookRepo storage = new VFSNotebookRepo();
  private StorageGateway storages;
  private FileObject root;

  @Before
  public void up() throws IOException {
    storages =
        new StorageGateway(
            ZeppelinConfiguration.create(),
            Releases.present(),
            new JoinedMember(),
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
          .map(StorageGatewayTest::target)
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
    NoteGateway hooks = new NoteGateway(Releases.present(), new ThreadFlag(), new JoinedMember());
    String file = PersonalCopies.transfer(() -> hooks.serialized(note, note.toJson()));
    assertEquals(note.toJson(), hooks.serialized(note, note.toJson()));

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

  @Test
  public void ownStorageRestoresUsersWhileARequestReadsWithoutAClaim() throws IOException {
    Note note = new Note();
    OwnStorage disks = mock(OwnStorage.class);
    when(disks.read(NOTE)).thenReturn("{}".getBytes(StandardCharsets.UTF_8));
    ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
    when(zeppelin.parse(storage, NOTE, "{}")).thenReturn(note);
    ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
    ParagraphUsers users = member.localNotes().users();
    OwnNotes own =
        new OwnNotes(
            servicesWith(disks),
            zeppelin,
            new ThreadFlag(),
            mock(VisibleVersions.class),
            () -> member);
    List<NotebookRepo> repos = new ArrayList<>(List.of(storage));
    // A real import would outlive the test.
    try (MockedConstruction<NoteImport> imports =
        mockConstruction(NoteImport.class, withSettings().defaultAnswer(RETURNS_DEEP_STUBS))) {
      own.replace(repos);
      own.joined(member);
      assertEquals(1, imports.constructed().size());

      repos.get(0).get(NOTE, "/plan", AuthenticationInfo.ANONYMOUS);
      verifyNoInteractions(users);

      when(member.openNotes().unowned().isBeingRead(NOTE)).thenReturn(true);
      repos.get(0).get(NOTE, "/plan", AuthenticationInfo.ANONYMOUS);
      verify(users).parsed(note, "{}");
    } finally {
      own.close();
    }
  }

  private ClusterServices servicesWith(OwnStorage disks) {
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getString(ConfVars.ZEPPELIN_ENCODING)).thenReturn("UTF-8");
    when(configuration.getConfigFSDir(true)).thenReturn(folder.getRoot().getPath());
    ClusterSettings settings = mock(ClusterSettings.class);
    when(settings.storage()).thenReturn(mock(StorageChoice.class));
    when(settings.zeppelin()).thenReturn(configuration);

    ClusterServices services = mock(ClusterServices.class);
    when(services.settings()).thenReturn(settings);
    when(services.config()).thenReturn(Config.DEFAULTS);
    when(services.storage()).thenReturn(disks);
    return services;
  }
}
