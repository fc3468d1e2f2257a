// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.client.RevisionLists;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The ways out of a cluster: backup, export and restore, to a cluster and to a plain Zeppelin. */
@SpoilsServers("the server has lost data")
public class BackupCases {

  @ClassRule public static final SharedServers SHARED = OneServerIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  static final Map<String, String> C_LOCALE = Map.of("LC_ALL", "C");
  static final String KEY = "zeppelin.credentials.encryptKey=0123456789abcdef";
  private static final String HISTORY = "LIST_REVISION_HISTORY";
  static final String OWN = "zeppelin.cluster.notes.storage=auto";
  private static final List<String> NAMES =
      List.of(
          ".NET usage",
          "CORP\\sales",
          "C++ basics",
          "Top 5% users",
          "Übersicht",
          "a#b",
          "b? c: [d]",
          "é".repeat(110),
          "lost");

  /** The note whose runs end before they need a process. */
  private static final String FAILING = "a#b";

  /** Ids by name. */
  private static final Map<String, String> IDS = new TreeMap<>();

  private static Path backup;
  private static Path export;
  private static String exported;
  private static Map<String, Object> content;
  private static Map<String, String> paths;
  private static Map<String, JsonElement> revisions;
  private static JsonArray runs;

  private static String removed;

  @BeforeClass
  public static void backUpAndExport() throws Exception {
    RealCluster cluster = SHARED.cluster();
    Path dir = SHARED.dir();
    cluster.awaitBody(1, "/cluster/status", "The last good backup of");
    fill(cluster);
    runThreeTimes(cluster);
    removed = cluster.note(1, "removed", "%sample echo removed");
    cluster.delete(1, "/notebook/" + removed);
    runs = runs(cluster);
    revisions = revisions(cluster);
    content = content(cluster);
    paths = cluster.notePaths(1);
    assertEquals("/Übersicht", paths.get(IDS.get("Übersicht")));

    backup = FOLDER.newFolder().toPath();
    String written = backUp(cluster, backup, 0);
    assertTrue(written, written.contains("is complete"));
    assertTrue(cluster.get(1, "/cluster/backup").getAsJsonObject().has("progress"));
    assertTrue(written, written.contains("lists /Top 5% users as /Top 5(percent) users~"));
    assertTrue(written, written.contains("bersicht as /Ubersicht~"));
    assertTrue(run(dir, 2, "restore", backup.toString()).contains("Stop it"));

    cluster.script("kill", "1");
    Path data = dir.resolve("n1/raft");
    Map<Path, String> before = files(data);
    assertTrue(before.keySet().toString().contains("/snapshot."));
    export = FOLDER.newFolder().toPath();
    exported = uninstall(installed(data), export, 0);
    assertTrue(exported, exported.contains("all data") && exported.contains("is removed"));
    assertTrue(run(dir, 2, "export", data.toString(), export.toString()).contains("not empty"));
    assertEquals(before, files(data));
  }

  /** The options of another server with the same interpreters and key. */
  private static String[] options(boolean plain, String... settings) throws IOException {
    List<String> options = new ArrayList<>(plain ? List.of("--plain") : List.of("--set", OWN));
    options.addAll(List.of("--set", KEY, "--interpreter", SparkCases.INTERPRETER));
    options.addAll(List.of("--interpreter", SlowInterpreter.install(FOLDER.newFolder().toPath())));
    Stream.of(settings).forEach(setting -> options.addAll(List.of("--set", setting)));
    return options.toArray(new String[0]);
  }

