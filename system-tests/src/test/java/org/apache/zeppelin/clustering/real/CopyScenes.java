// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.base.Stopwatch;
import com.google.common.collect.HashBiMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.runners.MethodSorters;

/** What holds for the copy in any remote storage. The last case stops the servers. */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
@SuppressWarnings("try") // A rule of the relay applies while it is open.
public abstract class CopyScenes {

  private static final String KEPT = " (changed in the storage)";

  final CopyServers servers;
  final RemoteStorage storage;
  final RealCluster cluster;
  final RealCluster ann;

  CopyScenes(CopyServers servers) {
    this.servers = servers;
    this.storage = servers.storage;
    this.cluster = servers.cluster;
    this.ann = servers.ann;
  }

  private String copied(String name, String text) throws IOException, InterruptedException {
    String id = ann.note(1, name, text);
    servers.awaitFile(id, "/" + name, text);
    servers.awaitUpToDate();
    return id;
  }

  private String shown(int server, String noteId) throws IOException, InterruptedException {
    return ann.get(server, "/notebook/" + noteId).toString();
  }

  private void reloadAll() throws IOException, InterruptedException {
    ann.get(2, "/notebook-repositories/reload");
  }

  @Test
  public void aNewClusterImportsTheNotesAndLeavesTheirFiles() throws Exception {
    String id = CopyServers.PRIVATE;
    assertEquals(Map.of(id, "/old/Private", CopyServers.PUBLIC, "/Public"), ann.notePaths(2));
    assertTrue(shown(3, id).contains("geheim ä€"));
    assertEquals(
        403, cluster.as(1, "bob", "autumn").call(1, "GET", "/notebook/" + id, null).statusCode());
    servers.awaitUpToDate();
    assertEquals(CopyServers.file(id, "%md geheim ä€"), storage.read(storage.fileOf(id)));

    // The note is open, which must not count as a change.
    storage.write(storage.fileOf(id), CopyServers.file(id, "%md geheim ä€ of a script"));
    assertTrue(ann.get(1, "/notebook/" + id + "?reload=true").toString().contains("of a script"));
    String versions = ann.raw(2, "/cluster/history/" + id);
    assertTrue(versions, versions.contains(" reloaded the note"));
    ann.paragraph(2, id, "%md edited");
    servers.awaitFile(id, "/old/Private", "%md edited");
    assertEquals(2, ann.notePaths(2).size());
  }

  @Test
  public void changesOfOtherProgramsComeInAtAReload() throws Exception {
    List<String> ids = new ArrayList<>();
    for (String name : List.of("edited", "both", "moved", "vanished", "damaged", "closed")) {
      ids.add(ann.note(1, "out/" + name, "%md ours"));
    }
    ann.permit(1, ids.get(1), List.of("ann"));
    servers.awaitFile(ids.get(5), "/out/closed", "%md ours");
    servers.awaitUpToDate();
    // A listing has the files before they change.
    servers.writer();
    for (String id : List.of(ids.get(0), ids.get(1))) {
      String file = storage.fileOf(id);
      storage.write(file, storage.read(file).replace("%md ours", "%md theirs"));
    }
    String moved = storage.fileOf(ids.get(2));
    storage.write(moved.replace("/out/", "/there/"), storage.read(moved));
    storage.delete(moved);
    storage.write("/out/new_2OUTSIDE1.zpln", storage.read(storage.fileOf(ids.get(3))));
    storage.delete(storage.fileOf(ids.get(3)));
    storage.write(storage.fileOf(ids.get(4)), "{\"paragraphs\": [typo");

    ann.paragraph(3, ids.get(1), "%md newer");
    ann.paragraph(3, ids.get(4), "%md newer");
    servers.awaitFile(ids.get(1), "/out/both", "%md newer");
    servers.awaitFile(ids.get(4), "/out/damaged", "%md newer");
    servers.awaitFile(ids.get(3), "/out/vanished", "%md ours");
    ann.awaitText("health", () -> ann.findings(1), "changed 3 files", "/out/both" + KEPT);
    assertTrue(shown(1, ids.get(0)).contains("%md ours"));

    reloadAll();
    assertTrue(shown(3, ids.get(0)).contains("%md theirs"));
    Map<String, String> byPath = HashBiMap.create(ann.notePaths(2)).inverse();
    assertEquals(ids.get(2), byPath.get("/there/moved"));
    assertEquals("2OUTSIDE1", byPath.get("/out/new"));
    assertTrue(shown(1, byPath.get("/out/damaged" + KEPT)).contains("[typo"));
    String kept = byPath.get("/out/both" + KEPT);
    assertTrue(shown(1, kept).contains("%md theirs"));
    assertEquals(
        403, cluster.as(1, "bob", "autumn").call(1, "GET", "/notebook/" + kept, null).statusCode());
    servers.awaitFile(kept, "/out/both" + KEPT, "%md theirs");

    ann.put(1, "/notebook/" + kept + "/rename", Map.of("name", "/out/theirs"));
    servers.awaitFile(kept, "/out/theirs", "%md theirs");
    String leftover = storage.read(storage.fileOf(kept));
    ann.delete(1, "/notebook/" + kept);
    ann.delete(1, "/cluster/removed/" + kept);
    ann.delete(1, "/notebook/" + byPath.get("/out/damaged" + KEPT));
    ann.await("the removal", () -> storage.filesOf(kept), List::isEmpty);
    ann.await("health", () -> ann.findings(1), all -> !all.contains("nother program"));
    servers.awaitUpToDate();

    // An administrator puts the file of the private note back, whose permissions are gone.
    storage.write("/out/theirs_" + kept + ".zpln", leftover);
    ann.awaitHealth(1, "changed 1 file");
    reloadAll();
    ann.awaitHealth(1, "locked");
    assertEquals(
        403, cluster.as(1, "bob", "autumn").call(1, "GET", "/notebook/" + kept, null).statusCode());
  }

