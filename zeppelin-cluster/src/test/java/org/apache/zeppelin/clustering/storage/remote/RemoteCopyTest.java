// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeBasedTable;
import com.google.common.collect.TreeMultimap;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.apache.zeppelin.clustering.access.FirstPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.FileEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.outside.Moment;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.junit.Test;

/** Single stories of servers and a storage in memory. */
public class RemoteCopyTest {

  private static final String TEXT = "{\"id\":\"A\",\"text\":\"a\"}";
  private static final long LEASE_MILLIS = Config.DEFAULTS.get(Settings.NOTES_OWNER_LEASE_MS);
  private static final long LISTINGS_MILLIS = 30_000;

  private final TreeBasedTable<String, String, String> files = TreeBasedTable.create();

  private final TreeBasedTable<String, String, String> otherFiles = TreeBasedTable.create();

  /** The storage as one server reaches it. */
  private static final class Bucket implements RemoteFiles {
    final String name;
    final TreeBasedTable<String, String, String> files;
    volatile boolean expired;
    Runnable afterWrite = () -> {};
    Runnable duringList = () -> {};

    Bucket(String name, TreeBasedTable<String, String, String> files) {
      this.name = name;
      this.files = files;
    }

    @Override
    public String location() {
      return name;
    }

    private void authorize() throws IOException {
      if (expired) {
        throw new IOException("The keys have expired");
      }
    }

    @Override
    public SetMultimap<String, String> list() throws IOException {
      authorize();
      duringList.run();
      SetMultimap<String, String> places = TreeMultimap.create();
      files.cellSet().forEach(file -> places.put(file.getRowKey(), file.getColumnKey()));
      // As a directory does.
      places.values().removeIf(place -> place.startsWith("/."));
      return places;
    }

    @Override
    public Optional<String> read(String noteId, String place) throws IOException {
      authorize();
      if (place.equals("/denied")) {
        throw new IOException("Access denied");
      }
      return Optional.ofNullable(files.get(noteId, place));
    }

    @Override
    public void write(String noteId, String place, String text) throws IOException {
      authorize();
      files.put(noteId, place, text);
      if (!noteId.equals(CopyMark.NOTE_ID)) {
        afterWrite.run();
      }
    }

    @Override
    public void remove(String noteId, String place) throws IOException {
      authorize();
      files.remove(noteId, place);
    }

    @Override
    public String place(String path) {
      return path;
    }
  }

  /** Servers with one log and one clock. */
  private static final class Cluster {
    final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    final ManualReconciler clock = new ManualReconciler();

    Cluster(boolean fromStorage, String... voters) {
      metadata.apply(
          Commands.put(Keys.IDENTITY, EntryValue.lock(new LockEntry("cluster", ""))),
          Commands.put(
              Keys.NOTE_STORE, EntryValue.store(new StoreEntry("store", List.of(voters)))));
      RemoteCopy.begin(metadata, fromStorage);
    }

    /** On the disks of another one. That one has crashed, unless its clock goes on. */
    Cluster(MetadataView disks) {
      metadata.startFrom(disks);
    }

    /** Opens a session. Returns the metadata as that server sees it. */
    Metadata join(String id, String session) {
      ServerEntry entry =
          new ServerEntry()
              .setId(id)
              .setHost(id)
              .setState(ServerState.ONLINE)
              .setLabels(List.of())
              .setRelease("test");
      metadata.apply(
          Commands.open(session, id),
          Command.put(
              new PutCommand(Keys.server(id), EntryValue.server(entry)).setSession(session)));
      Metadata own =
          mock(Metadata.class, withSettings().stubOnly().defaultAnswer(delegatesTo(metadata)));
      doReturn(id).when(own).serverId();
      return own;
    }
  }

  private final class Server implements CopiedNotes {
    final InMemoryMetadata metadata;
    final ManualReconciler clock;
    final Bucket bucket;
    final Map<String, Boolean> locked = new TreeMap<>();
    final List<String> kept = new ArrayList<>();
    final List<String> keptWithPermissionsOf = new ArrayList<>();
    final RemoteCopy copy;
    volatile Optional<String> session;
    Runnable duringSave = () -> {};
    Runnable afterAdd = () -> {};

    /** Without those that save only what has changed. */
    int saves;

    Server(boolean fromStorage) {
      this(new Cluster(fromStorage, "a"), "a", new Bucket("ours", files));
    }

    Server(Cluster cluster, String id) {
      this(cluster, id, new Bucket("ours", files));
    }

    Server(Cluster cluster, String id, Bucket bucket) {
      this.metadata = cluster.metadata;
      this.clock = cluster.clock;
      this.bucket = bucket;
      this.session = Optional.of(id + metadata.local().index());
      Config settings = Config.DEFAULTS.with(Settings.NOTES_FORMER_CHECK_MS, 10_000L);
      copy =
          new RemoteCopy(
              cluster.join(id, session.orElseThrow()),
              clock.reconciler,
              () -> session,
              settings,
              bucket,
              this,
              clock::nanos);
      copy.start();
    }

    Server settle() {
      clock.pass(LISTINGS_MILLIS);
      return this;
    }

    void create(String noteId, String path) {
      metadata.apply(content(noteId, TEXT), EntryCommands.found(noteId, 0, path));
    }

    void save(String noteId, String text) {
      metadata.apply(content(noteId, text));
    }