  @Test
  public void aClusterImportsTheBackupUnlessAnotherOneHasMarkedIt() throws Exception {
    Path second = FOLDER.newFolder().toPath();
    restore(second, backup, "n1/notebook", "zeppelin.cluster.addr=127.0.0.1:6000");
    // As in a container, where this file is on no volume.
    Files.delete(second.resolve("n1/conf/helium.json"));
    Path marker = second.resolve("n1/notebook/IMPORTED-BY-ZEPPELIN-CLUSTER.txt");
    Files.writeString(marker, "store=another\n");
    String[] options =
        options(
            false,
            "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.VFSNotebookRepo",
            "zeppelin.cluster.import.max.bytes=1000000");
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING).plan(second, 1, C_LOCALE).launch(1, options)) {
      assertImportsNothing(cluster, second, marker);
      Files.delete(marker);
      cluster.awaitOnline(1);

      cluster.await("the same paths", () -> cluster.notePaths(1), paths::equals);
      // Before anything opens the notes.
      cluster.awaitBody(1, "/notebook/search?q=last", IDS.values().toArray(new String[0]));
      cluster.awaitCode(404, 1, "GET", "/interpreter/setting/md", null);
      cluster.awaitText("Helium", () -> cluster.raw(1, "/helium/config"), "UTC");
      assertEquals(content, content(cluster));
      assertEquals(runs, runs(cluster));
      assertEquals(revisions, revisions(cluster));
      assertTrue(revisions.toString(), revisions.toString().contains("After a failed run"));

      restoreOneNote(cluster, second);
      cluster.post(1, "/cluster/removed/" + removed + "/restore", null);
      assertEquals(List.of("%sample echo removed"), texts(cluster.get(1, "/notebook/" + removed)));
      cluster.delete(1, "/notebook/" + removed);
      importMoreThanTheHeap(cluster);
      assertEquals(paths, cluster.notePaths(1));
      assertEquals(content, content(cluster));
    }
  }

  private static void assertImportsNothing(RealCluster cluster, Path dir, Path marker)
      throws Exception {
    cluster.awaitText("the remedy", () -> cluster.log(1), "or rename " + marker);
    cluster.awaitReadiness(1, 500, "The storage of notes is not ready");
    assertEquals("[]", cluster.get(1, "/notebook").toString());
    Path files = FOLDER.newFolder().toPath();
    Files.writeString(files.resolve("early_2EARLY001.zpln"), "{\"paragraphs\":[]}");
    String refusal = run(dir, 5, "import", files.toString(), "--url", cluster.url(1));
    assertTrue(refusal, refusal.contains("is not complete. Try again later"));
  }

  @Test
  public void aPlainZeppelinReadsTheExportAndItsRunOutlivesTheNextInstallation() throws Exception {
    Path third = FOLDER.newFolder().toPath();
    restore(third, export, "notebook");
    LastingProcesses lasting = new LastingProcesses(third);
    try (RealCluster plain = Launcher.USUAL.up(third, 1, options(true, lasting.settings()))) {
      // Zeppelin answers before its recovery, which unloads notes.
      plain.awaitText("the recovery", () -> plain.log(1), "paragraph recovering thread");
      assertEquals(paths.keySet(), plain.notePaths(1).keySet());
      Set<String> substitutes = new TreeSet<>();
      for (Map.Entry<String, String> note : plain.notePaths(1).entrySet()) {
        String real = paths.get(note.getKey());
        if (!real.equals(note.getValue())) {
          substitutes.add(real);
          assertTrue(
              exported, exported.contains("lists " + real + " as " + note.getValue() + "\n"));
        }
      }
      String version = plain.get(1, "/version").getAsJsonObject().get("version").getAsString();
      Set<String> unreadable =
          new TreeSet<>(
              Set.of("/.NET usage", "/CORP\\sales", "/Top 5% users", "/" + "é".repeat(110)));
      if (!version.startsWith("0.10.")) {
        unreadable.add("/C++ basics");
      }
      if (!version.startsWith("0.12.")) {
        unreadable.add("/a#b");
      }
      assertEquals(unreadable, substitutes);
      assertEquals(content, content(plain));

      EarlyAnswerCases.assertLosesTheResult(plain, third);
      Path fourth = FOLDER.newFolder().toPath();
      String[] options = options(false, lasting.settings());
      lasting.assertRunsOutlive(
          plain, () -> Launcher.with(Unusual.NO_WARMING).up(fourth, 1, options));
    }
  }

  private static void restoreOneNote(RealCluster cluster, Path dir) throws Exception {
    String id = IDS.get("Top 5% users");
    cluster.awaitText("the import", () -> cluster.log(1), "Import of notes completed");
    cluster.delete(1, "/notebook/" + id);
    // The permissions are deleted a moment later.
    Map<String, String> dryRun =
        Map.of("id", id, "path", "/free", "text", "{\"paragraphs\":[]}", "dryRun", "true");
    cluster.awaitText(
        "the removal", () -> cluster.call(1, "POST", "/cluster/import", dryRun).body(), "added");
    String output =
        run(
            dir,
            0,
            "restore",
            backup.toString(),
            "--only",
            "/Top 5% users",
            "--url",
            cluster.url(1));
    assertTrue(output, output.contains("added /Top 5% users (" + id + ")"));
  }

  private static void importMoreThanTheHeap(RealCluster cluster) throws Exception {
    List<byte[]> mebibytes = Collections.nCopies(600, new byte[1 << 20]);
    String answer =
        Caller.http1().upload(cluster.url(1) + "/api/cluster/import", mebibytes, 180).body();
    assertTrue(answer, answer.contains("The file is larger than 1000000 bytes"));
  }

  @Test
  public void aDamagedBackupIsRestoredOnlyByForce() throws Exception {
    Path damaged = FOLDER.getRoot().toPath().resolve("damaged");
    run(new ProcessBuilder("cp", "-a", backup.toString(), damaged.toString()), 0);
    String file = "lost_" + IDS.get("lost") + ".zpln";
    Files.delete(damaged.resolve("notebook").resolve(file));
    Path dir = FOLDER.newFolder().toPath();
    Path former = Files.createDirectory(dir.resolve("notebook")).resolve("former_A.zpln");
    Files.writeString(former, "former");
    configure(dir, "notebook");
    Map<Path, String> before = files(dir);
    String refusal = run(dir, 1, "restore", damaged.toString());
    assertTrue(refusal, refusal.contains("--force") && refusal.contains(file));
    assertEquals(before, files(dir));

    String forced = run(dir, 0, "restore", "--force", damaged.toString());
    assertTrue(forced, forced.contains("It lacks:\n  notebook/" + file + " is missing"));
    assertTrue(forced, forced.contains("notebook: " + (NAMES.size() - 1) + "\n"));
    String all = files(dir).keySet().toString();
    assertTrue(all, all.matches(".*/\\.before-restore-[^/]+/former_A\\.zpln.*"));
    assertTrue(all, all.contains("/notebook/b? c: [d]_"));
  }

  /** A Zeppelin in which install.sh has installed the module for this directory. */
  private static Path installed(Path data) throws Exception {
    Path home = InstallScripts.makeHome(FOLDER.newFolder().toPath());
    Files.delete(home.resolve("lib/zeppelin-server-0.10.0.jar"));
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(Path.of(CommandLine.zeppelinHome(), "lib"), "*.jar")) {
      for (Path jar : jars) {
        if (!jar.getFileName().toString().startsWith("zeppelin-cluster")) {
          Files.createSymbolicLink(home.resolve("lib").resolve(jar.getFileName()), jar);
        }
      }
    }
    Path jar = Path.of(System.getProperty("cluster.jar"));
    Path settings = FOLDER.newFile().toPath();
    Files.write(settings, List.of("zeppelin.cluster.dir=" + data, KEY));
    run(
        new ProcessBuilder(InstallScripts.installing(home, jar, "--set-from", settings.toString())),
        0);
    return home;
  }

  private static String uninstall(Path home, Path export, int status) throws Exception {
    Path script = InstallScripts.BIN.resolve("uninstall.sh");
    return run(
        new ProcessBuilder(InstallScripts.command(script, "--export", export, home)), status);
  }

  private static void fill(RealCluster cluster) throws IOException, InterruptedException {
    for (String name : NAMES) {
      Map<String, Object> note = Map.of("name", "/" + name, "paragraphs", List.of());
      String id = cluster.post(1, "/notebook/import", note).getAsString();
      IDS.put(name, id);
      if (name.equals(FAILING)) {
        cluster.paragraph(1, id, "%missing interpreter");
      }
      for (String revision : List.of("first", "zwölf")) {
        cluster.paragraph(1, id, "%sample echo " + revision + name);
        ask(cluster, "CHECKPOINT_NOTE", Map.of("noteId", id, "commitMessage", revision), HISTORY);
      }
      // Only a change above 16 KiB has a segment that can be lost. The others are patches.
      cluster.paragraph(1, id, "%sample echo last" + " x".repeat(name.equals("lost") ? 9_000 : 0));
    }
    cluster.delete(1, "/interpreter/setting/md");
    assertEquals(
        200,
        cluster
            .callText(1, "POST", "/helium/config/clock/test:clock:1", "{\"zone\":\"UTC\"}")
            .statusCode());
    cluster.changeProperty(1, "sample", "tuned", "größer");
    cluster.put(1, "/credential", Map.of("entity", "db", "username", "ann", "password", "früh"));
    cluster.post(
        1,
        "/interpreter/repository",
        Map.of("id", "team", "url", "file:///repository", "username", "ann", "password", "x"));
  }

  private static void runThreeTimes(RealCluster cluster) throws Exception {
    for (int count : List.of(1, 2, 3)) {
      cluster.await(
          "the start of a run",
          () -> cluster.call(1, "POST", "/cluster/runs/" + IDS.get(FAILING), null).statusCode(),
          status -> status / 100 == 2);
      cluster.await("its end", () -> runs(cluster), all -> all.size() == count);
    }
  }

  private static JsonArray runs(RealCluster cluster) throws IOException, InterruptedException {
    return cluster
        .get(1, "/cluster/runs/" + IDS.get(FAILING))
        .getAsJsonObject()
        .getAsJsonArray("history");
  }

  /** The lists of revisions with their ids, which differ in a plain Zeppelin. */
  private static Map<String, JsonElement> revisions(RealCluster cluster) throws Exception {
    Map<String, JsonElement> revisions = new TreeMap<>();
    for (String id : IDS.values()) {
      revisions.put(id, ask(cluster, HISTORY, Map.of("noteId", id), HISTORY).get("revisionList"));
    }
    return revisions;
  }

  /** Sends a message about a note, and returns the answer. */
  private static JsonObject ask(
      RealCluster cluster, String op, Map<String, String> data, String answer)
      throws IOException, InterruptedException {
    try (Browser browser = Browser.connect(cluster, 1)) {
      browser.say(op, data);
      return browser.awaitFirst(answer);
    }
  }

  @Test
  public void aLostSegmentIsReportedAndItsNoteOpensAtAnEarlierState() throws Exception {
    RealCluster cluster = SHARED.cluster();
    Path data = SHARED.dir().resolve("n1/raft");
    String id = IDS.get("lost");
    Path newest;
    try (Stream<Path> segments = Files.list(data.resolve("notes").resolve(id))) {
      newest =
          segments
              .max(
                  Comparator.comparingLong(
                      file -> Long.parseLong(file.toString().replaceAll(".*-", ""))))
              .orElseThrow();
    }
    Files.delete(newest);
    NoteBackups.delete(data.resolve("notebook-copy"));
    Path home = installed(data);
    Map<Path, String> installation = files(home);
    String refusal = uninstall(home, FOLDER.newFolder().toPath(), 1);
    assertTrue(refusal, refusal.contains("It lacks:\n  Note /lost (" + id + ")"));
    assertTrue(refusal, refusal.contains("the module is still installed"));
    assertEquals(installation, files(home));
    String target = FOLDER.newFolder().toString();
    assertTrue(run(data.resolve("../.."), 1, "export", data.toString(), target).contains(id));

    cluster.script("start", "1");
    cluster.awaitOnline(1);
    String report = backUp(cluster, FOLDER.newFolder().toPath(), 1);
    assertTrue(report, report.contains("not complete") && report.contains(id));
    List<String> texts = texts(cluster.get(1, "/notebook/" + id));
    assertTrue(texts.toString(), texts.get(0).contains("newest whole state"));
    assertTrue(texts.toString(), texts.contains("%sample echo zwölflost"));
    cluster.put(1, "/notebook/" + id + "/rename", Map.of("name", "/found"));
    assertEquals("/found", cluster.notePaths(1).get(id));
    cluster.delete(1, "/notebook/" + id);
    assertFalse(cluster.notePaths(1).containsKey(id));
  }

  /** Texts, revisions, settings and credentials, as users see them. */
  private static Map<String, Object> content(RealCluster cluster) throws Exception {
    Map<String, Object> content = new TreeMap<>();
    for (String id : IDS.values()) {
      content.put(id, texts(cluster.get(1, "/notebook/" + id)));
      List<Object> history = new ArrayList<>();
      JsonObject list = ask(cluster, HISTORY, Map.of("noteId", id), HISTORY);
      for (JsonElement each : RevisionLists.named(list.getAsJsonArray("revisionList"))) {
        JsonObject revision = each.getAsJsonObject();
        Map<String, String> data =
            Map.of("noteId", id, "revisionId", revision.get("id").getAsString());
        JsonElement note = ask(cluster, "NOTE_REVISION", data, "NOTE_REVISION").get("note");
        history.add(List.of(revision.get("message"), revision.get("time"), texts(note)));
      }
      assertEquals(id + " has " + history, 2, history.size());
      content.put(id + " revisions", history);
    }
    JsonObject properties = cluster.setting(1, "sample").getAsJsonObject("properties");
    content.put("setting", properties.getAsJsonObject("tuned").get("value"));
    content.put(
        "credentials",
        cluster.await(
            "credentials",
            () -> cluster.get(1, "/credential"),
            all -> all.toString().contains("ann")));
    assertTrue(cluster.get(1, "/interpreter/repository").toString().contains("file:///repository"));
    return content;
  }

  private static List<String> texts(JsonElement note) {
    List<String> texts = new ArrayList<>();
    for (JsonElement paragraph : note.getAsJsonObject().getAsJsonArray("paragraphs")) {
      texts.add(paragraph.getAsJsonObject().get("text").getAsString());
    }
    return texts;
  }

  private static Map<Path, String> files(Path directory) throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.collect(Collectors.toList())) {
        files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
      }
    }
    return files;
  }

  private static String backUp(RealCluster cluster, Path backup, int status) throws Exception {
    return run(
        FOLDER.getRoot().toPath(), status, "backup", backup.toString(), "--url", cluster.url(1));
  }

  private static void restore(Path dir, Path backup, String notebook, String... more)
      throws Exception {
    configure(dir, notebook, more);
    CommandLine.restore(dir, backup);
  }

  private static void configure(Path dir, String notebook, String... more) throws IOException {
    List<String> settings = new ArrayList<>(List.of(more));
    settings.add(KEY);
    CommandLine.configure(dir, notebook, settings);
  }

  /** Runs the command line with the settings of server 1. */
  private static String run(Path dir, int status, String... arguments) throws Exception {
    return CommandLine.at(dir, 1, status, arguments);
  }

  private static String run(ProcessBuilder builder, int status) throws Exception {
    // The names of the files in an export depend on the locale.
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(output, status, process.waitFor());
    return output;
  }
}
