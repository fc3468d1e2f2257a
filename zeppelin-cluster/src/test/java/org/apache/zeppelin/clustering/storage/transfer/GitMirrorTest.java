// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.zip.GZIPInputStream;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.MirrorState;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.StoredRevisions;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Standings;
import org.eclipse.jgit.transport.PacketLineOut;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Pushes to a bare repository, and reads it with the program git. */
@Category(Slow.class)
public class GitMirrorTest {

  private static final String MARK = "Zeppelin: Name the cluster that owns this branch; ";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private FakeNotes notes = new FakeNotes();
  private final NoteSource source = mock(NoteSource.class);
  private final Map<SegmentPointer, byte[]> segments = new HashMap<>();
  private final Map<String, ContentEntry> pointers = new HashMap<>();
  private final Map<String, List<StoredRevision>> revisions = new HashMap<>();
  private final List<String> reads = new ArrayList<>();
  private Callable<?> afterFetch = () -> null;
  private long nowMillis = 1_700_000_000_000L;
  private long waitMillis = 60_000;
  private LongSupplier freeBytes = () -> Long.MAX_VALUE;
  private Path clone;
  private Path remote;
  private MirrorBranch branch;
  private GitMirror mirror;
  private HttpServer host;

  @Before
  public void start() throws Exception {
    remote = folder.newFolder().toPath();
    git("init", "--bare", "-b", "notes");
    when(source.latest())
        .thenAnswer(
            call -> {
              afterFetch.call();
              return notes.metadata.local();
            });
    when(source.text(any(), any())).thenCallRealMethod();
    when(source.stream(any(), any())).thenCallRealMethod();
    when(source.inParts(any(), any())).thenReturn(Streamed.of(new byte[0]));
    when(source.read(any(), any()))
        .thenAnswer(
            call -> {
              reads.add(call.getArgument(0));
              return Optional.ofNullable(segments.get(call.<SegmentPointer>getArgument(1)))
                  .orElseThrow(() -> new IOException("no copy"));
            });
    commit(Commands.open("a", "a:1"));
    commit(Commands.open("b", "b:1"));
    upgrade("production");
    mirror = mirror(remote.toString(), Optional.empty());
  }

  @After
  public void stop() {
    if (host != null) {
      host.stop(0);
    }
  }

  /**
   * Serves the remote with the program git, because JGit runs no hooks of a remote. Returns the
   * URL.
   */
  private String serve() throws IOException {
    return serve(this::answer);
  }

