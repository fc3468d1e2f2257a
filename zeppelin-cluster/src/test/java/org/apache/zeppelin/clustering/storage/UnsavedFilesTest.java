// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zeppelin.clustering.storage.VersionedNote.ID;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What becomes of the changes that a server could not save before its stop. */
public class UnsavedFilesTest {
  private static final String SAVED = "{\n  \"text\": \"saved\",\n  \"config\": {\"size\": 9}\n}";
  private static final String TYPED = SAVED.replace("saved", "typed ä€");
  private static final String VERSION = "Unsaved changes from the stop of server: " + TYPED;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private VersionedNote note;
  private Path directory;

  @Before
  public void create() throws IOException {
    directory = folder.getRoot().toPath().resolve("unsaved");
    create(Format.UNDERSTOOD);
  }

  private void create(int format) throws IOException {
    note = new VersionedNote(folder.newFolder().toPath(), format);
    note.create("/plan", SAVED);
  }

  @After
  public void close() {
    note.close();
  }

  private UnsavedFiles files() {
    return new UnsavedFiles(note.metadata, note.versions, directory);
  }

  private void stopWith(String text) throws IOException {
    note.claim();
    files().keep(ID, text.getBytes(UTF_8));
    note.failOver();
  }

  private String onlyFile() {
    assertEquals(1, files().waiting().size());
    return files().waiting().get(0);
  }

  private void add(String noteId, byte[] file) throws IOException {
    note.versions.addUnsaved(noteId, note.claim(), UnsavedText.parse(file));
  }

  private void start() throws IOException {
    files().settle(onlyFile(), this::add);
    assertEquals(List.of(), files().waiting());
  }

  @Test
  public void theTextBecomesAVersionAndLaterChangesStay() throws IOException {
    stopWith(TYPED);
    String later = SAVED.replace("saved", "later");
    note.save(later);

    start();

    note.collect();
    assertEquals(List.of(VERSION), note.shown());
    assertEquals(later, note.text());
  }

  @Test
  public void theFileIsAPrivateNoteFile() throws IOException {
    stopWith(TYPED);

    Path file = directory.resolve(onlyFile());
    assertEquals(
        JsonParser.parseString(TYPED).getAsJsonObject().get("text"),
        JsonParser.parseString(Files.readString(file)).getAsJsonObject().get("text"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
  }

  @Test
  public void aNoteThatWasOnlyOpenedGetsNoFile() throws IOException {
    stopWith(SAVED);
    stopWith(
        "{\"text\":\"saved\",\"path\":\"/plan\","
            + "\"config\":{\"size\":9.0,\"isZeppelinNotebookCronEnable\":false}}");

    assertEquals(List.of(), files().waiting());
  }

  @Test
  public void aServerThatHasLostTheNoteKeepsNoFile() throws IOException {
    note.failOver();
    files().keep(ID, TYPED.getBytes(UTF_8));

    assertEquals(List.of(), files().waiting());
  }

  @Test
  public void aTextThatWasSavedAfterAllBecomesNoVersion() throws IOException {
    stopWith(TYPED);
    note.save(TYPED);

    start();

    assertEquals(List.of(), note.shown());
  }

  @Test
  public void theFileStaysUntilTheOwnerAnswersAndGivesOneVersion() throws IOException {
    stopWith(TYPED);
    UnsavedFiles.Owners silent =
        (noteId, file) -> {
          add(noteId, file);
          throw new IOException("The answer is lost");
        };
    assertThrows(IOException.class, () -> files().settle(onlyFile(), silent));

    start();

    assertEquals(List.of(VERSION), note.shown());
  }

  @Test
  public void aPurgeAfterTheStopDeletesTheText() throws IOException {
    stopWith(TYPED);
    note.versions.purge(ID, note.claim(), Optional.empty());

    start();

    assertFalse(note.raw().contains("typed"));
  }

  @Test
  public void aPurgeDuringTheOfferDeletesTheText() throws IOException {
    stopWith(TYPED);

    files()
        .settle(
            onlyFile(),
            (noteId, file) -> {
              note.versions.purge(ID, note.claim(), Optional.empty());
              add(noteId, file);
            });

    assertEquals(List.of(), files().waiting());
    assertFalse(note.raw().contains("typed"));
  }

  @Test
  public void anEarlierPurgeAndOneOfLostVersionsLeaveTheText() throws IOException {
    note.versions.purge(ID, note.claim(), Optional.empty());
    stopWith(TYPED);
    note.versions.purge(ID, note.claim(), Optional.of(NoteVersions.LOST));

    start();

    assertEquals(List.of(VERSION), note.shown());
  }

  @Test
  public void theRemovalOfTheNoteDeletesTheText() throws IOException {
    stopWith(TYPED);
    note.remove();

    start();

    assertFalse(note.raw().contains("typed"));
  }

  @Test
  public void anotherNoteWithTheSameIdDoesNotGetTheText() throws IOException {
    stopWith(TYPED);
    note.remove();
    note.bin.purge(note.removed().orElseThrow());
    note.create("/other", SAVED);

    start();

    assertEquals(List.of(), note.shown());
  }

  @Test
  public void anotherHistoryNeitherTakesNorDeletesTheFile() throws IOException {
    note.metadata.elect();
    stopWith(TYPED);
    note.close();
    create(Format.UNDERSTOOD);

    files().settle(onlyFile(), this::add);

    assertEquals(1, files().waiting().size());
    assertEquals(List.of(), note.shown());
  }

  @Test
  public void aStartDeletesAnUnfinishedFileAndKeepsADamagedOne() throws IOException {
    stopWith(TYPED);
    Path unfinished = Files.writeString(directory.resolve(DurableFiles.UNFINISHED + "1"), TYPED);
    Files.writeString(directory.resolve(onlyFile()), TYPED);

    assertThrows(IOException.class, () -> files().settle(onlyFile(), this::add));

    assertFalse(Files.exists(unfinished));
    assertEquals(1, files().waiting().size());
  }

  @Test
  public void theVersionIsForThoseWhoCouldReadAtTheStopAndStillCan() throws IOException {
    permit("ann", "bob", "eve");
    stopWith(TYPED);
    permit("ann", "bob", "kim");

    start();

    assertEquals(List.of("ann", "bob"), seers("ann"));
    assertEquals("a later owner", List.of("ann", "bob", "kim"), seers("ann", "kim"));
  }

  @Test
  public void whoeverHasTakenTheNoteSinceTheStopDoesNotSeeTheVersion() throws IOException {
    permit("ann", "bob");
    stopWith(TYPED);
    permit("eve", "ann");

    start();

    assertEquals(List.of("ann"), seers("eve"));
  }

  private void permit(String owner, String... readers) {
    List<String> own = List.of(owner);
    PermissionEntry permission =
        new PermissionEntry(own, own, own, own).setReaders(List.of(readers));
    note.metadata.apply(Schema.PERMISSIONS.put(ID, permission));
  }

  private List<String> seers(String... owners) throws IOException {
    StoredRevision version = note.versions.list(ID).get(0);
    return Stream.of("ann", "bob", "eve", "kim")
        .filter(user -> VersionReaders.sees(version, List.of(owners), Set.of(user)))
        .collect(Collectors.toList());
  }
}