  @Test
  public void deniedMovesStopNobody() throws Exception {
    String id = copied("team/one", "%sample echo one");
    try (Browser page = Browser.connect(ann, 1);
        StorageRelay.Rule denied = storage.relay().refuse(call -> call.kind == Kind.RENAME)) {
      page.say("FOLDER_RENAME", Map.of("id", "team", "name", "crew 10:30"));
      ann.await("the move", () -> ann.notePaths(2).get(id), "/crew 10:30/one"::equals);
      assertEquals("two", ann.runIn(2, id, "%sample echo two").success());
      if (!servers.hdfs) {
        // Unlike a save in HDFS, no step of the copy needs a move of the storage.
        servers.awaitFile(id, "/crew 10:30/one", "echo two");
      }
    }
    servers.awaitFile(id, servers.hdfs ? "/crew 10(colon)30/one" : "/crew 10:30/one", "echo two");
  }

  @Test
  public void namesWithADotOrABackslashAreCopied() throws Exception {
    String hidden = copied(".NET usage", "%md one");
    String domain = ann.note(1, "CORP\\sales", "%md two");
    String reserved = ann.note(1, ".snapshot/daily", "%md three");
    servers.awaitFile(domain, servers.hdfs ? "/CORP\\sales" : "/CORP(backslash)sales", "two");
    servers.awaitFile(
        reserved, servers.hdfs ? "/(dot)snapshot/daily" : "/.snapshot/daily", "three");
    reloadAll();
    servers.awaitUpToDate();
    assertEquals("/.NET usage", ann.notePaths(2).get(hidden));
    assertEquals("/CORP\\sales", ann.notePaths(2).get(domain));
    for (String id : List.of(hidden, domain, reserved)) {
      ann.delete(1, "/notebook/" + id);
      ann.await("the removal of the file", () -> storage.filesOf(id), files -> files.isEmpty());
    }
  }

  @Test
  public void expiredKeysOfOneServerStopNobody() throws Exception {
    int writer = servers.writer();
    String id = ann.note(writer, "keys");
    try (StorageRelay.Rule expired = storage.relay().refuse(call -> call.isFrom(cluster, writer))) {
      for (int server = 1; server <= CopyServers.SERVERS; server++) {
        ann.paragraph(server, id, "%md through " + server);
      }
      servers.awaitFile(id, "/keys", "through 3");
      servers.awaitUpToDate();
    }
  }

  @Test
  public void lateWritesOfASuspendedServerDoNotLast() throws Exception {
    String id = copied("late", "%md first");
    // A save in HDFS deletes the file of the note.
    Kind last = servers.hdfs ? Kind.DELETE : Kind.WRITE;
    int writer = servers.writer();
    int other = writer % CopyServers.SERVERS + 1;
    try (StorageRelay.Rule watched = storage.relay().watch(call -> call.is(Kind.WRITE, id))) {
      try (StorageRelay.Rule held =
          storage.relay().hold(call -> call.is(last, id) && call.isFrom(cluster, writer))) {
        ann.paragraph(other, id, "%md second");
        held.awaitCall();
        cluster.script("pause", String.valueOf(writer));
        ann.awaitText("the next writer", () -> storage.read(storage.fileOf(id)), "%md second");
        ann.await("an edit", () -> ann.paragraph(other, id, "%md third"), any -> true);
        servers.awaitFile(id, "/late", "%md third");
      }
      // The server is still suspended, so it cannot tell anybody.
      servers.awaitFile(id, "/late", "%md third");
    } finally {
      cluster.script("resume", String.valueOf(writer));
    }
    cluster.awaitOnline(CopyServers.SERVERS);
    servers.awaitUpToDate();
    servers.awaitFile(id, "/late", "%md third");
  }