  private String serve(HttpHandler handler) throws IOException {
    host = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    host.createContext("/", handler);
    host.start();
    String url = "http://127.0.0.1:" + host.getAddress().getPort() + "/notes";
    mirror = mirror(url, Optional.empty());
    return url;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String service = exchange.getRequestURI().toString().replaceAll(".*git-", "");
    boolean refs = exchange.getRequestMethod().equals("GET");
    String type = "application/x-git-" + service + (refs ? "-advertisement" : "-result");
    InputStream body = exchange.getRequestBody();
    boolean zipped = exchange.getRequestHeaders().containsKey("Content-Encoding");
    File request = folder.newFile();
    Files.write(request.toPath(), (zipped ? new GZIPInputStream(body) : body).readAllBytes());
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.getResponseHeaders().add("Connection", "close");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      if (refs) {
        PacketLineOut lines = new PacketLineOut(out);
        lines.writeString("# service=git-" + service + "\n");
        lines.end();
      }
      String mode = refs ? "--advertise-refs" : "--stateless-rpc";
      ProcessBuilder git = new ProcessBuilder("git", service, mode, remote.toString());
      git.redirectInput(request).start().getInputStream().transferTo(out);
    }
  }

  /** The remote refuses a push whose messages or changes match the pattern. */
  private void refuse(String pattern) throws IOException {
    Path hook = Files.createDirectories(remote.resolve("hooks")).resolve("pre-receive");
    Files.write(
        hook,
        List.of(
            "#!/bin/sh",
            "read old new ref; echo >> pushes",
            "git log -p $new --not --all | grep -q " + pattern + " || exit 0",
            "echo Against rule 7.; echo Ask Eve.; exit 1"));
    assertTrue(hook.toFile().setExecutable(true));
  }

  private void assertFails(String part) {
    mirror.run("a");
    assertTrue(mirror.state().failure, mirror.state().failure.contains(part));
  }

  private GitMirror mirror(String url, Optional<Path> password) throws IOException {
    Config settings =
        Config.DEFAULTS
            .with(Settings.MIRROR_URL, url)
            .with(Settings.MIRROR_BRANCH, "notes")
            .with(Settings.MIRROR_USER, "ann")
            .with(Settings.MIRROR_EMAIL, "bot@example.org")
            .with(Settings.MIRROR_PASSWORD_FILE, password)
            .with(Settings.MIRROR_SSH_CONFIG_FILE, Optional.empty())
            .with(Settings.MIRROR_INTERVAL_MS, 1_000)
            .with(Settings.MIRROR_TIMEOUT_MS, waitMillis);
    clone = folder.newFolder().toPath();
    branch = new MirrorBranch(settings, clone, () -> freeBytes.getAsLong());
    return new GitMirror(notes.metadata, settings, source, branch, () -> nowMillis);
  }

  private void commit(Command command) {
    assertEquals(ResultCode.OK, notes.metadata.commit(List.of(command)).join().getCode());
  }

  private SegmentPointer segment(byte[] content) {
    SegmentPointer pointer = new SegmentPointer(1, ++nowMillis, 1, ByteBuffer.allocate(32));
    segments.put(pointer, content);
    return pointer;
  }

  private void save(String noteId, String path, String text) {
    ContentEntry pointer = pointers.computeIfAbsent(noteId, any -> new ContentEntry());
    pointer.setNote(segment(text.getBytes(UTF_8)));
    notes.move(noteId, path);
    commit(Commands.put(Keys.content(noteId), EntryValue.content(pointer.deepCopy())));
  }

  private void checkpoint(String noteId, String message, String author) {
    ContentEntry pointer = pointers.get(noteId);
    List<StoredRevision> list = revisions.computeIfAbsent(noteId, any -> new ArrayList<>());
    String id = "r" + ++nowMillis;
    list.add(new StoredRevision(id, message, nowMillis, pointer.getNote(), List.of()));
    pointer.setRevisions(segment(Codec.encode(new StoredRevisions(list))));
    notes.put(Keys.content(noteId), EntryValue.content(pointer.deepCopy()));
    commit(GitMirror.author(id, author));
  }

  private String git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", remote.toString()));
    command.addAll(List.of("-c", "core.quotePath=false", "-c", "user.name=Eve"));
    command.addAll(List.of("-c", "user.email=eve@example.org"));
    command.addAll(List.of(arguments));
    Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertEquals(output, 0, git.waitFor());
    return output.strip();
  }

  private String history() throws IOException, InterruptedException {
    return git("log", "--reverse", "--format=%an: %s").replace("\n", "; ");
  }

  private void push() {
    mirror.run("a");
    assertEquals("", mirror.state().failure);
  }

  @Test
  public void revisionsBecomeCommitsOfTheirAuthors() throws Exception {
    save("A", "/Über/C++", "one");
    checkpoint("A", "first\0", "ann@example.org");
    save("B", "/.git", "b");
    checkpoint("B", "second", "<bob>\nparent x");
    save("A", "/Über/C++", "two");
    push();
    assertEquals(
        MARK + "ann@example.org: first; bob  parent x: second; Zeppelin: Update notes", history());
    assertEquals(
        "(dot)git~4d0a4dff1f76_B.zpln\n.cluster-owner.json\n.note-paths.json\nÜber/C(plus)(plus)~f1deb75fa21d_A.zpln",
        git("ls-tree", "-r", "--name-only", "HEAD"));
    assertTrue(git("show").contains("-one\n"));
    assertTrue(git("show", "HEAD:.note-paths.json").contains("C++"));
    git("fsck", "--strict");
    assertEquals(List.of(), notes.metadata.local().list("lock/author/"));
  }

  @Test
  public void receiptsOfPagesStayOutOfAllCommits() throws Exception {
    String info = ",\"info\":{\"clusterReceipts\":\"0123456789ab:7\"}}";
    save("A", "/a", "{\"name\":\"one\"" + info);
    checkpoint("A", "first", "ann");
    save("A", "/a", "{\"name\":\"two\"" + info);
    push();
    assertEquals("{\"name\":\"one\",\"info\":{}}", git("show", "HEAD^:a_A.zpln"));
    assertEquals("{\"name\":\"two\",\"info\":{}}", git("show", "HEAD:a_A.zpln"));
  }

  @Test
  public void notesAndRevisionsThatNoHeapLoadsArePushed() throws Exception {
    when(source.inParts(eq("A"), any()))
        .thenAnswer(
            call ->
                Streamed.of(
                    HeapRoom.OWN.maxLoadedBytes() + 1,
                    out -> out.write(segments.get(call.<SegmentPointer>getArgument(1)))));
    save("A", "/a", "one");
    checkpoint("A", "first", "ann");
    save("A", "/a", "two");
    push();
    assertEquals("one", git("show", "HEAD^:a_A.zpln"));
    assertEquals("two", git("show", "HEAD:a_A.zpln"));
  }

  @Test
  public void movesAndRemovalsOnlyAddCommits() throws Exception {
    save("A", "/old", "one");
    save("B", "/gone", "b");
    checkpoint("A", "first", "ann");
    push();
    String before = git("rev-parse", "HEAD");
    save("A", "/team/new", "two");
    notes.remove("B");
    push();
    assertEquals(
        ".cluster-owner.json\n.note-paths.json\nteam/new_A.zpln",
        git("ls-tree", "-r", "--name-only", "HEAD"));
    assertEquals(before, git("rev-parse", "HEAD~2"));
    assertTrue(git("log", "--follow", "--", "team/new_A.zpln").contains("first"));
  }

  @Test
  public void eachPatchOfTheSameSegmentsIsPushed() throws Exception {
    save("A", "/A", "one");
    push();
    for (String text : List.of("two", "three")) {
      byte[] patch = Patch.between("one".getBytes(UTF_8), text.getBytes(UTF_8)).orElseThrow();
      notes.put(Keys.content("A"), EntryValue.content(pointers.get("A").setPatch(patch)));
      push();
      assertEquals(text, git("show", "HEAD:A_A.zpln"));
    }
  }

  @Test
  public void onlyChangedNotesAreRead() throws Exception {
    for (String noteId : List.of("A", "B", "C")) {
      save(noteId, "/" + noteId, "text");
      checkpoint(noteId, "first", "ann");
    }
    push();
    String before = history();
    reads.clear();
    push();
    assertEquals(before, history());
    branch.pack();
    save("B", "/B", "changed");
    notes.move("C", "/D");
    push();
    assertEquals(List.of("B"), reads);
    assertEquals("changed", git("show", "HEAD:B_B.zpln"));
  }

  @Test
  public void anotherServerContinuesOnlyAfterTheSessionHasEnded() throws Exception {
    save("A", "/a", "one");
    checkpoint("A", "first", "ann");
    push();
    String before = history();
    save("A", "/a", "two");
    checkpoint("A", "second", "bob");
    GitMirror other = mirror(remote.toString(), Optional.empty());
    other.run("b");
    assertEquals(before, history());
    commit(Commands.expire("a"));
    other.run("b");
    assertEquals(before + "; bob: second", history());
    save("A", "/a", "three");
    mirror.run("a");
    assertEquals("two", git("show", "HEAD:a_A.zpln"));
  }

  private void online(String... servers) {
    for (String server : servers) {
      String id = server + ":1";
      ServerEntry entry = new ServerEntry(id, server, 2, 3, 4, ServerState.ONLINE, List.of(), "1");
      notes.put(Keys.server(id), EntryValue.server(entry));
    }
  }

  private GitMirror broken() throws IOException {
    return mirror(remote.resolveSibling("missing").toString(), Optional.empty());
  }

  @Test
  public void eachServerGetsItsTurnAfterAFailureAndOneThatCanPushKeepsTheTask() throws Exception {
    commit(Commands.open("c", "c:1"));
    online("a", "b", "c");
    GitMirror first = broken();
    GitMirror second = broken();
    save("A", "/a", "one");
    Path away = Files.move(remote, remote.resolveSibling("away"));
    for (int failures = 3; failures <= 6; failures += 3) {
      first.run("a");
      second.run("b");
      // Is earlier than the third server, but has just had its turn.
      first.run("a");
      mirror.run("c");
      assertEquals(failures, mirror.state().failures);
    }
    Files.move(away, remote);
    for (String text : List.of("two", "three")) {
      save("A", "/a", text);
      first.run("a");
      second.run("b");
      mirror.run("c");
      assertEquals(text, git("show", "HEAD:a_A.zpln"));
    }
    first.run("a");
    assertEquals(0, mirror.state().failures);
  }

  @Test
  public void aServerTriesAgainIfNoOtherTakesTheTask() throws Exception {
    online("a", "b");
    Path away = Files.move(remote, remote.resolveSibling("away"));
    mirror.run("a");
    Files.move(away, remote);
    mirror.run("a");
    assertEquals(1, mirror.state().failures);
    push();
  }

  @Test
  public void aCommitOfSomebodyElseDuringARoundIsKept() throws Exception {
    save("A", "/a", "one");
    push();
    save("A", "/a", "two");
    checkpoint("A", "second", "bob");
    afterFetch =
        () -> git("update-ref", "HEAD", git("commit-tree", "HEAD:", "-p", "HEAD", "-m", "mine"));
    mirror.run("a");
    assertTrue(mirror.state().failure, mirror.state().failure.contains("refused"));
    afterFetch = () -> null;
    push();
    assertEquals(MARK + "Zeppelin: Update notes; Eve: mine; bob: second", history());
  }

  @Test
  public void failuresCountAndTheDelayGrowsUntilTheRemoteIsBack() throws Exception {
    assertEquals(Optional.empty(), mirror.delay());
    push();
    Path away = Files.move(remote, remote.resolveSibling("away"));
    nowMillis += 60_000;
    mirror.run("a");
    mirror.run("a");
    assertEquals(2, mirror.state().failures);
    assertEquals(Optional.of(Duration.ofMinutes(1)), mirror.delay());
    Files.move(away, remote);
    push();
    assertEquals(0, mirror.state().failures);
    assertEquals(Optional.of(Duration.ZERO), mirror.delay());
  }

  @Test
  public void aBranchThatWasDeletedGetsAllRevisionsAgain() throws Exception {
    save("A", "/a", "one");
    checkpoint("A", "first", "ann");
    push();
    git("update-ref", "-d", "refs/heads/notes");
    push();
    assertEquals(MARK + "Zeppelin: first; Zeppelin: Update notes", history());
  }

  @Test
  public void anUnreadableNoteKeepsItsFileAndDelaysNoOther() throws Exception {
    save("A", "/a", "one");
    push();
    save("A", "/a", "lost");
    segments.clear();
    save("B", "/b", "new");
    mirror.run("a");
    assertEquals("Note A cannot be read: no copy", mirror.state().failure);
    assertEquals("one", git("show", "HEAD:a_A.zpln"));
    assertEquals("new", git("show", "HEAD:b_B.zpln"));
  }

  @Test
  public void aRefusalHasTheExplanationOfTheRemote() throws Exception {
    serve();
    refuse(".");
    assertFails("Against rule 7. Ask Eve. (pre-receive hook declined)");
  }

  @Test
  public void committersAndAuthorsHaveAnAddress() throws Exception {
    save("A", "/a", "one");
    checkpoint("A", "first", "ann@example.org");
    checkpoint("A", "second", "bob");
    push();
    assertEquals("bot@example.org\n".repeat(4).strip(), git("log", "--format=%ce"));
    assertEquals(
        "bot@example.org\n".repeat(2) + "ann@example.org\nbot@example.org",
        git("log", "--format=%ae"));
  }

  @Test
  public void aRefusedRevisionIsSkippedOnceForAllServers() throws Exception {
    String url = serve();
    refuse("secret");
    for (String text : List.of("one", "secret", "three")) {
      save("A", "/a", text);
      checkpoint("A", text, "ann");
    }
    push();
    mirror = mirror(url, Optional.empty());
    push();
    assertEquals(
        MARK
            + "ann: one; Zeppelin: Skip a revision that the remote has refused; ann: three;"
            + " Zeppelin: Update notes",
        history());
    git("fsck", "--strict");
  }

  @Test
  public void aRefusedTextKeepsItsFileAndDelaysNoOther() throws Exception {
    serve();
    refuse("secret");
    save("A", "/a", "one");
    push();
    save("A", "/moved", "secret");
    save("B", "/b", "new");
    assertFails("The file moved_A.zpln is not updated. The remote has refused");
    assertEquals("one", git("show", "HEAD:moved_A.zpln"));
    assertEquals("new", git("show", "HEAD:b_B.zpln"));
    save("A", "/moved", "two");
    push();
    assertEquals("two", git("show", "HEAD:moved_A.zpln"));
  }

  @Test
  public void aRemoteThatRefusesEverythingGetsFewPushesAndLosesNoRevision() throws Exception {
    serve();
    push();
    String before = history();
    refuse(".");
    for (int note = 0; note < 50; note++) {
      save("N" + note, "/n" + note, "text");
    }
    assertFails("rule 7");
    assertTrue(Files.size(remote.resolve("pushes")) < 30);
    checkpoint("N0", "first", "ann");
    assertFails("rule 7");
    refuse("secret");
    push();
    assertEquals(before + "; ann: first; Zeppelin: Update notes", history());
  }

  @Test
  public void theCloneDropsOldTextsAndTheRemoteKeepsThem() throws Exception {
    String url = serve();
    save("B", "/team/b", "kept");
    checkpoint("B", "first", "ann");
    byte[] result = new byte[1 << 20];
    for (int refresh = 0; refresh < 12; refresh++) {
      new Random(refresh).nextBytes(result);
      save("A", "/a", Base64.getEncoder().encodeToString(result));
      push();
      assertTrue("after refresh " + refresh, branch.size() < 8 << 20);
    }
    mirror = mirror(url, Optional.empty());
    notes.move("B", "/other/b");
    push();
    assertTrue(branch.size() < 2 << 20);
    assertEquals("15", git("rev-list", "--count", "HEAD"));
    git("fsck", "--strict");
  }

  @Test
  public void aPackedCloneFollowsOtherServersRevertsAndResets() throws Exception {
    String url = serve();
    GitMirror other = mirror;
    mirror = mirror(url, Optional.empty());
    for (String text : List.of("one", "two", "one", "three")) {
      save("A", "/team/a", text);
      other.run("a");
      git("repack", "-adb");
      save("B", "/b", text);
      push();
      branch.pack();
    }
    git("branch", "old", "HEAD~4");
    String revert = git("commit-tree", "HEAD~4:", "-p", "HEAD", "-m", "revert");
    for (String commit : List.of(revert, "HEAD~5")) {
      git("update-ref", "HEAD", commit);
      git("repack", "-adb");
      push();
      branch.pack();
      assertEquals("three", git("show", "HEAD:b_B.zpln"));
    }
    git("update-ref", "-d", "refs/heads/notes");
    push();
    assertEquals("three", git("show", "HEAD:team/a_A.zpln"));
    git("fsck", "--strict");
  }

  @Test
  public void theCloneIsDeletedBeforeSavesLackSpace() throws Exception {
    serve();
    save("A", "/a", "one");
    push();
    save("A", "/a", "two");
    freeBytes = () -> 100 << 20;
    assertFails("too little space");
    assertFalse(Files.exists(clone));
    // The disk is full as soon as a download has begun.
    File objects = clone.resolve("objects").toFile();
    freeBytes = () -> Arrays.toString(objects.list()).contains("incoming") ? 0 : Long.MAX_VALUE;
    assertFails("too little space");
    assertFalse(Files.exists(clone));
    freeBytes = () -> Long.MAX_VALUE;
    push();
    assertEquals("two", git("show", "HEAD:a_A.zpln"));
  }

  @Test
  public void aServerThatDoesNotPushDeletesTheCloneOfAnEarlierStart() throws Exception {
    push();
    mirror(remote.toString(), Optional.empty()).run("b");
    assertFalse(Files.exists(clone));
  }

  /** Gives the cluster the format with marks. */
  private void upgrade(String identity) {
    commit(Commands.raise(Format.UNDERSTOOD, "test"));
    notes.put(Keys.IDENTITY, EntryValue.lock(new LockEntry(identity, "")));
  }

  /** From now on, the test has a cluster without notes. */
  private void anotherCluster(String url) throws IOException {
    notes = new FakeNotes();
    commit(Commands.open("a", "a:1"));
    upgrade("other");
    mirror = mirror(url, Optional.empty());
  }

  /** Leaves the branch and the state of a release before 0.4.0. */
  private void pushWithoutMark() throws IOException {
    save("A", "/a", "one");
    branch.fetch();
    branch.commit(
        Map.of(
            "a_A.zpln",
            branch.store("one".getBytes(UTF_8)),
            NoteFiles.PATHS,
            branch.store("{}".getBytes(UTF_8))),
        "Update notes");
    branch.push();
    commit(Schema.MIRROR.put(new MirrorState("a", "a:1", nowMillis, 0, "")));
  }

  private void assertKeptOut() throws Exception {
    String before = history();
    push();
    assertEquals(before, history());
    assertTrue(Standings.otherOwner(notes.metadata.local(), Place.MIRROR).isPresent());
  }

  @Test
  public void aBranchOfAnEarlierReleaseGetsTheMarkOfItsWriterOnly() throws Exception {
    pushWithoutMark();
    FakeNotes production = notes;
    GitMirror writer = mirror;
    anotherCluster(remote.toString());
    assertKeptOut();
    assertEquals(Optional.empty(), mirror.delay());

    notes = production;
    mirror = writer;
    save("A", "/a", "two");
    push();
    push();
    assertEquals("two", git("show", "HEAD:a_A.zpln"));
    assertTrue(git("show", "HEAD:.cluster-owner.json").contains("production"));
    assertEquals("3", git("rev-list", "--count", "HEAD"));
  }

  @Test
  public void aRecoveryFromTheDiskOfAnEarlierReleaseLeavesItsBranchAlone() throws Exception {
    pushWithoutMark();
    commit(GitMirror.forget());
    upgrade("recovered");
    notes.remove("A");
    assertKeptOut();
  }

  @Test
  public void rolledBackDisksLeaveTheBranchAloneUntilTheCommand() throws Exception {
    save("A", "/a", "old");
    push();
    notes.startFrom(notes.metadata.local());
    save("A", "/a", "after a restart");
    push();
    MetadataView disks = notes.metadata.local();
    save("A", "/a", "newer");
    push();

    notes.startFrom(disks);
    mirror = mirror(remote.toString(), Optional.empty());
    for (int edit = 0; edit < 10; edit++) {
      save("B", "/b", "other");
    }
    assertKeptOut();
    assertEquals("newer", git("show", "HEAD:a_A.zpln"));
    Standings.takeOver(notes.metadata, Place.MIRROR);
    push();
    assertEquals("after a restart", git("show", "HEAD:a_A.zpln"));
    assertTrue(git("log", "-p").contains("+newer"));
  }

  @Test
  public void aRevertOfATakeOverGivesTheBranchBack() throws Exception {
    String url = serve();
    save("A", "/a", "one");
    push();
    FakeNotes production = notes;
    GitMirror writer = mirror;
    MirrorBranch packed = branch;
    String good = git("rev-parse", "HEAD");
    anotherCluster(url);
    assertKeptOut();
    Standings.takeOver(notes.metadata, Place.MIRROR);
    push();
    assertFalse(git("ls-tree", "HEAD").contains("a_A.zpln"));

    notes = production;
    mirror = writer;
    save("A", "/a", "two");
    assertKeptOut();
    packed.pack();
    git("update-ref", "HEAD", git("commit-tree", good + ":", "-p", "HEAD", "-m", "revert"));
    git("repack", "-adb");
    push();
    assertEquals("two", git("show", "HEAD:a_A.zpln"));
  }

  @Test
  public void thePasswordIsSentButNotReported() throws Exception {
    String login = "Basic " + Base64.getEncoder().encodeToString("ann:s3cret".getBytes(UTF_8));
    String url =
        serve(
            exchange -> {
              byte[] answer =
                  "001e# service=git-upload-pack\n00000016ERR s3cret expired".getBytes(UTF_8);
              boolean known = login.equals(exchange.getRequestHeaders().getFirst("Authorization"));
              exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=git");
              exchange
                  .getResponseHeaders()
                  .add("Content-Type", "application/x-git-upload-pack-advertisement");
              exchange.sendResponseHeaders(known ? 200 : 401, answer.length);
              exchange.getResponseBody().write(answer);
              exchange.close();
            });
    Path password = Files.writeString(folder.newFile().toPath(), "s3cret\n");
    mirror(url, Optional.of(password)).run("a");
    String failure = mirror.state().failure;
    assertTrue(failure, failure.contains("*** expired"));
    assertFalse(failure, failure.contains("s3cret"));
  }

  @Test
  public void thePasswordDoesNotFollowARedirectToAnotherHost() throws Exception {
    List<Boolean> logins = new CopyOnWriteArrayList<>();
    String url =
        serve(
            exchange -> {
              boolean arrived =
                  exchange.getRequestHeaders().getFirst("Host").startsWith("localhost");
              if (arrived) {
                logins.add(exchange.getRequestHeaders().containsKey("Authorization"));
              }
              String other = "http://localhost:" + host.getAddress().getPort();
              exchange.getResponseHeaders().add("Location", other + exchange.getRequestURI());
              exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=git");
              exchange.sendResponseHeaders(arrived ? 401 : 302, -1);
              exchange.close();
            });
    mirror(url, Optional.of(Files.writeString(folder.newFile().toPath(), "s3cret"))).run("a");
    assertEquals(List.of(false), logins);
  }

  /** Without the timeout of the settings, the round never ends. */
  @Test
  public void aSilentRemoteFailsTheRound() throws Exception {
    waitMillis = 1_000;
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      mirror("http://127.0.0.1:" + silent.getLocalPort() + "/notes", Optional.empty()).run("a");
    }
    assertEquals(1, mirror.state().failures);
  }
}
