// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.RevisionLists;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Files go into a running cluster with the command import, and come out through the Git mirror. The
 * servers share one directory for their configuration, which they write with Hadoop.
 */
@NeedsUnusedServers("the mirror has not moved")
public class ImportAndMirrorCases {

  @ClassRule public static final MirrorServers SHARED = MirrorServers.TWO;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final String HISTORY = "LIST_REVISION_HISTORY";
  private static final String TOKEN = MirrorServers.TOKEN;

  private static Path remote;
  private static GitRemote host;
  private static Path configuration;
  private static Path login;
  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;

  @BeforeClass
  public static void up() throws Exception {
    cluster = SHARED.cluster();
    remote = SHARED.remote();
    host = SHARED.host();
    configuration = SHARED.configuration();
    login = Secrets.write(FOLDER.newFile().toPath(), "ann:spring");
    ann = cluster.as(2, "ann", "spring");
    bob = cluster.as(2, "bob", "autumn");
    ann.awaitCode(200, 2, "POST", "/cluster/import", Map.of("dryRun", true));
  }

  private static String git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", remote.toString()));
    command.addAll(List.of(arguments));
    return cluster.execute(command);
  }

  /** Names the commit, because fsck reports one as missing that is pushed while it runs. */
  private static void checkRemote() throws Exception {
    git("fsck", "--strict", git("rev-parse", "HEAD").strip());
  }

  private static String note(String innerId, String text) {
    return new Gson()
        .toJson(
            Map.of("id", innerId, "path", "/inner", "paragraphs", List.of(Map.of("text", text))));
  }

  private static String importFrom(Path directory, int server, String... options)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("import", directory.toString()));
    arguments.addAll(List.of("--login", login.toString()));
    arguments.addAll(List.of(options));
    return CommandLine.run(cluster, server, arguments.toArray(new String[0]));
  }

  private static HttpResponse<String> send(RealCluster user, int server, String path, String text)
      throws IOException, InterruptedException {
    return user.call(server, "POST", "/cluster/import", Map.of("path", path, "text", text));
  }

  private static void awaitText(ZeppelinClient.Question<Object> question, String part)
      throws IOException, InterruptedException {
    cluster.awaitText(part, question, part);
  }

  @Test
  public void addsAndUpdatesNotesOnce() throws Exception {
    String plan = bob.note(2, "plan", "%sample echo former");
    String other = bob.note(1, "other", "%sample echo untouched");
    JsonElement permissions = bob.get(1, "/notebook/" + plan + "/permissions");
    Path files = FOLDER.newFolder().toPath();
    Files.writeString(files.resolve("plan_" + plan + ".zpln"), note(other, "%sample echo pelican"));
    Files.createDirectory(files.resolve("team"));
    Files.writeString(files.resolve("team/new_2NEW00001.zpln"), note(other, "%sample echo größer"));
    Files.writeString(files.resolve("team/script.zpln"), note(other, "%sample echo script"));

    try (Browser near = Browser.open(bob, 2, plan);
        Browser far = Browser.open(bob, 1, plan)) {
      assertHas(importFrom(files, 1, "--dry-run"), "2 added, 1 updated, 0 unchanged, 0 failed");
      assertHas(bob.get(1, "/notebook/" + plan), "echo former");
      assertFalse(ann.get(1, "/notebook").toString().contains("/team/"));

      assertHas(importFrom(files, 1), "2 added, 1 updated, 0 unchanged, 0 failed");
      awaitText(() -> near.heard("NOTE"), "pelican");
      awaitText(() -> far.heard("NOTE"), "pelican");
      assertEquals(permissions, bob.get(1, "/notebook/" + plan + "/permissions"));
      assertHas(bob.get(2, "/notebook/" + other), "untouched");
      assertHas(ann.get(2, "/notebook/2NEW00001"), "größer");
      assertHas(bob.raw(1, "/notebook/2NEW00001"), "403");
      assertHas(bob.raw(2, "/notebook/2NEW00001"), "403");
      awaitText(() -> bob.get(1, "/notebook/search?q=pelican"), plan);

      assertHas(importFrom(files, 2), "0 added, 0 updated, 3 unchanged, 0 failed");
      List<Object> texts = new ArrayList<>();
      for (JsonElement each :
          RevisionLists.named(
              far.ask(HISTORY, Map.of("noteId", plan), HISTORY).getAsJsonArray("revisionList"))) {
        String id = each.getAsJsonObject().get("id").getAsString();
        texts.add(
            far.ask("NOTE_REVISION", Map.of("noteId", plan, "revisionId", id), "NOTE_REVISION"));
      }
      assertEquals(1, texts.size());
      assertHas(texts.get(0), "pelican");
      JsonObject version =
          RealCluster.objects(
                  bob.get(1, "/cluster/history/" + plan).getAsJsonObject().get("versions"))
              .get(1);
      assertHas(version, "Before ann imported a file");
      Map<String, String> former =
          Map.of("noteId", plan, "revisionId", version.get("id").getAsString());
      assertHas(far.ask("NOTE_REVISION", former, "NOTE_REVISION"), "echo former");
    }
    // On the owner itself, and the note can be edited afterwards.
    assertHas(send(ann, 2, "/plan", note(other, "%sample echo again")).body(), "updated");
    bob.paragraph(1, plan, "%sample echo edited");
    awaitText(() -> git("show", "HEAD:plan_" + plan + ".zpln"), "echo edited");
    assertHas(git("show", "HEAD:plan_" + plan + ".zpln"), "echo again");
    assertEquals(
        "ann: Import\nann: Import", git("log", "--format=%an: %s", "--grep", plan).strip());
  }

  @Test
  public void removedNoteComesBackFromABackupWithItsPermissions() throws Exception {
    String id = bob.note(2, "salary", "%sample echo salary");
    JsonElement permissions = bob.get(1, "/notebook/" + id + "/permissions");
    Path backup = ClosedFolder.at(FOLDER.newFolder().toPath().resolve("backup"));
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    bob.delete(2, "/notebook/" + id);
    // The permissions are deleted a moment later.
    Map<String, String> dryRun =
        Map.of("id", id, "path", "/salary", "text", note(id, ""), "dryRun", "true");
    awaitText(() -> ann.post(1, "/cluster/import", dryRun), "added");
    Path copy = FOLDER.newFolder().toPath();
    for (String file :
        List.of(
            "notebook/salary_" + id + ".zpln",
            "notebook/.note-paths.json",
            "conf/notebook-authorization.json")) {
      Files.createDirectories(copy.resolve(file).getParent());
      Files.copy(backup.resolve(file), copy.resolve(file));
    }

    assertHas(importFrom(copy.resolve("notebook"), 1), "1 added, 0 updated, 0 unchanged, 0 failed");

    assertHas(bob.get(2, "/notebook/" + id), "echo salary");
    assertEquals(permissions, bob.get(2, "/notebook/" + id + "/permissions"));
  }

  @Test
  public void restoreOfAFolderAddsTheRemovedNoteAndKeepsTheNewerOne() throws Exception {
    String id = bob.note(2, "pay/gone", "%sample echo gone");
    String newer = bob.note(2, "pay/newer", "%sample echo old");
    JsonElement narrowed = bob.get(2, "/notebook/" + newer + "/permissions");
    JsonObject wide = new Gson().fromJson(narrowed.toString(), JsonObject.class);
    wide.getAsJsonArray("readers").add("ann");
    bob.put(2, "/notebook/" + newer + "/permissions", wide);
    bob.post(2, "/notebook/cron/" + id, Map.of("cron", "0 0 3 29 2 ?", "releaseResource", false));
    JsonElement permissions = bob.get(1, "/notebook/" + id + "/permissions");
    String backup = ClosedFolder.at(FOLDER.newFolder().toPath().resolve("backup")).toString();
    // Saves the note with its schedule.
    bob.paragraph(2, id, "%sample echo more");
    ann.post(1, "/cluster/backup", Map.of("directory", backup));
    bob.delete(2, "/notebook/" + id);
    bob.paragraph(2, newer, "%sample echo later");
    bob.put(2, "/notebook/" + newer + "/permissions", narrowed);
    Map<String, String> dryRun =
        Map.of("id", id, "path", "/pay/gone", "text", note(id, ""), "dryRun", "true");
    awaitText(() -> ann.post(1, "/cluster/import", dryRun), "added");
    Map<String, String> request = Map.of("directory", backup, "only", "/pay");
    assertEquals(403, bob.call(1, "POST", "/cluster/restore", request).statusCode());

    assertHas(ann.post(1, "/cluster/restore", request), "kept");

    assertHas(bob.get(2, "/notebook/" + id), "echo gone");
    assertEquals(permissions, bob.get(2, "/notebook/" + id + "/permissions"));
    assertHas(bob.get(2, "/notebook/cron/" + id), "0 0 3 29 2 ?");
    assertHas(bob.get(2, "/notebook/" + newer), "echo later");
    assertHas(
        ann.post(
            1, "/cluster/restore", Map.of("directory", backup, "only", newer, "replace", true)),
        "updated");
    assertFalse(bob.get(2, "/notebook/" + newer).toString().contains("echo later"));
    assertEquals(narrowed, bob.get(2, "/notebook/" + newer + "/permissions"));
  }

  @Test
  public void jupyterNotebookIsImportedOnceUnderItsName() throws Exception {
    Path files = FOLDER.newFolder().toPath();
    String json =
        "{'nbformat':4,'nbformat_minor':5,'metadata':{},'cells':[{'cell_type':'code',"
            + "'metadata':{},'outputs':[{'output_type':'stream','name':'stdout','text':['42']},"
            + "{'output_type':'display_data','data':{'application/vnd.plotly.v1+json':{}}}],"
            + "'source':['print(42)']},{'cell_type':'markdown','source':['# Plan']}]}";
    Files.writeString(files.resolve("lab_report.ipynb"), json.replace('\'', '"'));

    assertHas(importFrom(files, 1), "1 added, 0 updated, 0 unchanged, 0 failed");
    assertHas(importFrom(files, 2), "0 added, 0 updated, 1 unchanged, 0 failed");
    String text = "\uFEFF" + Files.readString(files.resolve("lab_report.ipynb"));
    JsonElement same = ann.post(2, "/cluster/import", Map.of("path", "/lab_report", "text", text));
    assertHas(same, "unchanged");
    assertHas(same, "cannot show an output of the type application/vnd.plotly");
    String id = same.getAsJsonObject().get("id").getAsString();
    List<String> paragraphs = ann.paragraphIds(2, id);
    assertEquals(2, paragraphs.stream().distinct().count());
    JsonObject code = ann.paragraphOf(2, id, paragraphs.get(0));
    assertEquals("%python\nprint(42)", code.get("text").getAsString().trim());
    assertHas(code.get("results"), "42");
    assertEquals(
        "%md\n# Plan", ann.paragraphOf(2, id, paragraphs.get(1)).get("text").getAsString().trim());
    assertHas(send(ann, 1, "/damaged", "{\"cells\":7}").body(), "not a Jupyter notebook");
    assertHas(send(ann, 1, "/cells", note("A", "cells")).body(), "added");
  }

  @Test
  public void eachUpdateIsKeptOnTheLeaderAndOnTheFollower() throws Exception {
    for (int owner : List.of(1, 2)) {
      String id = ann.note(owner, "often" + owner);
      for (int update = 0; update < 10; update++) {
        String text = "%sample echo update " + update;
        assertHas(send(ann, owner, "/often" + owner, note(id, text)).body(), "updated");
        assertHas(ann.get(owner, "/notebook/" + id), text);
      }
    }
  }

  @Test
  public void badFilesAndOtherUsersChangeNothing() throws Exception {
    String kept = bob.note(2, "kept", "%sample echo kept");
    JsonElement before = bob.get(1, "/notebook/" + kept);
    String good = note(kept, "%sample echo replaced");
    assertEquals(403, send(bob, 1, "/kept", good).statusCode());
    for (String text :
        List.of(
            "",
            "{}",
            good.substring(0, good.length() - 3),
            good + good,
            "{\"paragraphs\":[null]}",
            "{\"paragraphs\":[],\"config\":7}",
            "[".repeat(100_000))) {
      assertHas(send(ann, 1, "/kept", text).body(), "not the JSON of a note");
    }
    for (String path : List.of("", "/", "a", "/a//b", "/../a", "/a/.")) {
      assertEquals(path, 400, send(ann, 1, path, good).statusCode());
    }
    Path files = FOLDER.newFolder().toPath();
    Files.writeString(files.resolve("elsewhere_" + kept + ".zpln"), good);
    Files.writeString(files.resolve("kept_2OTHER001.zpln"), good);
    Files.writeString(files.resolve("cut_2CUT00001.zpln"), good);
    Files.writeString(files.resolve("z_2GOOD0001.zpln"), good);
    String output = assertThrows(IOException.class, () -> importFrom(files, 1)).getMessage();
    assertHas(output, "elsewhere_" + kept + ".zpln is not imported: The note with the id");
    assertHas(output, "kept_2OTHER001.zpln is not imported: The note /kept has the id");
    assertHas(output, "cut_2CUT00001.zpln is not imported: The cluster has permissions");
    assertHas(output, "1 added, 0 updated, 0 unchanged, 3 failed");
    assertEquals(before, bob.get(1, "/notebook/" + kept));
  }

  @Test
  public void aRemovedNoteComesBackWithItsId() throws Exception {
    String text =
        new Random(1).ints(20_000).mapToObj(String::valueOf).collect(Collectors.joining());
    Map<String, String> file = Map.of("id", "2BACK0001", "path", "/back", "text", note("A", text));
    ann.post(1, "/cluster/import", file);
    ann.delete(1, "/notebook/2BACK0001");
    // The permissions are deleted a moment later.
    Map<String, String> dryRun = new HashMap<>(file);
    dryRun.put("dryRun", "true");
    awaitText(() -> ann.post(1, "/cluster/import", dryRun), "added");
    assertHas(ann.post(1, "/cluster/import", file), "added");
    assertHas(ann.post(2, "/cluster/import", file), "unchanged");
    assertTrue(ann.get(2, "/notebook/2BACK0001").toString().contains(text));
  }

  @Test
  public void anImportedScheduleRunsAndARunningNoteIsNotReplaced() throws Exception {
    String scheduled =
        "{'paragraphs':[{'text':'%sample sleep 600000'}],'config':{'cron':'* * * * * ?'}}";
    JsonElement added =
        ann.post(1, "/cluster/import", Map.of("path", "/nightly", "text", scheduled));
    String id = added.getAsJsonObject().get("id").getAsString();
    awaitText(() -> ann.get(2, "/notebook/" + id), "RUNNING");
    ann.delete(1, "/notebook/cron/" + id);
    assertHas(send(ann, 2, "/nightly", note(id, "%sample echo no")).body(), "is running");
    assertHas(ann.get(2, "/notebook/" + id), "sleep 600000");
    ann.put(1, "/interpreter/setting/restart/sample", null);
  }

  @Test
  public void aJobThatReadsTheFormerDirectoryGetsThePresentNotes() throws Exception {
    String id = bob.note(2, "job/Sales", "%md of today");
    Path file = RealCluster.notebook(SHARED.dir()).resolve("job/Sales_" + id + ".zpln");
    // A purge spares this test the minute for which the files wait after a change.
    bob.delete(2, "/cluster/history/" + id + "/all");
    awaitText(() -> Files.exists(file) ? Files.readString(file) : "", "of today");
    bob.delete(2, "/notebook/" + id);
    cluster.await("the removal", () -> Files.exists(file), exists -> !exists);
    assertFalse(ann.get(2, "/cluster/status").toString().contains(id));
  }

  @Test
  public void aFileInTheFormerDirectoryGivesAWarning() throws Exception {
    assertFalse(ann.get(2, "/cluster/status").toString().contains("zeppelin-cluster import"));
    Files.writeString(SHARED.dir().resolve("n1/notebook/late_2LATE0001.zpln"), note("A", "late"));
    awaitText(() -> ann.get(2, "/cluster/status"), "late_2LATE0001.zpln");
    assertHas(ann.get(2, "/cluster/status"), "zeppelin-cluster import");
  }

  @Test
  public void namesWithADotOrABackslashReachTheMirror() throws Exception {
    String hidden = bob.note(1, ".NET usage", "%md one");
    String domain = bob.note(1, "CORP\\bob/CORP\\sales", "%md two");
    String ofAnn = ann.note(1, "CORP/bob/plan");
    try (Browser page = Browser.connect(bob, 2)) {
      page.say("FOLDER_RENAME", Map.of("id", "CORP\\bob", "name", ".git"));
      cluster.await("the move", () -> bob.notePaths(1).get(domain), "/.git/CORP\\sales"::equals);
      for (String id : List.of(hidden, domain)) {
        page.ask("CHECKPOINT_NOTE", Map.of("noteId", id, "commitMessage", "Names"), HISTORY);
      }
    }
    assertEquals("/.NET usage", bob.notePaths(2).get(hidden));
    assertEquals("/CORP/bob/plan", ann.notePaths(2).get(ofAnn));
    for (String name : List.of("(dot)NET usage~", "(dot)git~", "CORP(backslash)sales~")) {
      awaitText(() -> git("ls-tree", "-r", "--name-only", "HEAD"), name);
    }
    assertHas(git("show", "HEAD:.note-paths.json"), "/.NET usage");
    checkRemote();
  }

  @Test
  public void oneServerPushesWithAuthorsAndAllServersShowFailures() throws Exception {
    String id = bob.note(1, "diary", "%sample echo private");
    Path away = Files.move(remote, remote.resolveSibling("away"));
    try (Browser page = Browser.open(bob, 2, id)) {
      page.ask("CHECKPOINT_NOTE", Map.of("noteId", id, "commitMessage", "Monday"), HISTORY);
      for (int server : List.of(1, 2)) {
        awaitText(() -> ann.get(server, "/cluster/status"), "The last attempt has failed");
        assertFalse(cluster.metrics(server).contains("mirror_failures 0.0"));
      }
      // The servers have different URLs, and health names that setting to all users.
      String shown = bob.get(1, "/cluster/status").toString();
      assertFalse(
          shown, shown.replace("differ in zeppelin.cluster.mirror.url", "").contains("mirror"));
    } finally {
      Files.move(away, remote);
    }
    awaitText(() -> git("log", "--format=%an: %s"), "bob: Monday");
    assertHas(git("show", "HEAD:diary_" + id + ".zpln"), "echo private");
    checkRemote();
    for (int server : List.of(1, 2)) {
      awaitText(() -> cluster.metrics(server), "zeppelin_cluster_mirror_failures 0.0");
      assertHas(cluster.metrics(server), "zeppelin_cluster_mirror_delay_seconds ");
      assertHas(ann.get(server, "/cluster/status"), "The Git mirror was up to date");
    }
    String pushes = "This server pushes to the Git mirror";
    assertTrue(cluster.log(1).contains(pushes) != cluster.log(2).contains(pushes));
  }

  @Test
  public void theMirrorMovesToAServerThatCanPushOverSshOrHttps() throws Exception {
    assumeTrue("sshd cannot run", host.hasSsh());
    String next = TOKEN + "-renewed";
    try {
      host.accept(next);
      awaitPushOfLargeNote("2SSH00001");

      host.acceptKey(false);
      awaitText(() -> cluster.log(2), "Permission denied (publickey)");
      host.knowHost(false);
      host.acceptKey(true);
      awaitText(() -> cluster.log(2), "Host key verification failed");
      awaitText(() -> cluster.log(1), "not authorized");
      String failure = ".*has failed on (%s[^\"]*not authorized|%s[^\"]*Host key).*";
      String either = String.format(failure, id(1), id(2));
      String page =
          ann.await(
              "the server with its failure",
              () -> ann.get(1, "/cluster/status").toString(),
              status -> status.matches(either));
      assertFalse(page, page.contains(TOKEN));

      Files.writeString(host.tokenFile(), next);
      awaitPushOfLargeNote("2HTTPS001");
    } finally {
      Files.writeString(host.tokenFile(), next);
      host.acceptKey(true);
      host.knowHost(true);
    }
    checkRemote();
    for (int server : List.of(1, 2)) {
      String shown =
          cluster.log(server) + cluster.metrics(server) + ann.get(server, "/configurations/all");
      assertFalse("the token on server " + server, shown.contains(TOKEN));
    }
  }

  private static String id(int server) throws IOException, InterruptedException {
    return ann.server(1, server).get("id").getAsString();
  }

  /** JGit sends a request of over 1 MiB in chunks. */
  private static void awaitPushOfLargeNote(String id) throws IOException, InterruptedException {
    byte[] bytes = new byte[1_200_000];
    new Random(id.hashCode()).nextBytes(bytes);
    String text = note(id, Base64.getMimeEncoder().encodeToString(bytes));
    ann.post(1, "/cluster/import", Map.of("id", id, "path", "/large/" + id, "text", text));
    awaitText(() -> git("ls-tree", "-r", "HEAD"), id + ".zpln");
  }

  @Test
  public void serversThatShareTheirConfigurationReplaceItsFilesInOneStep() throws Exception {
    List<String> names =
        List.of("interpreter.json", "notebook-authorization.json", "credentials.json");
    for (String name : names) {
      Files.writeString(configuration.resolve(name + ".tmp"), "written by another server");
    }
    changeConfiguration("first");
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try {
      Future<?> changes =
          thread.submit(
              () -> {
                changeConfiguration("second");
                return null;
              });
      // As a server that starts meanwhile.
      while (!changes.isDone()) {
        for (String name : names) {
          String text = Files.readString(configuration.resolve(name));
          assertFalse(name, new Gson().fromJson(text, JsonObject.class).entrySet().isEmpty());
        }
      }
      changes.get();
    } finally {
      thread.shutdownNow();
    }
    for (String name : names) {
      assertHas(Files.readString(configuration.resolve(name + ".tmp")), "another server");
    }
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(configuration.resolve("credentials.json")));
  }

  /** Changes all three files, and waits until they are written. */
  private static void changeConfiguration(String word) throws IOException, InterruptedException {
    ann.changeProperty(1, "md", "word", word);
    String id = ann.note(2, "configuration/" + word);
    ann.put(1, "/credential", Map.of("entity", word, "username", "ann", "password", "any"));
    awaitText(() -> Files.readString(configuration.resolve("interpreter.json")), word);
    awaitText(() -> Files.readString(configuration.resolve("notebook-authorization.json")), id);
    awaitText(() -> Files.readString(configuration.resolve("credentials.json")), word);
  }
}
