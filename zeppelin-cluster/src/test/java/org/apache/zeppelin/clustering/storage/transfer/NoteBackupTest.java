// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCredentialsFile;
import org.apache.zeppelin.notebook.NotebookAuthorizationInfoSaving;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The progress that a backup reports. */
public class NoteBackupTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final FakeNotes notes = new FakeNotes();
  private final NoteSource source = mock(NoteSource.class);

  /** Runs before a text is read. */
  private Runnable meanwhile = () -> {};

  private String lost = "";
  private Path directory;

  @Before
  public void up() throws IOException {
    when(source.latest()).thenAnswer(call -> notes.metadata.local());
    when(source.text(any(), any())).thenCallRealMethod();
    when(source.stream(any(), any())).thenCallRealMethod();
    when(source.inParts(any(), any())).thenReturn(Streamed.of(new byte[0]));
    when(source.read(any(), any()))
        .thenAnswer(
            call ->
                read(call.getArgument(0), new ContentEntry(call.<SegmentPointer>getArgument(1))));
    directory = folder.getRoot().toPath();
    allow("n1", "ann");
    notes.save("n1", "/team/plan", "one");
    notes.save("n2", "/other", "two");
  }

  private void write() throws IOException {
    NoteBackup backup =
        new NoteBackup(source, FileNames.PORTABLE, any -> 0, System::currentTimeMillis);
    assertEquals(List.of(), backup.write(directory, new ZeppelinCredentialsFile(null), List.of()));
  }

  private byte[] read(String noteId, ContentEntry pointer) throws IOException {
    meanwhile.run();
    if (noteId.equals(lost)) {
      throw new IOException("on no server");
    }
    return notes.read(noteId, pointer);
  }

  private void allow(String noteId, String user) {
    List<String> names = List.of(user);
    notes.put(
        Keys.permission(noteId),
        EntryValue.permission(new PermissionEntry(names, names, names, names)));
  }

  private Map<String, String> stored() throws IOException {
    return FakeNotes.plain(directory.resolve("notebook"));
  }

  /** Returns who may read a note, as Zeppelin reads it from the backup. */
  private Set<String> readers(String noteId) throws IOException {
    String json = Files.readString(directory.resolve("conf/notebook-authorization.json"));
    return NotebookAuthorizationInfoSaving.fromJson(json).authInfo.get(noteId).get("readers");
  }

  @Test
  public void aNoteWithoutPermissionsIsNotPublicAfterARestore() throws IOException {
    write();
    assertEquals(1, readers("n2").size());
  }

  /** The server can be lost before it has removed the file of the note from the directory. */
  @Test
  public void aNoteThatWasRemovedSinceTheLastBackupIsNeverPublic() throws IOException {
    write();
    notes.remove("n1");
    write();
    assertEquals(Map.of("/other", "two"), stored());
    assertEquals(1, readers("n1").size());
  }

  @Test
  public void theNextBackupWritesOnlyWhatHasChanged() throws IOException {
    write();
    notes.save("n1", "/team/plan", "changed");
    allow("n1", "bob");
    notes.reads = 0;
    write();
    assertEquals(1, notes.reads);
    assertEquals(Map.of("/team/plan", "changed", "/other", "two"), stored());
    assertEquals(Set.of("bob"), readers("n1"));
  }

  /** The servers delete the former text of a note that is saved. */
  @Test
  public void notesThatAreSavedOrCreatedMeanwhileAreInTheBackupWithTheirPermissions()
      throws IOException {
    meanwhile =
        () -> {
          meanwhile = () -> {};
          notes.save("n1", "/team/plan", "changed");
          notes.save("n2", "/other", "changed");
          allow("n3", "eve");
          notes.save("n3", "/new", "three");
        };
    write();
    assertEquals(Map.of("/team/plan", "changed", "/other", "changed", "/new", "three"), stored());
    assertEquals(Set.of("eve"), readers("n3"));
  }

  @Test
  public void aBackupWithoutANoteFailsAndHasTheOthers() throws IOException {
    lost = "n1";
    String message = assertThrows(IOException.class, () -> write()).getMessage();
    assertTrue(message, message.contains("n1"));
    assertEquals(Map.of("/other", "two"), stored());
  }

  @Test
  public void aFullHeapLetsTheBackupReadANoteInParts() throws IOException {
    write();
    notes.save("n1", "/team/plan", "new");
    doThrow(new OutOfMemoryError()).when(source).read(eq("n1"), any());
    when(source.inParts(eq("n1"), any()))
        .thenReturn(Streamed.of(3, out -> out.write(new byte[] {'n', 'e', 'w'})));
    write();
    assertEquals(Map.of("/team/plan", "new", "/other", "two"), stored());
  }

  @Test
  public void aNoteThatExceedsTheHeapIsNamedAndKeepsItsLastText() throws IOException {
    write();
    notes.save("n1", "/team/plan", "huge");
    notes.save("n2", "/other", "changed");
    doThrow(new OutOfMemoryError()).when(source).inParts(eq("n1"), any());
    List<String> lacks =
        new NoteBackup(source, FileNames.PORTABLE, any -> 0, System::currentTimeMillis)
            .write(directory, new ZeppelinCredentialsFile(null), List.of());
    assertEquals(1, lacks.size());
    assertTrue(lacks.get(0), lacks.get(0).startsWith("Note n1: the heap is too small"));
    assertEquals(Map.of("/team/plan", "one", "/other", "changed"), stored());
    assertEquals(List.of(), BackupRestore.faults(directory));
  }

  @Test
  public void theBackupOfAnotherClusterIsNotChanged() throws IOException {
    write();
    notes.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("new", List.of("a:1"))));
    notes.save("n1", "/team/plan", "changed");
    allow("n1", "bob");
    assertThrows(IOException.class, () -> write());
    assertEquals(Map.of("/team/plan", "one", "/other", "two"), stored());
    assertEquals(Set.of("ann"), readers("n1"));
  }

  @Test
  public void aRecoveredClusterKeepsTheBackupOfTheFormerOne() throws IOException {
    write();
    notes.metadata.commit(
        List.of(RecoveryMark.set(notes.metadata.local(), ClusterIdentity.NEW.completed(1))));
    notes.save("n1", "/team/plan", "older");
    assertThrows(IOException.class, () -> write());
    assertEquals(Map.of("/team/plan", "one", "/other", "two"), stored());
  }

  @Test
  public void zeppelinOpensNotesWithAnyName() throws IOException {
    notes.save("n3", "/Top 5% users", "three");
    notes.save("n4", "/.hidden/" + "x".repeat(254), "four");
    write();
    assertEquals(Set.of("one", "two", "three", "four"), Set.copyOf(stored().values()));
  }

  @Test
  public void aBackupDuringTheImportIsNotComplete() throws IOException {
    StoreEntry store = new StoreEntry("id", List.of("a:1")).setToImport(Map.of("a:1", 7));
    notes.put(Keys.NOTE_STORE, EntryValue.store(store));
    String message = assertThrows(IOException.class, () -> write()).getMessage();
    assertTrue(message, message.contains("import"));
    assertEquals(1, BackupRestore.faults(directory).size());
  }

  @Test
  public void theNextBackupReplacesADamagedFile() throws IOException {
    write();
    Path file = directory.resolve("notebook/other_n2.zpln");
    FileTime time = Files.getLastModifiedTime(file);
    Files.setLastModifiedTime(Files.writeString(file, "tw0"), time);
    write();
    assertEquals("two", Files.readString(file));
  }

  @Test
  public void theConfigurationOfAZeppelinIsNotReplaced() throws IOException {
    Path file = directory.resolve("conf/notebook-authorization.json");
    Files.createDirectory(file.getParent());
    Files.writeString(file, "mine");
    assertThrows(IOException.class, () -> write());
    assertEquals("mine", Files.readString(file));
  }

  @Test
  public void theProgressCountsTheNotes() throws IOException {
    NoteBackup backup =
        new NoteBackup(source, FileNames.PORTABLE, any -> 0, System::currentTimeMillis);
    List<String> steps = new ArrayList<>();
    meanwhile = () -> steps.add(backup.progress());
    backup.write(directory, new ZeppelinCredentialsFile(null), List.of());
    assertEquals(List.of("Writing note 1 of 2", "Writing note 2 of 2"), steps);
    assertEquals("", backup.progress());
  }
}