    private Command content(String noteId, String text) {
      SegmentPointer none = new SegmentPointer(1, 1, 1, ByteBuffer.allocate(0));
      return Commands.put(
          Keys.content(noteId),
          EntryValue.content(new ContentEntry(none).setPatch(text.getBytes(UTF_8))));
    }

    void remove(String noteId) {
      metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, noteId));
    }

    /** Stops this server, and these at the same time. */
    void stop(Server... others) {
      List<Thread> threads = new ArrayList<>();
      CompletableFuture<?>[] ends =
          Lists.asList(this, others).stream()
              .map(
                  server ->
                      CompletableFuture.runAsync(
                          server::end, work -> threads.add(new Thread(work))))
              .toArray(CompletableFuture<?>[]::new);
      threads.forEach(Thread::start);
      while (threads.stream().anyMatch(Thread::isAlive)) {
        // Time passes only while a stop waits.
        if (threads.stream()
            .allMatch(it -> !it.isAlive() || it.getState() == Thread.State.TIMED_WAITING)) {
          clock.pass(1);
        }
      }
      CompletableFuture.allOf(ends).join();
    }

    private void end() {
      copy.finish();
      session.map(Commands::expire).ifPresent(metadata::apply);
    }

    void reload() {
      clock.runDuring(
          () -> {
            try {
              copy.reload();
            } catch (IOException e) {
              throw new AssertionError(e);
            }
          });
    }

    @Override
    public Streamed text(String noteId, ContentEntry pointer) {
      return Streamed.of(pointer.getPatch());
    }

    @Override
    public Optional<String> asNote(String noteId, String path, String file) {
      // Zeppelin fills in missing fields, such as the time.
      return Optional.of(file.replace("NOW", "" + clock.millis()))
          .filter(text -> text.endsWith("}"));
    }

    @Override
    public void add(String noteId, String path, String text, boolean hadPermissions) {
      locked.put(noteId, hadPermissions);
      create(noteId, path);
      afterAdd.run();
    }

    @Override
    public void keep(String noteId, String path, String file, String original, boolean lock) {
      kept.add(file);
      keptWithPermissionsOf.add(lock ? "" : original);
    }

    @Override
    public boolean hasText(String noteId, String file) {
      return false;
    }

    @Override
    public boolean replace(String noteId, String text, String digest) {
      throw new AssertionError("No story changes a text");
    }

    @Override
    public void savePermissions(boolean doubted) {
      saves += doubted ? 1 : 0;
      duringSave.run();
    }
  }

  @Test
  public void aRestoredClusterLocksFilesWithoutAStamp() {
    Server server = new Server(false).settle();
    files.put("A", "/a", TEXT);
    server.reload();
    assertEquals(Map.of("A", true), server.locked);
  }

  @Test
  public void theSecondStartReloadsHoweverShortTheFirstLifeWas() {
    Cluster cluster = new Cluster(true, "a");
    Server first = new Server(cluster, "a");
    while (!CopyWriter.exists(cluster.metadata.local())) {
      cluster.clock.pass(1);
    }
    cluster.metadata.apply(Commands.expire(first.session.orElseThrow()));
    first.session = Optional.empty();
    files.put("A", "/a", TEXT);

    assertEquals(Map.of("A", false), new Server(cluster, "a").settle().locked);
  }

  @Test
  public void aSecondFileOfARemovedNoteIsLocked() {
    Server server = new Server(true);
    server.create("A", "/z");
    server.create("B", "/b");
    server.settle();
    files.put("A", "/hidden", TEXT);
    files.put("C", "/new", TEXT);
    server.remove("A");
    server.remove("B");
    server.settle().reload();
    server.settle();
    assertEquals(Map.of("A", true, "C", false), server.locked);
    assertEquals(Set.of("A", "B"), remembered(server));

    server.clock.pass(RemovedNotes.KEPT_MILLIS);
    assertEquals(Set.of("A"), remembered(server));
  }

  /** An administrator recovers a version of a file as "a_A-old.zpln", beside the present one. */
  @Test
  public void aFileThatComesBackWithAnotherIdIsPublicOnlyIfItsNoteIs() {
    Server server = new Server(true);
    List<String> ids = List.of("OPEN", "PRIVATE", "REMOVED");
    for (String id : ids) {
      server.create(id, "/" + id);
      server.save(id, TEXT.replace("A", id));
      List<String> readers = id.equals("OPEN") ? List.of() : List.of("ann");
      server.metadata.apply(
          Schema.PERMISSIONS.put(
              id,
              new PermissionEntry()
                  .setOwners(List.of("ann"))
                  .setReaders(readers)
                  .setWriters(readers)
                  .setRunners(readers)));
    }
    server.settle();
    ids.forEach(id -> files.put(id + "-old", "/old" + id, files.get(id, "/" + id)));
    server.remove("REMOVED");

    server.settle().reload();

    assertEquals(
        Map.of("OPEN-old", false, "PRIVATE-old", true, "REMOVED-old", true), server.locked);
  }

  private static Set<String> remembered(Server server) {
    return server.metadata.local().versions(Schema.COPY_REMOVED).keySet();
  }

  @Test
  public void aFileThatIsPutBackLongAfterTheRemovalIsRememberedWithoutAReload() {
    Server server = new Server(true).settle();
    server.create("A", "/a");
    server.settle();
    String file = files.get("A", "/a");
    server.remove("A");
    server.settle().clock.pass(RemovedNotes.KEPT_MILLIS);
    assertEquals(Set.of(), remembered(server));
    files.put("A", "/a", file);
    assertEquals(Set.of("A"), remembered(server.settle()));
  }

  @Test
  public void aReloadTakesTheNewerOfTwoFiles() {
    Server server = new Server(true).settle();
    for (String place : List.of("/a", "/m", "/z")) {
      files.put(
          "A",
          place,
          "{\"clusterCopy\":\"0123456789ab-1 hash " + (place.equals("/m") ? 2 : 1) + "\"}");
    }
    server.reload();
    assertEquals(Map.of("A", "/m"), server.metadata.local().notes().in("/"));
  }

  @Test
  public void theCopyIsCompleteOnlyIfANewClusterWouldGetItsNotes() throws IOException {
    Server server = new Server(true);
    for (String place : List.of("/a", "/b", "/.c")) {
      server.create(place.substring(place.length() - 1), place);
    }
    server.settle();
    files.put("a", "/older", "{}");
    files.put("a", "_old/a", "{}");
    files.put("b", "/newer", newerFile("b", "/newer"));
    Listing listing = new Listing(server.bucket, server.clock::millis);
    listing.fresh();
    assertEquals(
        Set.of("newer_b.zpln would replace b_b.zpln", "the storage does not list .c_c.zpln"),
        Set.copyOf(listing.obstacles(server.metadata.local())));
  }

  @Test
  public void theStopOfAServerWithAnOldStateWritesNothing() {
    Server stale = new Server(true);
    stale.create("A", "/a");
    stale.settle().session = Optional.empty();
    stale.settle();
    assertTrue(files.containsRow("A"));

    // The rest of the same cluster, after the removal of the note.
    Server current = new Server(true);
    while (current.metadata.local().index() <= stale.metadata.local().index()) {
      current.metadata.apply(Commands.delete(Keys.content("A")));
    }
    current.create("A", "/a");
    current.settle().remove("A");
    current.settle();
    int saves = current.saves;
    current.stop();
    assertEquals(saves + 1, current.saves);
    assertFalse(files.containsRow("A"));

    String before = files.toString() + stale.saves;
    stale.stop();
    assertEquals(before, files.toString() + stale.saves);
  }

  /** The mark has an index that the stopping server knows, as in the seconds before a renewal. */
  @Test
  public void aServerThatWasJustCutOffUndoesNoChangeOfTheOthers() {
    List<Runnable> changesOfTheOthers =
        List.of(() -> files.remove("A", "/a"), () -> files.put("B", "/b", newerFile("B", "/b")));
    for (Runnable change : changesOfTheOthers) {
      files.clear();
      Cluster cluster = new Cluster(true, "a");
      Server stale = new Server(cluster, "a");
      stale.create("A", "/a");
      stale.settle().session = Optional.empty();
      cluster.join("b", "of the others");
      stale.settle();
      change.run();

      Supplier<String> written = () -> "" + files.row("A") + files.row("B") + stale.saves;
      String before = written.get();
      stale.stop();
      assertEquals(before, written.get());
      assertFalse(isReleased());
    }
  }

  private static String newerFile(String noteId, String place) {
    try {
      Moment later = Moment.parse("0123456789ab-1000000").orElseThrow();
      return Stamp.stamped("cluster", later, 1_000, noteId, place, TEXT.getBytes(UTF_8));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  public void aServerThatMayBeCutOffFromAMajorityChangesNothing() {
    Cluster cluster = new Cluster(true, "a", "b", "c");
    Server stale = new Server(cluster, "a");
    List<Server> others = List.of(new Server(cluster, "b"), new Server(cluster, "c"));
    stale.settle().session = Optional.empty();
    // Whatever they do from now on does not reach this server, or the mark.
    others.forEach(other -> other.session = Optional.empty());
    stale.create("A", "/a");
    String before = files.toString() + stale.saves;
    stale.stop();
    assertEquals(before, files.toString() + stale.saves);
  }

  @Test
  public void serversThatStopInTurnCompleteTheCopyWithoutTheirMajority() {
    for (List<String> ids : List.of(List.of("a", "b", "c"), List.of("a", "b", "c", "d", "e"))) {
      files.clear();
      Cluster cluster = new Cluster(true, ids.toArray(new String[0]));
      List<Server> all =
          ids.stream().map(id -> new Server(cluster, id)).collect(Collectors.toList());
      all.get(0).create("A", "/a");
      all.get(0).settle();
      all.subList(0, ids.size() / 2 + 1).forEach(Server::stop);
      List<Server> minority = all.subList(ids.size() / 2 + 1, ids.size());
      minority.forEach(server -> server.session = Optional.empty());
      minority.get(0).save("A", text("last"));
      minority.forEach(Server::stop);
      assertEquals(Stamp.digest(text("last")), Stamp.digest(files.get("A", "/a")));
      assertTrue(isReleased());
    }
  }

  @Test
  public void aServerWithoutAMajorityChangesNothingWhenTheOthersHaveStartedAgain() {
    Server stale = new Server(true).settle();
    stale.session = Optional.empty();
    startOn(stale.metadata.local()).clock.pass(3_000);
    String before = files.toString() + stale.saves;
    stale.stop();
    assertEquals(before, files.toString() + stale.saves);
  }

  /** A server of release 0.4.0 does that. */
  @Test
  public void theWriterSavesThePermissionsAgainAfterACutOffServerHasReleasedTheCopy() {
    Server writer = new Server(true).settle();
    files
        .row(CopyMark.NOTE_ID)
        .replaceAll((place, mark) -> mark.replace(":-1,", ":0,").replace(":60000,", ":0,"));
    assertTrue(isReleased());

    int saves = writer.saves;
    assertEquals(saves + 1, writer.settle().saves);
    assertFalse(isReleased());
  }

  /** Another server joins. Then it applies nothing more, and its lease ends. */
  private Server cutOff(Cluster cluster) {
    Cluster behind = new Cluster(true, "a");
    behind.metadata.catchUp(cluster.metadata.local());
    Server stale = new Server(behind, "b");
    cluster.metadata.catchUp(behind.metadata.local());
    stale.settle().session = Optional.empty();
    return stale;
  }

  @Test
  public void theStopOfAServerThatNeverRejoinsWritesNothing() {
    Cluster cluster = new Cluster(true, "a");
    Server writer = new Server(cluster, "a");
    writer.create("A", "/a");
    writer.settle();
    Server stale = cutOff(cluster);
    writer.settle();
    cluster.metadata.apply(
        Commands.expire(cluster.metadata.local().get(Keys.server("b")).orElseThrow().getSession()));
    writer.settle();

    String before = files.toString();
    stale.stop();
    assertEquals(before, files.toString());
    assertEquals("saves of outdated permissions", 0, stale.saves);
  }

  @Test
  public void aStopAwaitsTheEndOfTheQuestionAfterACrash() {
    Server next = startOn(new Server(true).settle().metadata.local());
    next.create("A", "/a");
    next.clock.pass(LEASE_MILLIS - 10_000);
    next.stop();
    assertTrue(files.containsRow("A") && isReleased());
  }

  private Server startOn(MetadataView disks) {
    return new Server(new Cluster(disks), "a");
  }

  private static String text(String word) {
    return TEXT.replace("\"a\"", "\"" + word + "\"");
  }

  private static boolean isKeptOut(Server server) {
    return Standings.otherOwner(server.metadata.local(), Place.COPY).isPresent();
  }

  /** The copy has a text of note A that the disks of the result have lost. */
  private Server rollBack(int edits, boolean stopped) {
    files.clear();
    Server original = new Server(true);
    original.create("A", "/a");
    original.create("B", "/b");
    MetadataView disks = original.settle().metadata.local();
    Map<String, String> mark = Map.copyOf(files.row(CopyMark.NOTE_ID));
    IntStream.range(0, edits).forEach(n -> original.save("A", text("newer")));
    original.settle();
    if (stopped) {
      original.stop();
    } else {
      // As after a crash before the next renewal.
      files.row(CopyMark.NOTE_ID).putAll(mark);
    }
    return startOn(disks);
  }

  private void assertBothTextsAreKept(Server server) {
    assertEquals(1, server.kept.size());
    assertEquals(Stamp.digest(text("newer")), Stamp.digest(server.kept.get(0)));
    assertEquals("it can have become private", List.of(""), server.keptWithPermissionsOf);
    assertEquals(Stamp.digest(TEXT), Stamp.digest(files.get("A", "/a")));
  }

  @Test
  public void rolledBackDisksWriteNothingUntilTheCommand() {
    for (int later : List.of(0, 300)) {
      Server server = rollBack(150, true);
      String before = files.toString();
      IntStream.range(0, later).forEach(n -> server.save("B", text("other")));
      server.settle().settle();
      assertEquals(before, files.toString());
      assertTrue(isKeptOut(server));

      assertTrue(RemoteCopy.takeOver(server.metadata));
      assertBothTextsAreKept(server.settle().settle());
      assertFalse(isKeptOut(server));
    }
  }

  /** A script replaces a word in all files, and leaves their stamps. */
  @Test
  public void aTakeOverLocksTheTextOfAnotherHistoryThatAProgramHasEdited() {
    Server server = rollBack(1, true).settle();
    files.put("A", "/a", files.get("A", "/a").replace("newer", "edited"));

    assertTrue(RemoteCopy.takeOver(server.metadata));

    assertEquals(List.of(""), server.settle().keptWithPermissionsOf);
    assertEquals(Stamp.digest(text("edited")), Stamp.digest(server.kept.get(0)));
  }

  /** A nightly cluster loses its disks after the stop, and nobody has looked at its status. */
  @Test
  public void aClusterThatIsKeptOutSaysSoAtItsStop() {
    Server server = rollBack(150, true);
    server.save("B", text("only on these disks"));
    assertTrue(isKeptOut(server.settle().settle()));
    String before = files.toString();

    StringWriter lines = new StringWriter();
    Logger logger = Logger.getLogger(RemoteCopy.class);
    logger.addAppender(new WriterAppender(new SimpleLayout(), lines));
    try {
      server.stop();
    } finally {
      logger.removeAllAppenders();
    }

    assertEquals(before, files.toString());
    assertTrue(lines.toString(), lines.toString().contains("Keep zeppelin.cluster.dir"));
  }

  /** The mark is older than the snapshot, so only the stamp shows the rollback. */
  @Test
  public void disksThatAreRolledBackAfterACrashKeepTheNewerText() {
    for (int edits : List.of(1, 150)) {
      for (int later : List.of(0, 300)) {
        Server server = rollBack(edits, false);
        IntStream.range(0, later).forEach(n -> server.save("B", text("other")));
        server.clock.pass(LEASE_MILLIS);
        assertBothTextsAreKept(server.settle());
      }
    }
  }

  /** Like a snapshot with memory: the server finds what it has written in a future that is lost. */
  private Server resume(int edits) {
    files.clear();
    Server future =
        new Server(new Cluster(true, "a"), "a", new Bucket("ours", TreeBasedTable.create()));
    Server resumed = new Server(true);
    for (Server each : List.of(future, resumed)) {
      each.create("A", "/a");
      each.create("B", "/b");
      each.settle();
    }
    assertEquals(Moment.of(future.metadata.local()), Moment.of(resumed.metadata.local()));
    IntStream.range(0, edits).forEach(n -> future.save("A", text("newer")));
    files.putAll(future.settle().bucket.files);
    return resumed;
  }

  @Test
  public void aResumedSnapshotKeepsTheNewerTextAlthoughItsIndexHasCaughtUp() {
    Server server = resume(1);
    IntStream.range(0, 300).forEach(n -> server.save("B", text("other")));
    assertBothTextsAreKept(server.settle());
  }

  @Test
  public void aResumedSnapshotThatHasFoundALaterMarkWaitsForTheCommand() {
    Server server = resume(150);
    assertTrue(isKeptOut(server.settle()));
    String before = files.toString();
    IntStream.range(0, 300).forEach(n -> server.save("A", TEXT));
    Server next = startOn(server.settle().metadata.local()).settle();
    assertEquals(before, files.toString());
    assertTrue(isKeptOut(next) && RemoteCopy.takeOver(next.metadata));
    assertBothTextsAreKept(next.settle());
  }

  /** The other cluster has owned the copy for a while, and can have made the note private. */
  @Test
  public void noReloadGivesTheTextOfAnotherClusterThePermissionsOfThisOne() throws IOException {
    Server server = new Server(true);
    server.create("A", "/a");
    server.settle();
    Moment other = Moment.parse("0123456789ab-3").orElseThrow();
    files.put(
        "A", "/a", Stamp.stamped("other", other, 1, "A", "/a", text("newer").getBytes(UTF_8)));
    assertFalse(server.copy.reload("A"));
    assertBothTextsAreKept(server.settle());
  }

  @Test
  public void aCloneLeavesTheCopyAloneDuringALongListingOfTheOriginal() {
    Server production = new Server(true).settle();
    Server clone = startOn(production.metadata.local());
    production.bucket.duringList =
        () -> {
          production.bucket.duringList = () -> {};
          for (int second = 0; second < 120; second++) {
            clone.clock.pass(1_000);
            production.clock.pass(1_000);
          }
        };
    assertFalse(isKeptOut(production.settle()));
    assertTrue(isKeptOut(clone));
  }

  @Test
  public void aCloneWaitsForALeaseAndTheOriginalGetsAllTextsBack() {
    Server production = new Server(true);
    production.create("A", "/a");
    production.create("B", "/b");
    Server clone = startOn(production.settle().metadata.local());
    clone.save("A", text("newer"));
    clone.remove("B");
    clone.clock.pass(LEASE_MILLIS - 1_000);
    assertTrue(files.containsRow("B"));
    clone.settle();
    assertTrue(isKeptOut(production.settle()));
    assertTrue(RemoteCopy.takeOver(production.metadata));
    assertBothTextsAreKept(production.settle());
    assertTrue(files.containsRow("B") && isKeptOut(clone.settle()));
  }

  /** The round over all files would take hours, and a stop would not wait for it. */
  @Test
  public void aTakeOverUndoesAllChangesOfACloneAtOnce() {
    Server production = new Server(true).settle();
    List<String> ids = IntStream.range(0, 60).mapToObj(n -> "N" + n).collect(Collectors.toList());
    ids.forEach(id -> production.create(id, "/" + id));
    production.create("A", "/a");
    Server clone = startOn(production.settle().metadata.local());
    ids.forEach(id -> clone.save(id, text("test")));
    clone.metadata.apply(new TreeCommand(TreeStep.MOVE_NOTE, "A").setPath("/~Trash/a"));
    clone.clock.pass(LEASE_MILLIS + LISTINGS_MILLIS);
    IntStream.range(0, 300).forEach(n -> production.save("N0", TEXT));
    assertTrue(isKeptOut(production.settle()));

    assertTrue(RemoteCopy.takeOver(production.metadata));
    production.settle().stop();

    assertTrue(isReleased());
    ids.forEach(id -> assertEquals(id, Stamp.digest(TEXT), Stamp.digest(files.get(id, "/" + id))));
    assertEquals(ids.size(), production.kept.size());
    assertEquals(Set.of("/a"), files.row("A").keySet());
  }

  /** The lost history has brought the note back, and can have made it private. */
  @Test
  public void theTextOfAnotherHistoryDoesNotGetThePermissionsOfARemovedNote() {
    Server server = new Server(true).settle();
    server.create("A", "/a");
    server.metadata.setOwners("A", "ann");
    server.settle().remove("A");
    assertTrue(server.settle().metadata.local().has(Schema.REMOVED_NOTES, "A"));
    files.put("A", "/a", newerFile("A", "/a"));

    server.settle().reload();

    assertEquals(Map.of(), server.locked);
    assertEquals(List.of(""), server.settle().keptWithPermissionsOf);
    assertFalse(files.containsRow("A"));
    FirstPermissions returned = new FirstPermissions(server.metadata.local(), true);
    assertEquals(FirstPermissions.LOCKED, returned.byImport("A", true, Permission.PUBLIC));
  }

  /** Health gives this advice. */
  @Test
  public void aClusterThatIsKeptOutNeedsNoCommandForAnEmptyBucket() {
    Server barred = rollBack(1, true).settle();
    assertTrue(isKeptOut(barred));

    Cluster restarted = new Cluster(barred.metadata.local());
    Server moved = new Server(restarted, "a", new Bucket("other", otherFiles)).settle();

    assertFalse(isKeptOut(moved));
    assertTrue(otherFiles.containsRow("A"));
  }

  /** A new writer doubts each note that waits for its comparison. */
  @Test
  public void aResumedSnapshotKeepsTheNewerTextAlthoughItRestartsAfterTheCommand() {
    Server server = resume(150).settle();
    IntStream.range(0, 300).forEach(n -> server.save("B", text("other")));
    assertTrue(isKeptOut(server) && RemoteCopy.takeOver(server.metadata));

    assertBothTextsAreKept(startOn(server.metadata.local()).settle().settle().settle());
  }

  /** The log of each night begins again, and the clock of the first one was ahead. */
  @Test
  public void theFileOfALaterClusterIsTheNewerOne() throws IOException {
    List<String> written = new ArrayList<>();
    for (int night = 0; night < 2; night++) {
      files.row("A").clear();
      Server server = new Server(true);
      server.metadata.apply(
          Commands.put(Keys.IDENTITY, EntryValue.lock(new LockEntry("night" + night, ""))));
      server.create("A", "/" + night);
      for (int edit = 0; edit < 100 - 99 * night; edit++) {
        server.save("A", "{\"dateUpdated\":\"2027-01-0" + (2 - night) + " 10:00:00.000\"}");
      }
      server.settle().stop();
      written.add(files.get("A", "/" + night));
    }
    files.put("A", "/z", written.get(0));
    assertEquals(Map.of("A", "/1"), StoredFiles.of(new Bucket("ours", files)).toImport());
  }

  @Test
  public void aRollbackOfPermissionsAloneIsNoticed() {
    Server original = new Server(true);
    original.create("A", "/a");
    MetadataView disks = original.settle().metadata.local();
    original.metadata.setOwners("A", "ann");
    original.settle();
    Server rolledBack = startOn(disks).settle();
    assertTrue(isKeptOut(rolledBack));
    assertEquals("saves of outdated permissions", 0, rolledBack.saves);
  }

  @Test
  public void aRestoredClusterLocksTheNewerTextOfTheFormerOne() throws IOException {
    Moment former = Moment.parse("0123456789ab-3").orElseThrow();
    Server restored = new Server(false).settle();
    files.put(
        "A", "/a", Stamp.stamped("former", former, 1, "A", "/a", text("newer").getBytes(UTF_8)));
    restored.create("A", "/a");
    assertBothTextsAreKept(restored.settle());
  }

  @Test
  public void aRestartNeedsNoCommand() {
    for (boolean stopped : List.of(true, false)) {
      files.clear();
      Server first = new Server(true);
      first.create("A", "/a");
      first.settle().metadata.elect();
      first.save("A", text("last"));
      if (stopped) {
        first.stop();
      }
      Server next = startOn(first.metadata.local());
      next.save("A", text("next"));
      next.clock.pass(stopped ? 3_000 : LEASE_MILLIS + LISTINGS_MILLIS);
      assertEquals(Stamp.digest(text("next")), Stamp.digest(files.get("A", "/a")));
      assertEquals(List.of(), next.kept);
    }
  }

  @Test
  public void aCloneOfARunningClusterLeavesItsCopyAlone() {
    Server production = new Server(true);
    production.create("A", "/a");
    production.create("B", "/b");
    Server clone = startOn(production.settle().metadata.local());
    String before = "" + files.row("A") + files.row("B");
    clone.save("A", text("test"));
    clone.remove("B");
    for (int second = 0; second < 120; second++) {
      clone.clock.pass(1_000);
      production.clock.pass(1_000);
      assertEquals(before, "" + files.row("A") + files.row("B"));
    }
    assertTrue(isKeptOut(clone));
    assertFalse(isKeptOut(production));
    clone.stop();
    assertFalse(isReleased());
  }

  @Test
  public void anIdleClusterWritesNothing() {
    Server server = new Server(true);
    server.create("A", "/a");
    server.settle();
    String before = files.toString();
    server.clock.pass(600_000);
    assertEquals(before, files.toString());
  }

  /** Release 0.4.0 has imported such notes. */
  @Test
  public void aNoteWithTheIdOfTheMarkUndoesNoTakeOver() {
    new Server(true).settle().stop();
    String place = files.row(CopyMark.NOTE_ID).firstKey();
    Server restored = new Server(false);
    restored.metadata.apply(
        Commands.put(Keys.IDENTITY, EntryValue.lock(new LockEntry("restored", ""))));
    restored.create(CopyMark.NOTE_ID, place);
    restored.save(CopyMark.NOTE_ID, files.get(CopyMark.NOTE_ID, place));
    assertTrue(isKeptOut(restored.settle()));
    assertTrue(RemoteCopy.takeOver(restored.metadata));
    assertFalse(isKeptOut(restored.settle()));
    assertEquals(0, restored.copy.status().orElseThrow().waiting);
    assertEquals(List.of(), restored.kept);
  }

  @Test
  public void aMoveToABucketWithOlderFilesReplacesThemAll() {
    Cluster cluster = new Cluster(true, "a");
    Server first = new Server(cluster, "a");
    List<String> ids = IntStream.range(0, 200).mapToObj(n -> "N" + n).collect(Collectors.toList());
    ids.forEach(id -> first.create(id, "/" + id));
    first.settle();
    otherFiles.putAll(files);
    // As since an import: without a stamp.
    otherFiles.put("N7", "/N7", TEXT);
    String edited = TEXT.replace("\"a\"", "\"edited\"");
    ids.forEach(id -> first.save(id, edited));
    first.settle().stop();

    Server moved = new Server(cluster, "a", new Bucket("other", otherFiles)).settle();
    assertEquals(List.of(TEXT), moved.kept);
    assertEquals(Duration.ZERO, moved.copy.status().orElseThrow().lag);
    ids.forEach(
        id -> assertEquals(id, Stamp.digest(edited), Stamp.digest(otherFiles.get(id, "/" + id))));
  }

  @Test
  public void aTruncatedFileOfAnUnchangedNoteIsKeptAndReplaced() {
    Server server = new Server(true);
    server.create("A", "/a");
    server.settle();
    files.put("A", "/a", "{\"te");
    assertThrows(DamagedFileException.class, () -> server.copy.reload("A"));
    server.settle();
    assertEquals(List.of("{\"te"), server.kept);
    assertEquals(Stamp.digest(TEXT), Stamp.digest(files.get("A", "/a")));
  }

  @Test
  public void aRemovalInASharedStorageIsFinished() {
    files.put("A", "/a", TEXT);
    Server server = new Server(true);
    server.metadata.apply(Commands.put(Keys.file("A"), EntryValue.file(new FileEntry(List.of()))));
    server.settle();
    assertFalse(files.containsRow("A"));
    assertEquals(0, server.metadata.local().version(Keys.file("A")));
  }

  @Test
  public void oneUnreadableFileFailsNoReload() {
    Server server = new Server(true).settle();
    files.put("A", "/denied", TEXT);
    assertThrows(RuntimeException.class, server::reload);
    files.put("B", "/b", TEXT);
    server.reload();
    assertEquals(Set.of("B"), server.locked.keySet());
  }

  @Test
  public void aFileThatAReloadIsTakingIsNoConflict() throws IOException {
    Server server = new Server(true);
    files.put("A", "/a", "{\"dateCreated\":\"NOW\"}");
    server.settle().afterAdd = () -> server.clock.pass(1_500);
    assertTrue(server.copy.reload("A"));
    assertEquals(List.of(), server.settle().kept);
  }

  private boolean isReleased() {
    return files.row(CopyMark.NOTE_ID).toString().contains("leaseMillis\\\":0,");
  }

  @Test
  public void aServerWithAnotherBucketWritesNothingAndIsNamed() {
    Cluster cluster = new Cluster(true, "a", "b", "c");
    Server odd = new Server(cluster, "c", new Bucket("other", otherFiles));
    Server first = new Server(cluster, "a");
    Server second = new Server(cluster, "b");
    first.create("A", "/a");
    first.settle();
    assertEquals(Set.of(), otherFiles.rowKeySet());
    assertEquals(List.of("c"), second.copy.status().orElseThrow().elsewhere);
    assertThrows(IOException.class, () -> odd.copy.reload("A"));

    first.bucket.expired = true;
    second.bucket.expired = true;
    first.create("B", "/b");
    first.settle().bucket.expired = false;
    second.bucket.expired = false;
    first.stop(second);
    assertTrue(files.containsRow("B") && isReleased());
    odd.settle().stop();
    assertEquals(Set.of(), otherFiles.rowKeySet());
  }

  @Test
  public void theCopyMovesOnlyWhenAllVotersHaveTheOtherBucket() {
    Cluster cluster = new Cluster(true, "a", "b", "c");
    Server first = new Server(cluster, "a");
    Server second = new Server(cluster, "b");
    first.create("A", "/a");
    first.settle().stop(second);
    new Server(cluster, "a", new Bucket("other", otherFiles));
    new Server(cluster, "b", new Bucket("other", otherFiles)).settle();
    assertEquals(Set.of(), otherFiles.rowKeySet());

    Server third = new Server(cluster, "c", new Bucket("other", otherFiles)).settle();
    assertTrue(otherFiles.containsRow("A"));
    assertEquals(List.of(), third.copy.status().orElseThrow().elsewhere);
  }

  @Test
  public void serversThatStopAfterTheWriterHasHungCompleteTheCopy() {
    for (boolean together : List.of(true, false)) {
      files.clear();
      Cluster cluster = new Cluster(true, "a");
      // It does nothing more, and its session stays open.
      new Server(cluster, "a").settle().session = Optional.empty();
      Server second = new Server(cluster, "b");
      Server third = new Server(cluster, "c");
      second.create("A", "/a");
      if (together) {
        second.stop(third);
      } else {
        second.stop();
        third.stop();
      }
      assertTrue(files.toString(), files.containsRow("A") && isReleased());
    }
  }

  @Test
  public void theCopyIsCompleteAlthoughTheKeysOfTheLastServerHaveExpired() {
    Cluster cluster = new Cluster(true, "a");
    Server last = new Server(cluster, "a").settle();
    Server other = new Server(cluster, "b").settle();
    last.bucket.expired = true;
    other.create("A", "/a");
    other.stop();
    assertTrue(files.containsRow("A"));
    assertTrue(other.saves > 0);
    assertFalse(isReleased());
  }

  @Test
  public void theFileOfARemovedNoteThatIsPutBackStaysAndIsLocked() {
    Server server = new Server(true).settle();
    // A failure long ago does not put the later versions in doubt.
    server.bucket.afterWrite = RemoteCopyTest::timeOut;
    server.create("A", "/a");
    server.clock.pass(1_000);
    server.bucket.afterWrite = () -> {};
    server.settle().metadata.apply(new TreeCommand(TreeStep.MOVE_NOTE, "A").setPath("/b"));
    server.settle();
    String version = files.get("A", "/b");
    server.remove("A");
    server.settle();
    assertFalse(files.containsRow("A"));

    files.put("A", "/b", version);
    server.settle();
    assertEquals(version, files.get("A", "/b"));
    server.reload();
    assertEquals(Map.of("A", true), server.locked);
  }

  private static void timeOut() {
    throw new IllegalStateException("The call has timed out");
  }

  @Test
  public void aLateWriteOfARemovedNoteIsDeleted() {
    Server server = new Server(true).settle();
    server.bucket.afterWrite = RemoteCopyTest::timeOut;
    server.create("A", "/a");
    server.clock.pass(1_000);
    String late = files.remove("A", "/a");
    server.remove("A");
    server.settle();
    files.put("A", "/a", late);
    server.settle();
    assertFalse(files.containsRow("A"));
  }

  /** The next write of note A times out, and has no effect yet. Returns its text. */
  private String delayWrite(Server writer) {
    List<String> late = new ArrayList<>();
    writer.bucket.afterWrite =
        () -> {
          late.add(files.remove("A", "/a"));
          writer.bucket.afterWrite = () -> {};
          timeOut();
        };
    for (int steps = 0; late.isEmpty() && steps < 1_000; steps++) {
      writer.clock.pass(100);
    }
    return late.get(0);
  }

  private Server succeed(Cluster cluster, Server crashed) {
    cluster.metadata.apply(Commands.expire(crashed.session.orElseThrow()));
    crashed.session = Optional.empty();
    return new Server(cluster, "a").settle();
  }

  private void assertIsDeleted(Server writer, String late) {
    assertFalse(files.containsRow("A"));
    files.put("A", "/a", late);
    writer.reload();
    assertEquals("notes that have come back", Map.of(), writer.settle().locked);
    assertFalse(files.containsRow("A"));
  }

  @Test
  public void aLateWriteIsDeletedByTheWriterThatFollowsTheRemoval() {
    Cluster cluster = new Cluster(true, "a");
    Server first = new Server(cluster, "a").settle();
    first.create("A", "/a");
    String late = delayWrite(first);
    first.settle().remove("A");

    assertIsDeleted(succeed(cluster, first.settle()), late);
  }

  @Test
  public void aLateWriteIsDeletedAlthoughItsNoteWasCopiedAndRemovedByLaterWriters() {
    Cluster cluster = new Cluster(true, "a");
    Server first = new Server(cluster, "a").settle();
    first.create("A", "/a");
    String late = delayWrite(first);
    Server third = succeed(cluster, succeed(cluster, first));
    third.save("A", text("later"));
    third.settle().remove("A");

    assertIsDeleted(third.settle(), late);
  }

  @Test
  public void aLateRepairOfAFileIsDeletedAlthoughItsWriterHasCrashed() {
    Cluster cluster = new Cluster(true, "a");
    Server first = new Server(cluster, "a").settle();
    first.create("A", "/a");
    first.settle();
    files.remove("A", "/a");
    String late = delayWrite(first);
    Server second = succeed(cluster, first);
    second.remove("A");

    assertIsDeleted(second.settle(), late);
  }

  @Test
  public void aFileFromAfterALateWriteThatIsPutBackStaysUnderTheNextWriter() {
    Cluster cluster = new Cluster(true, "a");
    Server first = new Server(cluster, "a").settle();
    first.create("A", "/a");
    delayWrite(first);
    first.settle().save("A", text("later"));
    first.settle();
    String version = files.get("A", "/a");
    first.remove("A");
    Server second = succeed(cluster, first.settle());

    files.put("A", "/a", version);
    second.settle();

    assertEquals(version, files.get("A", "/a"));
  }

  @Test
  public void theFirstFileOfANoteIsDeletedAlthoughItsWriterHasCrashed() {
    Cluster cluster = new Cluster(true, "a");
    Server crashed = new Server(cluster, "a").settle();
    crashed.bucket.afterWrite =
        () -> {
          crashed.session = Optional.empty();
          timeOut();
        };
    crashed.create("A", "/a");
    crashed.settle().remove("A");
    assertTrue(files.containsRow("A"));
    new Server(cluster, "a").settle();
    assertFalse(files.containsRow("A"));
  }

  @Test
  public void aFileIsReadAgainJustBeforeItIsReplacedOrDeleted() {
    Server server = new Server(true);
    server.create("A", "/a");
    server.settle().bucket.afterWrite = () -> files.put("A", "/a", "{\"text\":\"during a move\"}");
    server.metadata.apply(new TreeCommand(TreeStep.MOVE_NOTE, "A").setPath("/moved"));
    server.settle().bucket.afterWrite = () -> {};
    assertEquals(List.of("{\"text\":\"during a move\"}"), server.kept);

    server.kept.clear();
    server.clock.pass(1_000);
    server.duringSave =
        () -> {
          files.put("B", "/b", "{\"text\":\"during a save\"}");
          server.duringSave = () -> {};
        };
    server.create("B", "/b");
    server.settle();
    assertEquals(List.of("{\"text\":\"during a save\"}"), server.kept);
  }
}
