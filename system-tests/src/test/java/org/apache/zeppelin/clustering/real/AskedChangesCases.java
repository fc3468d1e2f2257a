// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.AskedChangesIT.jupyter;
import static org.apache.zeppelin.clustering.real.AskedChangesIT.note;
import static org.apache.zeppelin.clustering.real.AskedChangesIT.scheduled;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * The commands import and restore, and API tokens, change only what was asked. New notes are
 * public.
 */
public class AskedChangesCases {
  @ClassRule public static final SharedServers SHARED = AskedChangesIT.SHARED;
  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final String JAR = System.getProperty("cluster.jar");
  private static final String CRON = "0 0 3 29 2 ?";
  private static final String OTHER_CRON = "0 0 4 29 2 ?";

  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;
  private static Map<String, String> access;

  private Path files;

  @BeforeClass
  public static void up() throws Exception {
    cluster = SHARED.cluster();
    ann = cluster.as(2, "ann", "spring");
    bob = cluster.as(2, "bob", "autumn");
    access = access(cluster.url(1), "ann:spring");
  }

  @Before
  public void newDirectory() throws IOException {
    files = FOLDER.newFolder().toPath();
  }

  private static Map<String, String> access(String url, String login) throws IOException {
    return Printed.access(FOLDER.getRoot().toPath(), url, login);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(files.resolve(name).getParent());
    Files.writeString(files.resolve(name), text);
  }

  private static Printed run(int status, Object... arguments) throws Exception {
    return new Printed(JAR, access, arguments).exits(status);
  }

  private static HttpResponse<String> send(String path, String text) throws Exception {
    return ann.call(1, "POST", "/cluster/import", Map.of("path", path, "text", text));
  }

  /** The ids by path of the notes in a folder that the user may read. */
  private static Map<String, String> notes(RealCluster user, String folder) throws Exception {
    Map<String, String> ids = new TreeMap<>();
    user.notePaths(1).forEach((id, path) -> ids.put(path, id));
    ids.keySet().removeIf(path -> !path.startsWith(folder));
    return ids;
  }

  private static String shown(RealCluster user, String path) throws Exception {
    return user.get(1, "/notebook/" + notes(user, path).get(path)).toString();
  }

  private static void schedule(String id, String cron) throws Exception {
    bob.post(2, "/notebook/cron/" + id, Map.of("cron", cron, "releaseResource", false));
  }

  private Path backUp(String name) throws Exception {
    Path backup = ClosedFolder.at(files.resolve(name));
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    return backup;
  }

  private static void remove(String id) throws Exception {
    bob.delete(2, "/notebook/" + id);
    Map<String, String> dryRun =
        Map.of("id", id, "path", "/free", "text", note(""), "dryRun", "true");
    ann.await(
        "the end of the permissions", () -> ann.post(1, "/cluster/import", dryRun), any -> true);
  }

  private static void assertLacks(Object text, String part) {
    assertFalse(part + " is in " + text, text.toString().contains(part));
  }

  @Test
  public void aDraftLeavesTheNoteOfAUser() throws Exception {
    String id = bob.note(2, "etl/load", "%md mine");
    bob.permit(2, id, List.of("bob"));
    schedule(id, CRON);
    String before = shown(bob, "/etl/load");
    write("etl/job.zpln", note("job"));
    write("etl/load.ipynb", jupyter("draft"));
    Printed printed = run(0, "import", files);
    assertEquals(before, shown(bob, "/etl/load"));
    assertHas(printed.err, "etl/load.ipynb is skipped: The note /etl/load was not imported");
  }

  @Test
  public void aFoundFileIsPrivateAndUpdatesItsOwnNote() throws Exception {
    write("found/job.zpln", note("job"));
    write("found/salaries.ipynb", jupyter("first"));
    run(0, "import", files);
    assertEquals(Set.of("/found/job"), notes(bob, "/found").keySet());
    write("found/salaries.ipynb", jupyter("second"));
    run(0, "import", files);
    assertHas(shown(ann, "/found/salaries"), "second");
    write("found/salaries.ipynb", "{\n<<<<<<< HEAD");
    assertHas(run(1, "import", files).out, "line 2", "merge conflict");
  }

  @Test
  public void aFileOfZeppelin08IsNoTwin() throws Exception {
    String text = "{\"id\":\"2A94M5J1Z\"," + scheduled("plan", CRON, "ann").substring(1);
    write("twin/Plan_2A94M5J1Z.zpln", text);
    write("twin/2A94M5J1Z/note.json", text);
    run(0, "import", files);
    assertEquals(Map.of("/twin/Plan", "2A94M5J1Z"), notes(ann, "/twin"));
    Files.delete(files.resolve("twin/Plan_2A94M5J1Z.zpln"));
    assertHas(run(1, "import", files).out, "a copy of the note /twin/Plan");
  }

