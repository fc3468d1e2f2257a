// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.apache.zeppelin.clustering.content.VersionCause.DELETE_PARAGRAPH;
import static org.apache.zeppelin.clustering.storage.VersionedNote.ID;
import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Who sees the stored versions of a note. */
public class VersionReadersTest {
  private static final List<String> USERS = List.of("ann", "bob", "eve", "kim");
  private static final List<String> ANN = List.of("ann");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private VersionedNote note;
  private int texts;

  private void create(int format) throws IOException {
    note = new VersionedNote(folder.newFolder().toPath(), format);
    note.create("/plan", "first");
  }

  @After
  public void close() {
    note.close();
  }

  private void keepVersionFor(PermissionEntry permission) throws IOException {
    note.metadata.apply(Schema.PERMISSIONS.put(ID, permission));
    note.change(DELETE_PARAGRAPH, "text " + ++texts);
  }

  private void changeReaders(Consumer<StoredRevision> change) throws IOException {
    note.versions.changeReaders(ID, note.claim(), change);
  }

  /** The users who see each version, the newest last. */
  private List<List<String>> seers(String... owners) throws IOException {
    return note.versions.list(ID).stream()
        .map(
            version ->
                USERS.stream()
                    .filter(user -> VersionReaders.sees(version, List.of(owners), Set.of(user)))
                    .collect(Collectors.toList()))
        .collect(Collectors.toList());
  }

  private static List<String> some(Random random) {
    return random.nextInt(8) == 0 ? List.of() : List.of(USERS.get(random.nextInt(USERS.size())));
  }

  @Test
  public void theVersionOfARunIsForThoseWhoCouldReadAtItsStartAndItsEnd() throws IOException {
    create(Format.UNDERSTOOD);
    List<String> all = List.of();
    List<String> both = List.of("ann", "bob");
    for (List<List<String>> readers :
        List.of(
            List.of(ANN, both),
            List.of(both, ANN),
            List.of(ANN, all),
            List.of(all, ANN),
            List.of(List.of("eve"), both),
            List.of(all, all))) {
      List<String> end = readers.get(1);
      note.metadata.apply(Schema.PERMISSIONS.put(ID, new PermissionEntry(end, end, end, end)));
      Run run =
          Run.builder(Run.newId(), ID)
              .readers(readers.get(0))
              .outcome(Run.Outcome.SUCCEEDED)
              .build();
      note.versions.keepAfter(run, note.claim(), text -> text);
    }
    assertEquals(List.of(ANN, ANN, ANN, ANN, List.of(), USERS), seers());
  }

  @Test
  public void aVersionIsForThoseWhoWereNamedAlsoAfterAPurgeAndARestore() throws IOException {
    create(Format.UNDERSTOOD);
    Random random = new Random(1);
    List<List<String>> expected = new ArrayList<>();
    for (int i = 0; i < 15; i++) {
      List<List<String>> sets = List.of(some(random), some(random), some(random), some(random));
      keepVersionFor(new PermissionEntry(sets.get(0), sets.get(1), sets.get(2), sets.get(3)));
      // Ann's change causes the version.
      boolean open = sets.stream().anyMatch(List::isEmpty);
      expected.add(
          USERS.stream()
              .filter(
                  user ->
                      sets.get(0).isEmpty()
                          || (open && user.equals("ann"))
                          || sets.stream().anyMatch(set -> set.contains(user)))
              .collect(Collectors.toList()));
    }
    keepVersionFor(new PermissionEntry(ANN, ANN, ANN, ANN));
    expected.add(ANN);
    assertEquals(expected, seers());

    note.versions.purge(ID, note.claim(), Optional.of(note.versions.list(ID).get(0).getId()));
    note.remove();
    note.failOver();
    note.restore();
    expected.remove(0);
    // The text at the removal.
    expected.add(expected.get(expected.size() - 1));
    assertEquals(expected, seers());
  }

  @Test
  public void laterOwnersGetThePastUnlessTheNoteHasHadNoOwners() throws IOException {
    create(Format.UNDERSTOOD);
    keepVersionFor(new PermissionEntry(ANN, ANN, ANN, ANN));
    keepVersionFor(new PermissionEntry(ANN, List.of(), ANN, ANN));
    List<List<String>> both = List.of(List.of("ann", "bob"), List.of("ann", "bob"));
    assertEquals(both, seers("bob"));

    changeReaders(version -> VersionReaders.seal(version, Set.of("bob")));
    changeReaders(version -> VersionReaders.seal(version, Set.of("eve")));
    assertEquals(both, seers("eve"));
  }

  @Test
  public void thePastOfAPublicNoteIsForItsOwnersItsNamedUsersAndTheAuthorOfTheChange()
      throws IOException {
    create(Format.UNDERSTOOD);
    keepVersionFor(new PermissionEntry(List.of("kim"), List.of(), List.of(), List.of()));
    keepVersionFor(new PermissionEntry(List.of("kim"), List.of(), List.of(), List.of("bob")));
    assertEquals(List.of(List.of("ann", "kim"), List.of("ann", "bob", "kim")), seers("kim"));
  }

  /** Release 0.6.0 has stored such versions also for notes with owners. */
  @Test
  public void aVersionForEverybodyIsThatOnlyWhileTheNoteHasNoOwners() throws IOException {
    create(Format.UNDERSTOOD);
    keepVersionFor(new PermissionEntry(List.of(), List.of(), List.of(), List.of()));
    assertEquals(List.of(USERS), seers());
    assertEquals(List.of(List.of("ann", "kim")), seers("kim"));

    changeReaders(version -> VersionReaders.rename(version, "ann", Optional.of("bob")));
    assertEquals(List.of(USERS), seers());
    changeReaders(version -> VersionReaders.seal(version, Set.of("kim")));
    assertEquals(List.of(List.of("bob", "kim")), seers());
  }

  @Test
  public void aRenameMovesTheVersionsAndAHandOverGivesThemToNobody() throws IOException {
    create(Format.UNDERSTOOD);
    keepVersionFor(new PermissionEntry(ANN, ANN, ANN, ANN));
    changeReaders(version -> VersionReaders.rename(version, "ann", Optional.of("bob")));
    assertEquals(List.of(List.of("bob")), seers());

    changeReaders(version -> VersionReaders.rename(version, "bob", Optional.empty()));
    assertEquals(List.of(List.of("kim")), seers("kim"));
  }
}
