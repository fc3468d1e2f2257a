// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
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
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the import of a directory with copied, damaged and oddly named notes. */
public class OldNotesIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final String OWN_STORAGE = "zeppelin.cluster.notes.storage=auto";
  private static final String CRON = "zeppelin.notebook.cron.enable=true";
  private static final String CUT = "2CUT00001";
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
          "{\"authInfo\":{\"2REMOVED1\":{\"owners\":[\"remote\"]}}}",
          "credentials.json",
          "{\"credentialsMap\":{\"remote\":{\"userCredentials\":{}}}}");

  private static Path server;
  private static RealCluster cluster;
  private static String revision;

  @BeforeClass
  public static void up() throws Exception {
    Path dir = FOLDER.newFolder("cluster").toPath();
    server = dir.resolve("n1");
    writeOddNotes(server.resolve("notebook"));
    revision = OldNotes.writeCopy(server.resolve("notebook"));
    RemoteConfigStorage.install(server.resolve("conf"), REMOTE_FILES);
    cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(dir, 1, "--set", OWN_STORAGE, "--set", RemoteConfigStorage.SETTING);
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
    assertListed(assertThrows(IOException.class, () -> CommandLine.run(cluster, 1, "status")));
    assertListed(assertThrows(IOException.class, () -> doctor(server.resolve("conf"))));

    Path report = server.resolve("raft/before-cluster/report.txt");
    Files.move(report, report.resolveSibling("read.txt"));
    cluster.await("no report", this::health, all -> !all.contains(".zpln"));
  }

  @Test
  public void doctorListsTheFilesBeforeTheFirstStart() throws Exception {
    Path unused = FOLDER.newFolder("unused").toPath();
    writeOddNotes(unused.resolve("notebook"));
    Path conf = Files.createDirectory(unused.resolve("conf"));
    Files.writeString(
        conf.resolve("zeppelin-site.xml"),
        Files.readString(server.resolve("conf/zeppelin-site.xml"))
            .replace(server.toString(), unused.toString()));
    assertListed(assertThrows(IOException.class, () -> doctor(conf)));
  }

  @Test
  public void aRestartTakesTheSuppliedPermissionsAndARepairedFile() throws Exception {
    Path dir = FOLDER.newFolder("with-logins").toPath();
    Path notebook = Files.createDirectories(dir.resolve("n1/notebook"));
    Files.writeString(notebook.resolve("Cut_" + CUT + ".zpln"), "");
    OldNotes.writeCopy(notebook);
    Path shiro = FOLDER.newFile().toPath();
    Logins.write(shiro);
    String[] options = {"--shiro", shiro.toString(), "--set", OWN_STORAGE, "--set", CRON};
    try (RealCluster guarded = Launcher.with(Unusual.NO_WARMING).up(dir, 1, options)) {
      RealCluster ann = guarded.as(1, "ann", "spring");
      assertEquals(403, status(ann, OldNotes.ORIGINAL));
      String health = ann.get(1, "/cluster/status").toString();
      assertTrue(health, health.contains("3 notes are locked"));

      // Zeppelin writes its own file of permissions at the end.
      guarded.script("stop", "1");
      OldNotes.writePublic(dir.resolve("n1/raft/before-cluster"), OldNotes.COPY, CUT);
      Files.writeString(
          notebook.resolve("Cut_" + CUT + ".zpln"),
          "{\"paragraphs\":[],\"config\":{\"cron\":\"* * * * * ?\",\"isZeppelinNotebookCronEnable\":true}}");
      guarded.script("start", "1");
      guarded.awaitOnline(1);
      RealCluster again = guarded.as(1, "ann", "spring");
      again.await("the unlocked note", () -> status(again, OldNotes.COPY), code -> code == 200);
      // The file can be an outdated one.
      assertEquals(403, status(again, OldNotes.ORIGINAL));

      again.await("the repaired note", () -> status(again, CUT), code -> code == 200);
      assertEquals(1, OldNotes.revisions(again, CUT));
      again.await(
          "no report",
          () -> again.get(1, "/cluster/status").toString(),
          all -> !all.contains(".zpln"));
      again.await("its schedule", () -> guarded.log(1), log -> log.contains("Firing taken"));
    }
  }

  @Test
  public void differentNotesWithOneIdOnTwoServersAreReported() throws Exception {
    Path dir = FOLDER.newFolder("two-used").toPath();
    // The server with more notes imports first.
    OldNotes.writeCopy(dir.resolve("n1/notebook"));
    for (String each : List.of("n1", "n2")) {
      Path notebook = dir.resolve(each).resolve("notebook");
      OldNotes.write(notebook, "Equal_2EQUAL001.zpln", "2EQUAL001", "equal");
      OldNotes.write(notebook, "Other_2OTHER001.zpln", "2OTHER001", "of " + each);
    }
    try (RealCluster two =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(dir, 2, "--set", OWN_STORAGE)) {
      String conflict = "Other_2OTHER001.zpln cannot be imported: the cluster has another note";
      String health =
          two.await(
              "the conflict",
              () -> two.get(1, "/cluster/status").toString(),
              all -> all.contains(conflict));
      assertFalse(health, health.contains("Equal_"));
      assertEquals("of n1", OldNotes.text(two, "2OTHER001"));
      String doctor =
          assertThrows(IOException.class, () -> doctor(dir.resolve("n2/conf"))).getMessage();
      assertTrue(doctor, doctor.contains(conflict));
    }
  }

  private static int status(RealCluster user, String note)
      throws IOException, InterruptedException {
    return user.call(1, "GET", "/notebook/" + note, null).statusCode();
  }

  private String health() throws IOException, InterruptedException {
    return cluster.get(1, "/cluster/status").getAsJsonObject().get("health").toString();
  }

  private static void assertListed(IOException failure) {
    String output = failure.getMessage();
    LEFT_BEHIND.forEach(file -> assertTrue(file + " in " + output, output.contains(file)));
    assertFalse(output, output.contains("Plan_"));
  }

  private static void doctor(Path conf) throws IOException, InterruptedException {
    cluster.execute(
        List.of(
            "env",
            "ZEPPELIN_CONF_DIR=" + conf,
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-jar",
            System.getProperty("cluster.jar"),
            "doctor",
            System.getProperty("cluster.zeppelin", "").isEmpty()
                ? System.getProperty("zeppelin.home")
                : System.getProperty("cluster.zeppelin")));
  }
}
