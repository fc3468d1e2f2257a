// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * Tests that the files of a used server count although a fresh server has started first. The
 * servers share the directory of notes, so the fresh one finds notes without their permissions.
 *
 * <p>Unless a release is given, Zeppelin is patched and built with {@code -Pcluster}, so that its
 * classes contain the hooks. A third server lacks {@code zeppelin.cluster.addr}.
 */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class OldServerIT {

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static final Gson GSON = new Gson();
  private static final String RELEASE = System.getProperty("cluster.zeppelin", "");

  private static RealCluster cluster;
  private static RealCluster ann;
  private static RealCluster bob;
  private static Path copies;
  private static String revision;
  private static Map<String, String> oldFiles;
  private static int statusWithoutPermissions;
  private static String healthWithoutPermissions;

  @BeforeClass
  public static void up() throws Exception {
    Path dir = FOLDER.newFolder("cluster").toPath();
    revision = OldNotes.writeCopy(dir.resolve("notebook"));
    Path shiro = FOLDER.newFile().toPath();
    Logins.write(shiro);
    RealCluster planned =
        Launcher.with(Unusual.NO_WARMING, Unusual.LONG_ELECTIONS).plan(dir, 3, Map.of());
    String[] options = {
      "--zeppelin",
      RELEASE.isEmpty() ? Released.build("build-zeppelin-0.10.0.sh") : RELEASE,
      "--shiro",
      shiro.toString(),
      "--set",
      "zeppelin.cluster.notes.remote.copy=true",
      "--set",
      "zeppelin.cluster.addr=" + planned.id(1) + "," + planned.id(2),
      "--set",
      "3:zeppelin.cluster.addr=",
      "--set",
      "3:zeppelin.notebook.dir=" + FOLDER.newFolder()
    };
    cluster = planned.launch(3, options);
    logIn();
    ann.changeProperty(1, "md", "tuned", "in the cluster");
    ann.put(1, "/credential", Map.of("entity", "db", "username", "new", "password", "new"));
    statusWithoutPermissions = status(bob, OldNotes.ORIGINAL);
    healthWithoutPermissions = health();

    // Server 2 returns as a server that starts with the module for the first time.
    cluster.script("kill", "2");
    Path conf = dir.resolve("n2/conf");
    copies = dir.resolve("n2/raft/before-cluster");
    Files.move(copies, dir.resolve("of-the-first-start"));
    // Without it, the server would count as a member of a former release.
    Files.createDirectory(copies);
    oldFiles = oldFiles(Files.readString(conf.resolve("interpreter.json")));
    for (Map.Entry<String, String> file : oldFiles.entrySet()) {
      Files.writeString(conf.resolve(file.getKey()), file.getValue());
    }
    cluster.script("start", "2");
    logIn();
  }

  private static void logIn() throws IOException, InterruptedException {
    cluster.awaitOnline(2);
    ann = cluster.as(3, "ann", "spring");
    bob = cluster.as(2, "bob", "autumn");
  }

  private static Map<String, String> oldFiles(String defaults) {
    JsonObject settings = GSON.fromJson(defaults, JsonObject.class);
    for (String name : List.of("md", "sample")) {
      JsonObject setting = settings.getAsJsonObject("interpreterSettings").getAsJsonObject(name);
      ZeppelinClient.setProperty(setting, "tuned", "for years");
    }
    List<String> owner = List.of("ann");
    Map<String, List<String>> anns =
        Map.of("owners", owner, "readers", owner, "writers", owner, "runners", owner);
    Map<String, Object> credentials =
        Map.of("userCredentials", Map.of("db", Map.of("username", "old", "password", "old")));
    return Map.of(
        "interpreter.json",
        settings.toString(),
        "notebook-authorization.json",
        GSON.toJson(Map.of("authInfo", Map.of(OldNotes.ORIGINAL, anns, OldNotes.COPY, Map.of()))),
        "credentials.json",
        GSON.toJson(Map.of("credentialsMap", Map.of("ann", credentials, "bob", credentials))),
        "helium.json",
        "{\"enabled\":{},\"packageConfig\":{\"map\":{\"zoom\":\"for years\"}}}");
  }

  @AfterClass
  public static void down() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  private static int status(RealCluster user, String note)
      throws IOException, InterruptedException {
    return user.call(1, "GET", "/notebook/" + note, null).statusCode();
  }

  private static String health() throws IOException, InterruptedException {
    return ann.findings(1);
  }

  @Test
  public void notesAreLockedUntilAServerHasTheirPermissions() throws Exception {
    assertEquals(403, statusWithoutPermissions);
    assertTrue(healthWithoutPermissions, healthWithoutPermissions.contains("2 notes are locked"));
    ann.await("the permissions", () -> status(ann, OldNotes.ORIGINAL), status -> status == 200);
    assertEquals(403, status(bob, OldNotes.ORIGINAL));
    assertEquals(200, status(bob, OldNotes.COPY));
    assertFalse(health(), health().contains("locked"));
  }

  @Test
  public void tunedSettingsReplaceDefaultsAndConflictsAreReported() throws Exception {
    ann.awaitText(
        "the tuned setting on the fresh server", () -> ann.setting(1, "sample"), "for years");
    ann.awaitText(
        "the conflicts", OldServerIT::health, "Interpreter md", "credentials of user ann");
    assertFalse(health(), health().contains("sample") || health().contains("bob"));
    assertTrue(ann.setting(1, "md").toString().contains("in the cluster"));
    bob.awaitBody(1, "/credential", "old");
    ann.awaitText(
        "the configuration of Helium on the fresh server",
        () -> ann.raw(1, "/helium/config"),
        "for years");
  }

  @Test
  public void theFilesAreKeptAsTheyWere() throws Exception {
    for (Map.Entry<String, String> file : oldFiles.entrySet()) {
      assertEquals(file.getValue(), Files.readString(copies.resolve(file.getKey())));
    }
  }

  @Test
  public void aRevisionWithTheIdOfAnotherNoteIsRestoredToItsOwnNote() throws Exception {
    ann.await("the permissions", () -> status(ann, OldNotes.COPY), status -> status == 200);
    OldNotes.assertRestoresOnlyTheCopy(ann, revision);
  }

  /** Comes after the test that waits for the tuned setting, which would restart the process. */
  @Test
  public void withBuiltInHooksServersShareAProcessWithoutAnAgent() throws Exception {
    assumeTrue("ReleaseIT checks a given release", RELEASE.isEmpty());
    String note = ann.note(1, "built-in");
    String paragraph = ann.paragraph(1, note, "%sample pid");
    String pid = ann.run(1, note, paragraph).success();
    assertEquals(pid, ann.run(2, note, paragraph).success());
    for (int server = 1; server <= 2; server++) {
      assertEquals(pid, ann.process(server, "sample").get("pid").getAsString());
      String command = Files.readString(Path.of("/proc/" + cluster.pid(server) + "/cmdline"));
      assertTrue(command, command.contains("ZeppelinServer") && !command.contains("-javaagent"));
    }
  }

  @Test
  public void withoutItsSettingTheModuleIsInactive() throws Exception {
    assertEquals("alone", ann.run(3, "%sample echo alone").success());
    assertEquals(404, ann.call(3, "GET", "/cluster/servers", null).statusCode());
  }
}