  @Test
  public void aNameThatAnEarlierReleaseHasSplitIsNoTwin() throws Exception {
    // As the command line of commit c87ebdd7 has sent split/sales_report.zpln.
    ann.post(
        1,
        "/cluster/import",
        Map.of("id", "report", "path", "/split/sales", "text", scheduled("first", CRON, "ann")));
    write("split/sales_report.zpln", scheduled("second", CRON, "ann"));
    run(0, "import", files);
    assertEquals(Map.of("/split/sales", "report"), notes(ann, "/split"));
    assertHas(shown(ann, "/split/sales"), "second", CRON);
  }

  @Test
  public void whatIsNoNoteIsNamedOnStandardError() throws Exception {
    write("data/job.zpln", note("job"));
    write("data/people.json", "{\"name\":\"a\"}\n{\"name\":\"b\"}\n");
    write("data/book.json", "{\"paragraphs\":[{\"context\":\"a\"}]}");
    write("data/empty.ipynb", "");
    Printed printed = run(0, "import", files);
    assertEquals("1 added, 0 updated, 0 unchanged, 0 failed.\n", printed.out);
    assertHas(
        printed.err, "people.json is skipped", "book.json is skipped", "empty.ipynb is skipped");
  }

  @Test
  public void anExportBlocksNoZplnEvenIfItCameFirst() throws Exception {
    write("block/exports/Early_2EARLY001.ipynb", jupyter("export"));
    write("block/Draft.ipynb", jupyter("draft"));
    run(0, "import", files);
    String draft = notes(ann, "/block").get("/block/Draft");
    write("block/exports/Plan_2BLOCK001.ipynb", jupyter("export"));
    for (String name : List.of("Plan_2BLOCK001", "Early_2EARLY001", "Draft_2DRAFT001")) {
      write("block/" + name + ".zpln", note("real"));
    }
    run(0, "import", files);
    assertEquals(
        Map.of(
            "/block/Plan",
            "2BLOCK001",
            "/block/Early",
            "2EARLY001",
            "/block/Draft",
            "2DRAFT001",
            "/block/Draft (" + draft + ")",
            draft),
        notes(ann, "/block"));
    assertHas(run(0, "import", files).out, "3 unchanged");
  }

  @Test
  public void aFileChangesOnlyItsOwnScheduleAndNeedsAUserWithTheRight() throws Exception {
    send("/nightly", scheduled("one", CRON, "ann"));
    String id = notes(ann, "/nightly").get("/nightly");
    send("/nightly", note("one"));
    assertLacks(shown(ann, "/nightly"), CRON);
    ann.permit(2, id, List.of("bob"));
    schedule(id, OTHER_CRON);
    assertHas(send("/nightly", note("two")).body(), "updated");
    assertHas(send("/nightly", note("two")).body(), "unchanged");
    assertHas(shown(bob, "/nightly"), "two", OTHER_CRON);
    write("nightly.zpln", scheduled("three", CRON, "eve"));
    assertHas(run(1, "import", files).err, "as eve is not set");
    assertHas(shown(bob, "/nightly"), "three", OTHER_CRON);
  }

  @Test
  public void aDryRunPrintsThePlanOfTheRealRun() throws Exception {
    write("dry/unix.zpln", scheduled("unix", "0 3 * * *", "ann"));
    String plan = run(0, "import", files, "--dry-run").err;
    assertHas(plan, "'0 3 * * *' never runs", "six fields", "path: /dry/unix", "readers everybody");
    assertEquals(Map.of(), notes(ann, "/dry"));
    assertEquals(plan, run(0, "import", files).err);
  }

  @Test
  public void unambiguousFilesAreRead() throws Exception {
    String id = bob.note(2, "source", "%md pelican");
    List<String> texts =
        List.of(
            note("pelican").replace("}]", ",\"dateCreated\":\"2026-01-31T08:00:00.123Z\"}]"),
            note("pelican").replace("}]}", ",},],}"),
            bob.call(1, "GET", "/notebook/" + id, null).body(),
            bob.call(1, "GET", "/notebook/export/" + id, null).body());
    for (String text : texts) {
      String path = "/read/" + texts.indexOf(text);
      assertHas(send(path, text).body(), "added");
      assertHas(shown(ann, path), "%md pelican");
      assertHas(send(path, text).body(), "unchanged");
    }
  }

  @Test
  public void otherFilesAreRefusedWithLineAndCause() throws Exception {
    assertHas(send("/bad", "{\"paragraphs\":[],\n\"config\":7}").body(), "line 2", "config");
    assertHas(
        send("/bad", "{\"paragraphs\":[\n{\"dateCreated\":\"1/2/26\"}]}").body(),
        "line 2",
        "is no date");
  }

