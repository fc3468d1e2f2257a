// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runners.MethodSorters;

/**
 * Tests the import from two used servers. The first has copied, damaged and oddly named notes. The
 * second has lost its file of permissions.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class OldNotesIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final String REPAIRED = "2REPAIR01";
  private static final String LISTED = "2LISTED01";
  private static final String UNLISTED = "2UNLIST01";
  private static final List<String> LEFT_BEHIND =
      List.of(
          "Cut_2CUT00001.zpln",
          "Empty_2EMPTY001.zpln",
          "2OLD00001/note.json",
          "Twin_2TWIN0001.zpln",
          "nameless.zpln",
          "Damaged_2DAMAGED1.zpln: the revision",
          ".git: the commit");
  private static final List<String> ODD_PATHS = List.of("/C++ basics", "/a+b/Top 5% users");
  private static final Map<String, String> REMOTE_FILES =
      Map.of(
          "interpreter.json",
          "{\"interpreterSettings\":{\"md\":{\"id\":\"md\",\"name\":\"md\",\"group\":\"md\","
              + "\"option\":{},\"properties\":{\"tuned\":{\"name\":\"tuned\",\"value\":\"remote\"}}}}}",
          "notebook-authorization.json",
          "{\"authInfo\":{\"2REMOVED1\":{\"owners\":[\"remote\"]},\"2EQUAL001\":{},\"2OTHER001\":{}}}",
          "credentials.json",
          "{\"credentialsMap\":{\"remote\":{\"userCredentials\":{}}}}");

  private static Path dir;
  private static Path server;
  private static RealCluster cluster;
  private static String revision;

  @BeforeClass
  public static void up() throws Exception {
    dir = FOLDER.newFolder("cluster").toPath();
    server = dir.resolve("n1");
    writeOddNotes(server.resolve("notebook"));
    revision = OldNotes.writeCopy(server.resolve("notebook"));
    RemoteConfigStorage.install(server.resolve("conf"), REMOTE_FILES);
    Path second = dir.resolve("n2/notebook");
    OldNotes.write(second, "Listed_" + LISTED + ".zpln", LISTED, "listed");
    OldNotes.write(second, "Unlisted_" + UNLISTED + ".zpln", UNLISTED, "unlisted");
    Files.createFile(second.resolve("Repaired_" + REPAIRED + ".zpln"));
    OldNotes.commit(second);
    for (String each : List.of("n1", "n2")) {
      Path notebook = dir.resolve(each).resolve("notebook");
      OldNotes.write(notebook, "Equal_2EQUAL001.zpln", "2EQUAL001", "equal");
      OldNotes.write(notebook, "Other_2OTHER001.zpln", "2OTHER001", "of " + each);
    }
    Path shiro = FOLDER.newFile().toPath();
    Logins.write(shiro);
    String[] options = {
      "--shiro",
      shiro.toString(),
      "--set",
      "zeppelin.cluster.notes.storage=auto",
      "--set",
      "zeppelin.notebook.cron.enable=true",
      "--set",
      "1:" + RemoteConfigStorage.SETTING
    };
    // No case needs a process.
    cluster = Launcher.with(Unusual.NO_WARMING, Unusual.LONG_ELECTIONS).up(dir, 2, options);
    cluster = cluster.as(1, "ann", "spring");
  }

  @AfterClass
  public static void down() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static void writeOddNotes(Path notebook) throws Exception {
    OldNotes.writeDamagedHistory(notebook, "2DAMAGED1", 5);
    OldNotes.write(notebook, "Plan_2A94M5J1Z.zpln", "2A94M5J1Z", "plan");
    OldNotes.write(notebook, "Plan_2A94M5J1Z (1).zpln", "2A94M5J1Z", "second plan");
    OldNotes.write(notebook, "Unopened_2UNOPENED.zpln", "2UNOPENED", "pelican");
    OldNotes.write(notebook, "a/Twin_2TWIN0001.zpln", "2TWIN0001", "twin");
    OldNotes.write(notebook, "b/Twin_2TWIN0001.zpln", "2TWIN0001", "twin");
    OldNotes.write(notebook, "2OLD00001/note.json", "2OLD00001", "of 0.8");
    OldNotes.write(notebook, "nameless.zpln", "2NAMELESS", "no id in the name");
    for (int i = 0; i < ODD_PATHS.size(); i++) {
      String path = ODD_PATHS.get(i);
      OldNotes.write(notebook, path.substring(1) + "_2ODD0000" + i + ".zpln", "2ODD0000" + i, path);
    }
    Files.writeString(notebook.resolve("Cut_2CUT00001.zpln"), "{\"paragraphs\":[{\"text\":\"sec");
    Files.writeString(notebook.resolve("Empty_2EMPTY001.zpln"), "");
  }

  @Test
  public void aRevisionWithTheIdOfAnotherNoteIsRestoredToItsOwnNote() throws Exception {
    OldNotes.assertRestoresOnlyTheCopy(cluster, revision);
  }

  @Test
  public void searchFindsANoteThatNobodyHasOpened() throws Exception {
    cluster.awaitBody(1, "/notebook/search?q=pelican", "2UNOPENED");
  }

  @Test
  public void anOddlyNamedFileIsImportedWithItsHistory() throws Exception {
    List<String> plans = new ArrayList<>();
    for (JsonElement note : cluster.get(1, "/notebook").getAsJsonArray()) {
      String id = note.getAsJsonObject().get("id").getAsString();
      if (note.getAsJsonObject().get("path").getAsString().startsWith("/Plan")) {
        plans.add(OldNotes.text(cluster, id) + " " + OldNotes.revisions(cluster, id));
      }
    }
    plans.sort(null);
    assertEquals(List.of("plan 1", "second plan 1"), plans);
  }

  @Test
  public void aFileThatZeppelinListsButCannotOpenIsImported() throws Exception {
    String listed = cluster.get(1, "/notebook").toString();
    for (int i = 0; i < ODD_PATHS.size(); i++) {
      assertTrue(listed, listed.contains('"' + ODD_PATHS.get(i) + '"'));
      assertEquals(ODD_PATHS.get(i), OldNotes.text(cluster, "2ODD0000" + i));
      assertEquals(1, OldNotes.revisions(cluster, "2ODD0000" + i));
    }
  }

  @Test
  public void aNoteWithADamagedHistoryHasItsOtherRevisions() throws Exception {
    assertEquals("text 4", OldNotes.text(cluster, "2DAMAGED1"));
    assertEquals(3, OldNotes.revisions(cluster, "2DAMAGED1"));
  }

  @Test
  public void theFilesOfAnotherConfigurationStorageAreKept() throws Exception {
    for (String file : REMOTE_FILES.keySet()) {
      String copy = Files.readString(server.resolve("raft/before-cluster").resolve(file));
      assertTrue(copy, copy.contains("remote"));
      // Zeppelin adds this interpreter to its settings at the start.
      assertFalse(copy, copy.contains("sample"));
    }
  }

  @Test
  public void theImportEndsAndListsWhatItLeftBehindUntilTheReportIsMoved() throws Exception {
    String removed = cluster.note(1, "removed");
    assertEquals(200, cluster.call(1, "DELETE", "/notebook/" + removed, null).statusCode());

    cluster.await("the report", this::health, all -> LEFT_BEHIND.stream().allMatch(all::contains));
    Map<String, String> access = Printed.access(dir, cluster.url(1), "ann:spring");
    assertListed(new Printed(System.getProperty("cluster.jar"), access, "status").exits(1).out);
    assertListed(CommandLine.at(dir, 1, 1, "doctor"));

    Path report = server.resolve("raft/before-cluster/report.txt");
    Files.move(report, report.resolveSibling("read.txt"));
    cluster.await("no report", this::health, all -> LEFT_BEHIND.stream().noneMatch(all::contains));
  }

  @Test
  public void doctorListsTheFilesBeforeTheFirstStart() throws Exception {
    Path unused = FOLDER.newFolder("unused", "n1").toPath();
    writeOddNotes(unused.resolve("notebook"));
    Path conf = Files.createDirectory(unused.resolve("conf"));
    Files.writeString(
        conf.resolve("zeppelin-site.xml"),
        Files.readString(server.resolve("conf/zeppelin-site.xml"))
            .replace(server.toString(), unused.toString()));
    assertListed(CommandLine.at(unused.getParent(), 1, 1, "doctor"));
  }

  @Test
  public void differentNotesWithOneIdOnTwoServersAreReported() throws Exception {
    String conflict = "Other_2OTHER001.zpln cannot be imported: the cluster has another note";
    String health = cluster.awaitText("the conflict", this::health, conflict);
    assertFalse(health, health.contains("Equal_"));
    // The server with more notes imports first.
    assertEquals("of n1", OldNotes.text(cluster, "2OTHER001"));
    String doctor = CommandLine.at(dir, 2, 1, "doctor");
    assertTrue(doctor, doctor.contains(conflict));
  }

  /** This test comes last, because its schedule goes on. */
  @Test
  public void withARestartAServerTakesTheSuppliedPermissionsAndARepairedFile() throws Exception {
    assertEquals(403, status(LISTED));
    cluster.awaitHealth(1, "3 notes are locked");
    cluster.awaitHealth(1, "Repaired_");

    // Zeppelin writes its own file of permissions at the end.
    cluster.script("stop", "2");
    OldNotes.writePublic(dir.resolve("n2/raft/before-cluster"), LISTED, REPAIRED);
    Files.writeString(
        dir.resolve("n2/notebook/Repaired_" + REPAIRED + ".zpln"),
        "{\"paragraphs\":[],\"config\":{\"cron\":\"* * * * * ?\",\"isZeppelinNotebookCronEnable\":true}}");
    cluster.script("start", "2");
    cluster.awaitOnline(2);
    cluster.await("the unlocked note", () -> status(LISTED), code -> code == 200);
    // The file can be an outdated one.
    assertEquals(403, status(UNLISTED));

    cluster.await("the repaired note", () -> status(REPAIRED), code -> code == 200);
    assertEquals(1, OldNotes.revisions(cluster, REPAIRED));
    cluster.await("no report", this::health, all -> !all.contains("Repaired_"));
    cluster.awaitText("its schedule", () -> cluster.log(1) + cluster.log(2), "Firing taken");
  }

  private static int status(String note) throws IOException, InterruptedException {
    return cluster.call(1, "GET", "/notebook/" + note, null).statusCode();
  }

  private String health() throws IOException, InterruptedException {
    return cluster.findings(1);
  }

  private static void assertListed(String output) {
    LEFT_BEHIND.forEach(file -> assertTrue(file + " in " + output, output.contains(file)));
    assertFalse(output, output.contains("Plan_"));
  }
}
