// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.RenamedRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.junit.Test;

/** Removes notes from the replicated state, and lets their files come back in each way. */
public class FirstPermissionsTest {

  private static final Permission PUBLIC = Permission.PUBLIC;
  private static final Permission LOCKED = FirstPermissions.LOCKED;
  private static final Permission OPEN = PUBLIC.with(Kind.OWNERS, Set.of("ann"));
  private static final Permission PRIVATE = OPEN.with(Kind.READERS, Set.of("ann"));
  private static final FormerPermissions NO_FILE = new FormerPermissions(Map.of(), Map.of());

  private InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);

  private void create(String noteId, Permission permission) {
    metadata.apply(
        EntryCommands.found(noteId, 0, "/" + noteId),
        Schema.PERMISSIONS.put(noteId, permission.entry()));
  }

  private void permit(String noteId, Permission permission) {
    metadata.apply(
        Commands.put(Keys.permission(noteId), EntryValue.permission(permission.entry())));
  }

  private void endImport() {
    metadata.apply(
        Commands.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("store", List.of("a")))));
  }

  private FirstPermissions remove(String noteId) {
    metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, noteId));
    return returned();
  }

  private FirstPermissions returned() {
    return new FirstPermissions(metadata.local(), true);
  }

  @Test
  public void olderPermissionsReturnInNoWay() {
    endImport();
    create("a", OPEN);
    permit("a", PRIVATE);
    FirstPermissions returned = remove("a");
    FormerPermissions atStart = new FormerPermissions(Map.of("a", OPEN), Map.of());
    for (FormerPermissions file : List.of(atStart, NO_FILE)) {
      assertEquals(LOCKED, returned.atReload("a", file, false));
      assertEquals(LOCKED, returned.atImport("a", file, PUBLIC));
    }
    assertEquals(LOCKED, returned.byImport("a", false, OPEN));
    assertEquals(PRIVATE, returned.fromBackup("a", OPEN));

    new RenamedRows(metadata.local(), "ann", "anna")
        .requests()
        .forEach(each -> Blocking.await(metadata.commit(each)));
    assertEquals(PRIVATE.renamed("ann", "anna"), returned().fromBackup("a", OPEN));

    // The note comes back, and is removed again without a change.
    create("a", LOCKED);
    assertEquals(LOCKED, remove("a").fromBackup("a", OPEN));
  }

  @Test
  public void aCloneIsOpenOnlyIfItsTextIs() {
    Optional<String> bob = Optional.of("bob");
    Permission shared = Permission.privateTo("ann").with(Kind.READERS, Set.of("bob", "eve"));

    assertEquals(
        FirstPermissions.ofCreator(bob, true), FirstPermissions.ofClone(OPEN, false, bob, true));
    assertEquals(Permission.privateTo("bob"), FirstPermissions.ofClone(OPEN, false, bob, false));
    assertEquals(Permission.privateTo("bob"), FirstPermissions.ofClone(OPEN, true, bob, true));
    assertEquals(Permission.privateTo("bob"), FirstPermissions.ofClone(shared, false, bob, true));
    assertEquals(shared, FirstPermissions.ofClone(shared, false, Optional.empty(), true));
  }

  @Test
  public void anImportedNoteIsLockedOnAServerWithoutItsFileOfPermissions() {
    create("a", PRIVATE);
    endImport();
    assertEquals(LOCKED, remove("a").atReload("a", NO_FILE, false));
  }

  @Test
  public void aNoteWithItsFirstPermissionsLeavesARecordOnlyIfAReloadCouldOpenIt() {
    endImport();
    create("a", PRIVATE);
    assertEquals(LOCKED, remove("a").atReload("a", NO_FILE, true));
    assertEquals(Map.of(), metadata.local().versions(Schema.LAST_PERMISSIONS));

    RemoteCopy.begin(metadata, true);
    create("c", PRIVATE);
    assertEquals(LOCKED, remove("c").atReload("c", NO_FILE, false));

    metadata = new InMemoryMetadata(OldFormats.LAST_SHARED);
    create("a", PRIVATE);
    create("b", OPEN);
    assertEquals(LOCKED, remove("a").atReload("a", NO_FILE, false));
    assertEquals(PUBLIC, remove("b").atReload("b", NO_FILE, false));
  }

  @Test
  public void noRecordIsWrittenWhileAnEarlierReleaseReadsTheLog() {
    metadata = new InMemoryMetadata(OldFormats.LINEAGE - 1);
    create("a", OPEN);
    permit("a", PRIVATE);
    remove("a");
    assertEquals(Map.of(), metadata.local().versions(Schema.LAST_PERMISSIONS));
  }

  @Test
  public void zeppelinsFileCountsOnlyForTheFirstNotes() {
    FormerPermissions file = new FormerPermissions(Map.of("a", OPEN), Map.of("new", PUBLIC));
    assertEquals(OPEN, returned().atImport("a", file, PUBLIC));
    assertEquals(LOCKED, returned().atReload("a", file, false));
    assertEquals(PUBLIC, returned().atReload("new", file, false));

    metadata.apply(Commands.put(Keys.STORAGE_LISTED, EntryValue.lock(new LockEntry("a", ""))));
    assertEquals(LOCKED, returned().atImport("a", file, PUBLIC));
    assertEquals(PUBLIC, returned().atImport("new", file, PUBLIC));
  }

  @Test
  public void thePermissionsOfAnAwaitedNoteOpenNoPrivateFile() {
    metadata.apply(Schema.AWAITED_NOTES.put("a", OPEN.entry()));

    assertEquals(OPEN, returned().ofCopiedFile("a", NO_FILE, false));
    assertEquals(LOCKED, returned().ofCopiedFile("a", NO_FILE, true));
  }

  @Test
  public void nothingIsLockedWithoutLogins() {
    assertEquals(
        PUBLIC, new FirstPermissions(metadata.local(), false).atReload("a", NO_FILE, true));
  }

  @Test
  public void theLockOfASecondTextNamesItsNote() {
    Permission lock = FirstPermissions.lockedLike("A");
    assertTrue(lock.lock().isPresent());
    assertEquals(List.of("KEPT", "A"), FirstPermissions.unlockedBy("KEPT", lock));
    assertEquals(List.of("B"), FirstPermissions.unlockedBy("B", LOCKED));
  }

  @Test
  public void theOldestRecordsAreForgottenAndNoFileOpensTheirNotes() {
    create("oldest", OPEN);
    permit("oldest", PRIVATE);
    assertEquals(OPEN, remove("oldest").fromBackup("unchanged", OPEN));
    EntryValue last = EntryValue.permission(PRIVATE.entry());
    for (int note = 0; note < FirstPermissions.REMEMBERED + 300; note++) {
      metadata.apply(Commands.put(Keys.lastPermission("n" + note), last));
    }
    assertFalse(FirstPermissions.forgetOldest(metadata));
    assertTrue(FirstPermissions.forgetOldest(metadata));
    assertEquals(LOCKED, returned().fromBackup("oldest", OPEN));
    assertEquals(LOCKED, returned().fromBackup("n299", OPEN));
    assertEquals(PRIVATE, returned().fromBackup("n300", OPEN));

    assertEquals(LOCKED, returned().atReload("oldest", NO_FILE, false));
    metadata.apply(Schema.STORAGE_LISTED.put("a"));
    assertEquals(LOCKED, returned().atImport("oldest", NO_FILE, PUBLIC));
    assertEquals("an administrator chooses", OPEN, returned().byImport("new", false, OPEN));
  }
}
