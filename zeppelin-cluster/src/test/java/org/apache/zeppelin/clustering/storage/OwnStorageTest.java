// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.interpreters.FakeWorld;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.rpc.SegmentCalls;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.storage.transfer.CredentialsFile;
import org.apache.zeppelin.clustering.storage.transfer.DiskExport;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;
import org.eclipse.jgit.util.FileUtils;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.mockito.AdditionalAnswers;

/** Three servers with real calls and a directory for each. */
@Category(Slow.class)
public class OwnStorageTest {

  private static final String NOTE = "2AAAAAAAA";
  private static final int CALL_MILLIS = 3_000;

  @Rule public final NodesOfCase folder = new NodesOfCase();

  private final List<TestNode> nodes = new ArrayList<>();
  private final List<OwnStorage> storages = new ArrayList<>();

  @Before
  public void up() throws Exception {
    nodes.addAll(folder.three(new FakeWorld(), message -> message));
    for (int i = 0; i < nodes.size(); i++) {
      storages.add(storage(i, 0));
    }
    TestNodes.start(nodes);
    storages.forEach(OwnStorage::start);
    awaitReady();
  }

  @After
  public void down() {
    storages.forEach(OwnStorage::close);
    TestNodes.crash(nodes);
  }

  private Path directory(int server) {
    return folder.getRoot().toPath().resolve("notes" + server);
  }

  private OwnStorage storage(int server, long freeMinBytes) {
    return storage(server, freeMinBytes, Optional.empty());
  }

  private OwnStorage storage(int server, long freeMinBytes, Optional<Path> plainCopy) {
    TestNode node = nodes.get(server);
    OwnStorage storage =
        new OwnStorage(
            node.metadata,
            node.servers.reconciler(),
            new Peers(node.metadata, node.clients),
            Config.DEFAULTS
                .with(Settings.NOTES_FREE_MIN_BYTES, freeMinBytes)
                .with(Settings.CALL_TIMEOUT_MS, CALL_MILLIS)
                .with(Settings.RPC_THREADS_MAX, 64)
                .with(Settings.NOTES_COPY_DIR, plainCopy),
            directory(server),
            Optional.empty(),
            FileNames.PORTABLE,
            node.servers.scheduleClock());
    node.serve(storage.rpc());
    return storage;
  }

  private void awaitReady() throws Exception {
    TestNodes.await(
        "every server has opened its disk",
        () -> Stream.of(0, 1, 2).allMatch(i -> Files.exists(directory(i).resolve(".id"))));
  }

  /** Makes the server the owner of the note. A new note is a draft until its first save. */
  private long claim(int server) throws IOException {
    if (nodes.get(server).metadata.latest().notes().path(NOTE).isPresent()) {
      return own(server);
    }
    String session = nodes.get(server).servers.requireSession();
    change(new TreeCommand(TreeStep.DRAFT, NOTE).setPath("/team/plan").setSession(session));
    long claim = own(server);
    storages.get(server).addDraft(open(NOTE, "/team/plan"));
    return claim;
  }

  private static NewNote open(String noteId, String path) {
    return new NewNote(noteId, path, Permission.PUBLIC.entry());
  }

  /** Each note has its path as its text. */
  private void addAll(long claim, Map<String, String> paths) throws IOException {
    Map<NewNote, byte[]> notes = new LinkedHashMap<>();
    paths.forEach(
        (noteId, path) -> notes.put(open(noteId, path), path.getBytes(StandardCharsets.UTF_8)));
    storages.get(0).addAll(notes, claim);
  }

  private long own(int server) {
    Result result = nodes.get(server).commit(List.of(Commands.put(Keys.note(NOTE), "s" + server)));
    Blocking.await(nodes.get(server).metadata.applied(result.getIndex()));
    return result.getIndex();
  }

  private void save(int server, long claim, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    storages.get(server).save(NOTE, claim, () -> bytes);
  }