  @Test
  public void outageFailsNoRunAndIsReported() throws Exception {
    String id = ann.note(1, "queued", "%sample sleep 500\necho a", "%sample echo b");
    try (StorageRelay.Rule outage = storage.relay().fail(call -> true)) {
      for (String paragraph : ann.paragraphIds(1, id)) {
        ann.start(2, id, paragraph);
      }
      for (String paragraph : ann.paragraphIds(1, id)) {
        ann.awaitStatus(3, id, paragraph, "FINISHED");
      }
      ann.awaitText("health", () -> ann.findings(2), " behind.", "The last attempt has failed on");
      assertTrue(Pattern.compile("copy_lag_seconds\\S* [1-9]").matcher(ann.metrics(3)).find());
    }
    servers.awaitFile(id, "/queued", "\"data\": \"b");
    servers.awaitUpToDate();
  }

  @Test
  public void typingUploadsANoteOnceInTwoSeconds() throws Exception {
    String id = ann.note(1, "large", "%md " + "x".repeat(1_000_000));
    String paragraph = ann.paragraph(1, id, "%md ");
    servers.awaitUpToDate();
    Stopwatch time = Stopwatch.createStarted();
    try (StorageRelay.Rule uploads = storage.relay().watch(call -> call.is(Kind.WRITE, id));
        Browser typist = Browser.open(ann, 1, id);
        Browser reader = Browser.open(ann, 2, id)) {
      for (int key = 1; key <= 50; key++) {
        String patch =
            "@@ -1,3 +1,6 @@\n+" + (100 + key) + "\n " + (key == 1 ? "%25md" : 99 + key) + "\n";
        typist.say("PATCH_PARAGRAPH", Map.of("id", paragraph, "noteId", id, "patch", patch));
        reader.awaitHeard("PATCH_PARAGRAPH", "+" + (100 + key));
      }
      Stopwatch lag = Stopwatch.createStarted();
      servers.awaitFile(id, "/large", "150149148");
      System.out.println("Lag after the last key: " + lag);
      long allowed = 1 + time.elapsed(TimeUnit.SECONDS) / 2;
      System.out.println("Uploads for 50 keys: " + uploads.calls().size() + " in " + time);
      assertTrue(uploads.calls() + " in " + time, uploads.calls().size() <= allowed);
    }
    ann.delete(1, "/notebook/" + id);
  }

  @Test
  public void underFaultsNoChangeIsLostAndAPlainZeppelinShowsAll() throws Exception {
    CopyTrial trial = new CopyTrial(servers);
    trial.run();
    Map<String, String> paths = ann.notePaths(1);
    paths.replaceAll((id, path) -> servers.hdfs ? path.replace(":", "(colon)") : path);
    Map<String, List<String>> texts = CopyTrial.texts(ann, paths.keySet());
    // No writer has copied these changes when the servers stop, so the last one must.
    String last;
    int hung = servers.hdfs ? servers.writer() : 0;
    try (StorageRelay.Rule outage = storage.relay().refuse(call -> call.file.contains("zpln"))) {
      last = ann.note(1, "last", "%md last");
      ann.permit(1, last, List.of("ann"));
      paths.put(last, "/last");
      texts.putAll(CopyTrial.texts(ann, Set.of(last)));
      ann.delete(1, "/notebook/" + CopyServers.PUBLIC);
      paths.remove(CopyServers.PUBLIC);
      texts.remove(CopyServers.PUBLIC);
      if (servers.hdfs) {
        cluster.script("pause", String.valueOf(hung));
      } else {
        cluster.script("stop", "1");
        cluster.script("kill", "2");
      }
    }
    // In HDFS, two servers stop together while the writer hangs. In S3, one has no majority.
    List<Integer> rest = new ArrayList<>(servers.hdfs ? List.of(1, 2, 3) : List.of(3));
    rest.remove(Integer.valueOf(hung));
    String logs = stopTogether(rest);
    assertTrue(logs, logs.contains("Copy in the storage is complete"));

    String[] options = servers.options("plain.ini", "--plain");
    try (RealCluster plain = Launcher.USUAL.up(servers.newFolder(), 1, options)) {
      RealCluster owner = plain.as(1, "ann", "spring");
      Map<String, String> listed = owner.notePaths(1);
      assertEquals("/~Trash/zeppelin-cluster", listed.remove("CLUSTEROWNER"));
      assertEquals(paths, listed);
      assertEquals(texts, CopyTrial.texts(owner, paths.keySet()));
      Set<String> forBob = plain.as(1, "bob", "autumn").notePaths(1).keySet();
      assertFalse(forBob.contains(last) || forBob.contains(CopyServers.PRIVATE));
    }
  }

  /** Returns what the servers have logged during their stop. */
  private String stopTogether(List<Integer> numbers) throws Exception {
    Map<Integer, Integer> before = new TreeMap<>();
    List<ProcessHandle> processes = new ArrayList<>();
    for (int server : numbers) {
      before.put(server, cluster.log(server).length());
      processes.add(ProcessHandle.of(cluster.pid(server)).orElseThrow());
    }
    processes.forEach(ProcessHandle::destroy);
    for (ProcessHandle process : processes) {
      process.onExit().get(60, TimeUnit.SECONDS);
    }
    StringBuilder logs = new StringBuilder();
    for (int server : numbers) {
      logs.append(cluster.log(server).substring(before.get(server)));
    }
    return logs.toString();
  }
}