  @Test
  public void aRestoredTextKeepsThePresentSchedule() throws Exception {
    String handed = bob.note(2, "keep/handed", "%md old");
    String later = bob.note(2, "keep/later", "%md old");
    schedule(handed, CRON);
    Path backup = backUp("backup");
    bob.delete(2, "/notebook/cron/" + handed);
    schedule(later, OTHER_CRON);
    bob.paragraph(2, handed, "%md newer");
    bob.paragraph(2, later, "%md newer");
    bob.permit(2, handed, List.of("ann"));
    run(0, "restore", backup, "--only", "/keep", "--replace");
    assertLacks(shown(ann, "/keep/handed"), CRON);
    assertLacks(ann.get(1, "/cluster/runs/" + handed), CRON);
    assertHas(ann.get(1, "/cluster/runs/" + later), OTHER_CRON);
    assertLacks(shown(ann, "/keep/handed") + shown(bob, "/keep/later"), "newer");
    assertLacks(run(0, "restore", backup, "--only", "/keep", "--replace").out, "updated");
  }

  @Test
  public void theNewestBackupWithTheNoteIsFound() throws Exception {
    String id = bob.note(2, "find/gone", "%md old");
    bob.note(2, "find/stays");
    bob.permit(2, id, List.of("bob"));
    schedule(id, CRON);
    Path oldest = backUp("server/1");
    bob.paragraph(2, id, "%md newer");
    backUp("server/2");
    remove(id);
    backUp("server/3");
    assertHas(run(0, "restore", files, "--only", "/find").err, "use --only " + id);
    assertHas(
        run(0, "restore", oldest.resolve("notebook"), "--only", id, "--dry-run").err,
        "readers [bob]",
        CRON + "' as bob");
    assertEquals(Map.of(), notes(bob, "/find/gone"));
    run(0, "restore", files, "--only", "/find/gone");
    assertHas(shown(bob, "/find/gone"), "newer", CRON);
    assertEquals(Map.of(), notes(ann, "/find/gone"));
  }

  @Test
  public void aNoteInRemovedComesBackPrivate() throws Exception {
    String id = bob.note(2, "late", "%md late");
    schedule(id, CRON);
    backUp("backup");
    remove(id);
    bob.delete(2, "/cluster/removed/" + id);
    assertHas(run(0, "restore", backUp("backup"), "--only", "/late").err, ".removed", "is not set");
    assertHas(shown(ann, "/late"), "%md late");
    assertLacks(shown(ann, "/late"), CRON);
    assertEquals(Map.of(), notes(bob, "/late"));
  }

  @Test
  public void anImportOfAWholeBackupAddsOnlyTheRemovedNote() throws Exception {
    String id = bob.note(2, "whole/gone", "%md gone");
    bob.note(2, "whole/stays", "%md stays");
    Map<String, String> before = notes(bob, "/");
    Path backup = backUp("backup");
    remove(id);
    assertHas(run(0, "import", backup).out, "1 added, 0 updated");
    assertEquals(before, notes(bob, "/"));
  }

  @Test
  public void aRevocationIsLoggedWithoutTheAuditLog() throws Exception {
    Bearer token = Bearer.of(bob);
    ann.delete(1, "/cluster/tokens/" + token.id);
    assertTrue(cluster.log(1).contains("API token revoked token=" + token.id + " user=bob"));
  }

  @Test
  public void aFieldThatATokenCannotHaveIsRefused() throws Exception {
    for (String field : List.of("user", "scope", "expires")) {
      HttpResponse<String> answer =
          ann.call(1, "POST", "/cluster/tokens", Map.of("name", "limited", field, "x"));
      assertEquals(400, answer.statusCode());
      assertHas(answer.body(), field);
    }
    assertLacks(ann.get(1, "/cluster/tokens"), "limited");
  }

  @Test
  public void aTokenPassesAProxyWithItsOwnLogin() throws Exception {
    String basic = "Basic cHJveHk6cGFzcw==";
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          if (basic.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            Caller caller = new Caller();
            for (String header : List.of("Authorization", "X-Zeppelin-Token")) {
              caller = caller.withHeader(header, exchange.getRequestHeaders().getFirst(header));
            }
            HttpResponse<String> answer =
                caller.begin("GET", cluster.url(1) + exchange.getRequestURI(), 60).join();
            exchange.sendResponseHeaders(answer.statusCode(), 0);
            exchange.getResponseBody().write(answer.body().getBytes(StandardCharsets.UTF_8));
          } else {
            exchange.sendResponseHeaders(401, -1);
          }
          exchange.close();
        });
    proxy.start();
    try {
      String url = "http://127.0.0.1:" + proxy.getAddress().getPort();
      Bearer token = Bearer.of(bob);
      String second = "\nAuthorization: " + basic;
      assertHas(
          new Printed(JAR, access(url, token.secret), "tokens").exits(4).err, "has not rejected");
      assertHas(
          new Printed(JAR, access(url, token.secret + second), "tokens").exits(0).out, token.id);
      assertHas(
          new Printed(JAR, access(url, "zct_0" + second), "tokens").exits(4).err,
          "rejects the API token");
    } finally {
      proxy.stop(0);
    }
  }
}
