// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Before;
import org.junit.Test;

/** What the state machine refuses, and what it makes of the rows that release 0.6.0 has left. */
public class NoteRowsTest {

  private static final PermissionEntry OPEN = Permission.PUBLIC.entry();
  private static final ContentEntry TEXT =
      new ContentEntry(new SegmentPointer(1, 1, 1, ByteBuffer.allocate(32)));

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.SAFE_DEFAULTS);

  @Before
  public void useOwnStorage() {
    metadata.apply(Schema.NOTE_STORE.put(new StoreEntry("id", List.of("a"))));
  }

  private void upgrade() {
    metadata.apply(Commands.raise(Format.UNDERSTOOD, "test"));
    assertEquals(List.of(), NoteRows.violations(metadata.local()));
  }

  private static Command[] whole(String noteId) {
    return new Command[] {
      Schema.CONTENTS.put(noteId, TEXT),
      EntryCommands.found(noteId, 0, "/" + noteId),
      Schema.PERMISSIONS.put(noteId, OPEN)
    };
  }

  private ResultCode commit(Command command) {
    return metadata.commit(List.of(command)).join().getCode();
  }

  private Set<String> ids(Table<?> table) {
    return metadata.local().versions(table).keySet();
  }

  /** As release 0.6.0 did it. */
  private void draft(String noteId) {
    metadata.apply(
        Command.tree(
            new TreeCommand(TreeStep.DRAFT, noteId)
                .setPath("/" + noteId)
                .setSession(InMemoryMetadata.SESSION)),
        Schema.PERMISSIONS.put(noteId, OPEN),
        Schema.OPENED_NOTES.put(noteId, Flag.SET));
  }

  @Test
  public void noPartIsCommittedWithoutItsNote() {
    upgrade();
    metadata.apply(whole("n"));

    assertEquals(ResultCode.REFUSED, commit(Schema.PERMISSIONS.put("other", OPEN)));
    assertEquals(ResultCode.REFUSED, commit(Schema.CONTENTS.put("other", TEXT)));
    assertEquals(ResultCode.REFUSED, commit(Schema.PATHS.remove("n")));
    assertEquals(Set.of("n"), ids(Schema.PERMISSIONS));
    assertEquals(List.of(), NoteRows.violations(metadata.local()));
  }

  @Test
  public void theCheckNamesAMissingPartAndASecondState() {
    upgrade();
    metadata.apply(
        EntryCommands.found("n", 0, "/n"),
        Schema.CONTENTS.put("n", TEXT),
        Schema.AWAITED_NOTES.put("n", OPEN));

    assertEquals(
        List.of("note n lacks permission/n", "note n also has awaited/n"),
        NoteRows.violations(metadata.local()));
  }

  @Test
  public void whatCrashesHaveLeftIsConvertedAndOpensNothing() {
    metadata.apply(whole("whole"));
    draft("created");
    draft("restored");
    metadata.apply(Schema.CONTENTS.put("restored", TEXT));
    metadata.apply(Commands.open("next", InMemoryMetadata.SERVER));
    upgrade();

    assertEquals(Set.of("whole"), ids(Schema.PERMISSIONS));
    assertEquals(Set.of(), ids(Schema.AWAITED_NOTES));
    assertEquals(Set.of("restored"), ids(Schema.REMOVED_NOTES));
    RemovedEntry kept = metadata.local().value(Schema.REMOVED_NOTES, "restored").orElseThrow();
    assertEquals(TEXT, kept.getContent());
    assertTrue(Permission.of(kept.getPermission()).lock().isPresent());
  }

  @Test
  public void aNoteThatTheImportHasLeftBehindKeepsItsPermissionsAndTheirAge() {
    metadata.apply(Schema.PERMISSIONS.put("n", OPEN));
    long age = metadata.local().index();
    metadata.apply(Schema.CONTENTS.put("n", TEXT));
    upgrade();
    assertEquals(Optional.of(OPEN), metadata.local().value(Schema.AWAITED_NOTES, "n"));
    assertTrue(metadata.local().hasNote("n"));

    metadata.apply(whole("n"));
    assertEquals(age, metadata.local().row(Schema.PERMISSIONS, "n").orElseThrow().epoch());
    assertEquals(List.of(), NoteRows.violations(metadata.local()));
  }

  /** During an upgrade, release 0.6.0 gives permissions to each draft that has none. */
  @Test
  public void permissionsThatADraftHasGotLaterAreNotAwaited() {
    Command opened = Schema.OPENED_NOTES.put("repeated", Flag.SET);
    metadata.apply(Schema.OPENED_NOTES.put("failed", Flag.SET), opened);
    metadata.apply(
        Schema.PERMISSIONS.put("failed", OPEN), Schema.PERMISSIONS.put("repeated", OPEN));
    metadata.apply(opened);
    for (String noteId : List.of("failed", "repeated")) {
      assertEquals(
          Optional.empty(), new FirstPermissions(metadata.local(), true).ofAwaited(noteId));
    }
    upgrade();

    assertEquals(Set.of(), ids(Schema.PERMISSIONS));
    assertEquals(Set.of(), ids(Schema.AWAITED_NOTES));
  }

  @Test
  public void aNoteOfTheImportStaysAwaitedAfterAClaimAndAnUnlock() {
    metadata.apply(Schema.PERMISSIONS.put("n", NoteLock.WITHOUT_FILE.entry()));
    metadata.apply(Schema.OPENED_NOTES.put("n", Flag.SET));
    metadata.apply(Schema.PERMISSIONS.put("n", OPEN));
    upgrade();

    assertEquals(Set.of("n"), ids(Schema.AWAITED_NOTES));
  }

  /** It has got its permissions with its claim, like a draft. */
  @Test
  public void aNoteOfASharedStorageIsAwaited() {
    InMemoryMetadata shared = new InMemoryMetadata(OldFormats.LAST_SHARED);
    shared.apply(
        EntryCommands.found("n", 0, "/n"),
        Schema.PERMISSIONS.put("n", OPEN),
        Schema.OPENED_NOTES.put("n", Flag.SET));
    shared.apply(Commands.raise(Format.UNDERSTOOD, "test"));

    assertEquals(Optional.of(OPEN), shared.local().value(Schema.AWAITED_NOTES, "n"));
  }
}