  private void change(TreeCommand change) {
    Result result = nodes.get(0).commit(List.of(Command.tree(change)));
    assertEquals(ResultCode.OK, result.getCode());
  }

  /**
   * Commits a save of server 0 late: server 1 makes it. A server numbers its segments upwards, so
   * server 0 must use up the numbers until this one. Otherwise, its next segments would look like
   * garbage.
   */
  private void saveLate(long claim, String text) throws IOException {
    save(1, claim, text);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < 5; i++) {
      String other = "2BBBBBBB" + i;
      List<Command> put = List.of(Commands.put(Keys.note(other), "s0"));
      long owned = nodes.get(0).commit(put).getIndex();
      storages.get(0).add(open(other, "/" + other), owned, Streamed.of(bytes));
    }
  }

  private String read(int server) throws IOException {
    return new String(storages.get(server).read(NOTE), StandardCharsets.UTF_8);
  }

  private List<String> segments(int server) throws IOException {
    Path note = directory(server).resolve(NOTE);
    return Files.exists(note) ? TestFiles.names(note) : List.of();
  }

  private long pointerVersion() {
    return Blocking.await(nodes.get(0).metadata.get(Keys.content(NOTE))).orElseThrow().getVersion();
  }

  /** Two of the servers are followers, which apply a save later than it is committed. */
  @OnRaft
  @Test
  public void anOwnerReadsItsLastSaveAndCommitsNoNoteThatWasOnlyRead() throws Exception {
    save(0, claim(0), "first");
    for (int server = 2; server >= 0; server--) {
      long version = pointerVersion();
      long claim = claim(server);
      save(server, claim, read(server));
      assertEquals(version, pointerVersion());

      for (int edit = 0; edit < 3; edit++) {
        save(server, claim, server + "-" + edit);
        assertEquals(server + "-" + edit, read(server));
      }
    }
  }

  @Test
  public void oneRequestImportsManyNotesOrNoneOfThem() throws Exception {
    Map<String, String> paths = new TreeMap<>();
    for (int i = 0; i < 100; i++) {
      paths.put("2C" + i, "/old/" + i);
    }

    List<Command> claims =
        paths.keySet().stream()
            .map(id -> Commands.put(Keys.note(id), "s0"))
            .collect(Collectors.toList());
    long former = nodes.get(0).commit(claims).getIndex();
    nodes.get(0).commit(List.of(Commands.put(Keys.note("2C77"), "s1")));
    assertThrows(IOException.class, () -> addAll(former, paths));
    assertEquals(0, nodes.get(0).metadata.latest().notes().size());

    long claim = nodes.get(0).commit(claims).getIndex();
    addAll(claim, paths);
    for (String noteId : paths.keySet()) {
      // Before any repair: a majority has the segment when the import returns.
      long copies =
          Stream.of(0, 1, 2)
              .map(
                  i ->
                      directory(i)
                          .resolve(noteId)
                          .toFile()
                          .list((dir, name) -> name.startsWith(claim + "-")))
              .filter(names -> names != null && names.length == 1)
              .count();
      assertTrue(noteId + " has copies: " + copies, copies >= 2);
    }
    Map<String, Long> versions = nodes.get(2).metadata.latest().versions(Schema.CONTENTS);
    assertEquals(1, Set.copyOf(versions.values()).size());
    assertEquals(paths, storages.get(2).list());
    assertEquals("/old/77", new String(storages.get(2).read("2C77"), StandardCharsets.UTF_8));
  }

  @Test
  public void aFormerOwnerCannotSave() throws Exception {
    long former = claim(0);
    save(0, former, "first");
    long next = claim(1);
    assertThrows(IOException.class, () -> save(0, former, "late"));
    assertThrows(IOException.class, () -> save(0, former, text(1)));
    assertThrows(IOException.class, () -> save(0, former, "first"));
    save(1, next, "second");
    assertThrows(IOException.class, () -> save(0, former, "first"));
    assertEquals("second", read(1));
  }

  /** Random text, so that a note of several chunks has nothing in common with another one. */
  private static String text(int seed) {
    Random random = new Random(seed);
    return random
        .ints(200_000, 'a', 'z' + 1)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  /**
   * The outcome of a save can be unknown for a while. If it is committed after all, the servers
   * delete the segments of the text before.
   */
  @OnRaft
  @Test
  public void aSaveSucceedsAfterAnEarlierOneWasCommittedLate() throws Exception {
    long earlier = claim(1);
    save(1, earlier, text(1));
    save(1, earlier, text(2));
    long claim = claim(0);
    save(0, claim, text(3));
    // Server 0 does not know that this is committed.
    saveLate(claim, text(4));
    awaitOneSegment();
    save(0, claim, text(3) + "edit");
    TestNodes.await("server 2 reads", () -> read(2).equals(text(3) + "edit"));
  }

  @Test
  public void aRevisionHasTheTextOfASaveThatWasCommittedLate() throws Exception {
    long earlier = claim(1);
    save(1, earlier, text(1));
    save(1, earlier, text(2));
    save(1, earlier, text(5));
    long claim = claim(0);
    save(0, claim, text(3));
    storages.get(0).checkpoint(NOTE, claim, "one", Optional.empty()).orElseThrow();
    saveLate(claim, text(4));
    Blocking.await(nodes.get(0).metadata.get(Keys.content(NOTE)));
    String id =
        storages.get(0).checkpoint(NOTE, claim, "two", Optional.empty()).orElseThrow().getId();
    assertEquals(text(4), new String(storages.get(0).read(NOTE, id), StandardCharsets.UTF_8));
  }

  /** The owner has the note in memory, and no other server has all of it. */
  @Test
  public void anOpenNoteIsSavedAlthoughItsFormerTextIsLostOnAllServers() throws Exception {
    long claim = claim(0);
    save(0, claim, text(1));
    for (int server = 0; server < 3; server++) {
      for (String segment : segments(server)) {
        Files.delete(directory(server).resolve(NOTE).resolve(segment));
      }
    }
    TestNodes.await(
        "the note is saved",
        () -> {
          try {
            save(0, claim, text(1) + "edit");
            return true;
          } catch (IOException e) {
            return false;
          }
        });
    TestNodes.await("server 2 reads", () -> read(2).equals(text(1) + "edit"));
  }

  private ContentEntry pointer() {
    return nodes
        .get(0)
        .metadata
        .latest()
        .get(Keys.content(NOTE))
        .orElseThrow()
        .getValue()
        .getContent();
  }

  /** A save can end before its owner has the segment. The next one then writes no patch. */
  private void patch(long claim, String text) throws Exception {
    String base = Pointers.target(pointer().getNote()).id().toString();
    TestNodes.await("the owner has the segment", () -> segments(0).contains(base));
    save(0, claim, text);
    assertTrue(pointer().isSetPatch());
  }

  @OnRaft
  @Test
  public void aSmallChangeIsOnlyInTheLogUntilItGrowsOrTheNoteIsReleased() throws Exception {
    long claim = claim(0);
    save(0, claim, text(1));
    SegmentPointer base = pointer().getNote();
    for (int edit = 0; edit < 50; edit++) {
      patch(claim, edit + text(1) + edit);
    }
    assertEquals(base, pointer().getNote());
    assertEquals(1, segments(0).size());
    save(0, claim, text(1));
    assertEquals(new ContentEntry(base), pointer());

    String grown = text(1) + text(2).substring(0, 5_000);
    save(0, claim, grown);
    TestNodes.await("the owner folds the patch", () -> !pointer().isSetPatch());
    assertEquals(grown, read(0));

    patch(claim, grown + "edit");
    nodes.get(0).commit(List.of(Commands.delete(Keys.note(NOTE))));
    TestNodes.await("the leader folds the patch", () -> !pointer().isSetPatch());
    assertThrows(IOException.class, () -> save(0, claim, grown + "late"));
    for (int server = 0; server < 3; server++) {
      nodes.get(server).metadata.latest();
      assertEquals(grown + "edit", read(server));
    }
    save(1, claim(1), grown + "next");
    assertEquals(grown + "next", read(1));
  }

  @OnRaft
  @Test
  public void backupsExportsAndThePlainCopyHaveThePatch() throws Exception {
    Path copy = folder.newFolder().toPath();
    storages.get(2).close();
    storages.set(2, storage(2, 0, Optional.of(copy)));
    storages.get(2).start();
    long claim = claim(0);
    save(0, claim, text(1));
    patch(claim, text(1) + "edit");
    Path backup = folder.newFolder().toPath();
    Path export = folder.newFolder().toPath();
    CredentialsFile credentials = mock(CredentialsFile.class, AdditionalAnswers.returnsFirstArg());
    Entry store = nodes.get(0).metadata.latest().get(Keys.NOTE_STORE).orElseThrow();
    nodes.get(0).commit(new ImportOrder(Schema.NOTE_STORE.row(store)).retain(Set.of()));

    List<String> unsaved = List.of("Note /other (2B): host2 could not save its last changes");
    assertEquals(unsaved, storages.get(1).backUp(backup, credentials, unsaved));
    new DiskExport(
            nodes.get(1).metadata.latest(), directory(1), Optional.empty(), FileNames.PORTABLE)
        .write(export, credentials, List.of());

    TestNodes.await("the copy has begun", () -> Files.exists(copy.resolve(".copy-of")));
    nodes.get(2).metadata.latest();
    storages.remove(2).close();

    for (Path each : List.of(backup.resolve("notebook"), export.resolve("notebook"), copy)) {
      assertEquals(text(1) + "edit", Files.readString(each.resolve("team/plan_" + NOTE + ".zpln")));
    }
  }

  @Test
  public void aServerDoesNotStartIfAnotherOneHasASharedStorage() {
    nodes.get(1).serve((SegmentCalls) null);
    storages.get(0).close();
    storages.set(0, storage(0, 0));
    String message =
        assertThrows(IllegalStateException.class, () -> storages.get(0).start()).getMessage();
    assertTrue(message, message.contains(nodes.get(1).id));
    assertFalse(message, message.contains(nodes.get(2).id));
  }

  @Test
  public void aLargeNoteIsSentInParts() throws Exception {
    byte[] text = new byte[11 << 20];
    new Random(1).nextBytes(text);
    long claim = claim(0);
    storages.get(0).save(NOTE, claim, () -> text);
    for (int server = 0; server < 3; server++) {
      assertArrayEquals(text, storages.get(server).read(NOTE));
    }
  }

  @OnRaft
  @Test
  public void anEmptiedDiskRefillsAndALostServerLosesNothing() throws Exception {
    long claim = claim(0);
    save(0, claim, "first");
    storages.get(2).close();
    nodes.get(2).crash();
    save(0, claim, text(2));
    patch(claim, text(2) + "edit");

    FileUtils.delete(directory(2).toFile(), FileUtils.RECURSIVE | FileUtils.IGNORE_ERRORS);
    nodes.set(2, nodes.get(2).nextLife());
    storages.set(2, storage(2, 0));
    nodes.get(2).start();
    storages.get(2).start();
    TestNodes.await(
        "the disk has refilled", () -> !segments(2).isEmpty() && segments(2).equals(segments(0)));
    nodes.get(2).metadata.latest();
    assertEquals(text(2) + "edit", read(2));
  }

  @Test
  public void aSaveWithoutAMajorityNamesTheServersAndTheirReasons() throws Exception {
    long claim = claim(0);
    save(0, claim, "first");
    for (int server = 1; server < 3; server++) {
      storages.get(server).close();
      storages.set(server, storage(server, Long.MAX_VALUE / 2));
      storages.get(server).start();
    }
    String[] message = new String[1];
    TestNodes.await(
        "both disks are full",
        () -> {
          message[0] = assertThrows(IOException.class, () -> save(0, claim, text(2))).getMessage();
          return message[0].split("is full").length == 3;
        });
    assertTrue(message[0], message[0].contains(nodes.get(1).id));
    assertTrue(message[0], message[0].contains(nodes.get(2).id));
    assertEquals("first", read(0));
    patch(claim, "needs only the log");
    Map<String, String> paths = Map.of("2C1", "/a", "2C2", "/b");

    String many = assertThrows(IOException.class, () -> addAll(claim, paths)).getMessage();
    assertEquals(many, 3, many.split("is full").length);
  }

  @Test
  public void segmentsThatNoPointerNeedsAreDeletedOnAllServers() throws Exception {
    long claim = claim(0);
    for (int i = 0; i < 10; i++) {
      save(0, claim, text(i));
    }
    awaitOneSegment();
    change(new TreeCommand(TreeStep.REMOVE_NOTE, NOTE));
    nodes.get(0).commit(List.of(Schema.REMOVED_NOTES.remove(NOTE)));
    Result released = nodes.get(0).commit(List.of(Commands.delete(Keys.note(NOTE))));
    assertEquals(ResultCode.OK, released.getCode());
    for (int server = 0; server < 3; server++) {
      Path left = directory(server).resolve(NOTE);
      TestNodes.await("no segment is left", () -> !Files.exists(left));
    }
  }

  @Test
  public void revisionsStayWhenTheNoteIsEditedAndMovedAndTheOwnerChanges() throws Exception {
    long claim = claim(0);
    save(0, claim, "first");
    String first =
        storages.get(0).checkpoint(NOTE, claim, "one", Optional.empty()).orElseThrow().getId();
    assertEquals(
        Optional.empty(), storages.get(0).checkpoint(NOTE, claim, "again", Optional.empty()));
    save(0, claim, "second");
    save(0, claim, "third");
    long next = claim(1);
    storages.get(1).checkpoint(NOTE, next, "two", Optional.empty()).orElseThrow();
    save(1, next, text(4));
    change(new TreeCommand(TreeStep.MOVE_NOTE, NOTE).setPath("/moved"));
    for (int server = 0; server < 3; server++) {
      // The list of revisions, and the texts of two revisions and of the note.
      int one = server;
      TestNodes.await("the garbage is deleted", () -> segments(one).size() == 4);
      assertEquals(
          List.of("one", "two"),
          storages.get(server).revisions(NOTE).stream()
              .map(StoredRevision::getMessage)
              .collect(Collectors.toList()));
      assertEquals(
          "first", new String(storages.get(server).read(NOTE, first), StandardCharsets.UTF_8));
      assertEquals(
          "third", new String(storages.get(server).read(NOTE, "HEAD"), StandardCharsets.UTF_8));
      assertEquals(text(4), read(server));
    }
  }

  /** The text of a revision must not pass for the note. */
  @Test
  public void aNoteIsListedWhenItsImportedRevisionsAreComplete() throws Exception {
    long claim = own(0);
    NewNote.Revisions revisions =
        sink -> {
          for (String text : List.of("first", "second")) {
            StoredRevision name = new StoredRevision().setId(text).setMessage("m").setTimeMillis(1);
            sink.add(name, Streamed.of(text.getBytes(StandardCharsets.UTF_8)));
            assertEquals(Map.of(), storages.get(1).list());
            assertEquals(List.of(), storages.get(1).revisions(NOTE));
          }
        };
    storages
        .get(0)
        .add(
            open(NOTE, "/team/plan").withHistory(revisions, HistoryBackup.none()),
            claim,
            Streamed.of("second".getBytes(StandardCharsets.UTF_8)));
    assertEquals(Map.of(NOTE, "/team/plan"), storages.get(1).list());
    assertEquals(
        List.of("first", "second"),
        storages.get(1).revisions(NOTE).stream()
            .map(StoredRevision::getId)
            .collect(Collectors.toList()));
    assertEquals("first", new String(storages.get(1).read(NOTE, "first"), StandardCharsets.UTF_8));
  }

  /** The first attempt ends after a part, which must not pass for the note or the revision. */
  @Test
  public void textsThatNoHeapLoadsAreImportedInParts() throws Exception {
    byte[] text = new byte[18 << 20];
    new Random(1).nextBytes(text);
    long huge = HeapRoom.OWN.maxLoadedBytes() + 1;
    long claim = own(0);
    Streamed broken =
        Streamed.of(
            huge,
            out -> {
              out.write(text);
              throw new IOException("of the test");
            });
    assertThrows(IOException.class, () -> storages.get(0).add(open(NOTE, "/a"), claim, broken));
    assertEquals(Map.of(), storages.get(0).list());
    StoredRevision name = new StoredRevision().setId("r").setMessage("m").setTimeMillis(1);
    NewNote.Revisions revisions = sink -> sink.add(name, Streamed.of(huge, out -> out.write(text)));
    storages
        .get(0)
        .add(
            open(NOTE, "/a").withHistory(revisions, HistoryBackup.none()),
            claim,
            Streamed.of(huge, out -> out.write(text, 0, 9)));

    assertArrayEquals(Arrays.copyOf(text, 9), storages.get(1).stream(NOTE).whole());
    assertEquals(Map.of(NOTE, "/a"), storages.get(1).list());
    assertArrayEquals(text, storages.get(1).read(NOTE, "r"));
  }

  @Test
  public void aRemovedNoteCanBeAddedAgainWithItsId() throws Exception {
    save(0, claim(0), text(1));
    change(new TreeCommand(TreeStep.REMOVE_NOTE, NOTE));
    // The servers would do this later.
    for (int server = 0; server < nodes.size(); server++) {
      FileUtils.delete(
          directory(server).resolve(NOTE).toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
    }
    save(0, claim(0), text(1) + "edit");
    assertEquals(Map.of(NOTE, "/team/plan"), storages.get(1).list());
    assertEquals(text(1) + "edit", read(1));
  }

  @Test
  public void aFolderMovesAndIsRemovedAsAWhole() throws Exception {
    long claim = claim(0);
    save(0, claim, "first");
    Blocking.await(nodes.get(0).metadata.get(Keys.NOTE_STORE));
    change(new TreeCommand(TreeStep.MOVE_FOLDER, "/team").setPath("/group/team"));
    assertEquals(Map.of(NOTE, "/group/team/plan"), storages.get(1).list());
    Blocking.await(nodes.get(0).metadata.get(Keys.NOTE_STORE));
    change(new TreeCommand(TreeStep.REMOVE_FOLDER, "/group"));
    assertEquals(Map.of(), storages.get(1).list());
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThrows(IOException.class, () -> save(0, claim, "second"));
    }
    assertEquals(Map.of(), storages.get(1).list());
  }

  private void awaitOneSegment() throws Exception {
    for (int server : List.of(0, 1, 2)) {
      TestNodes.await("one segment is left", () -> segments(server).size() == 1);
    }
  }

  /** The repair runs once a second, so it usually sees no pointer of this note. */
  @Test
  public void theLeaderDeletesAnExpiredNoteFromAllDisks() throws Exception {
    for (TestNode node : nodes) {
      TestNodes.await("the time", () -> node.servers.scheduleClock().now().isPresent());
    }
    save(0, claim(0), text(1));
    PermissionEntry open = new PermissionEntry(List.of(), List.of(), List.of(), List.of());
    nodes.get(0).commit(List.of(Schema.PERMISSIONS.put(NOTE, open)));
    change(new TreeCommand(TreeStep.REMOVE_NOTE, NOTE).setTimeMillis(1));
    awaitOneSegment();
    assertTrue(nodes.get(0).metadata.latest().has(Schema.REMOVED_NOTES, NOTE));

    storages.forEach(storage -> storage.startExpiry((noteId, write) -> false));
    for (int server : List.of(2, 1, 0)) {
      TestNodes.await("no segment on server " + server, () -> segments(server).isEmpty());
    }
  }
}
