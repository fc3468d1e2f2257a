// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.HashBiMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Who can read a note that has just been added. One server with logins keeps a copy. */
public class NewNotesIT {

  private static final String SECRET = "%md only for Ann";

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RealCluster cluster;
  private static Path dir;
  private static Path copy;

  private RealCluster ann;
  private RealCluster bob;

  @BeforeClass
  public static void start() throws Exception {
    Path plugins = FOLDER.newFolder().toPath();
    StoragePlugin.install(plugins, SecondFolder.class);
    copy = FOLDER.newFolder("notes" + SecondFolder.SUFFIX).toPath();
    dir = FOLDER.newFolder().toPath();
    Logins.write(dir.resolve("shiro.ini"));
    cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(
                dir,
                1,
                "--shiro",
                dir.resolve("shiro.ini").toString(),
                "--set",
                "zeppelin.cluster.notes.storage=auto",
                "--set",
                "zeppelin.plugins.dir=" + plugins,
                "--set",
                "zeppelin.notebook.dir=" + copy.resolveSibling("notes"),
                "--set",
                "zeppelin.notebook.storage=" + SecondFolder.class.getName());
  }

  @AfterClass
  public static void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Before
  public void logIn() throws Exception {
    ann = cluster.as(1, "ann", "spring");
    bob = cluster.as(1, "bob", "autumn");
  }

  private void assertHiddenFromBob(String note) throws IOException, InterruptedException {
    assertEquals(403, bob.call(1, "GET", "/notebook/" + note, null).statusCode());
    assertFalse(bob.notePaths(1).containsKey(note));
  }

  private String cloneAs(String path, String note, String revision) throws Exception {
    Map<String, String> request = Map.of("name", path, "notePath", path, "revisionId", revision);
    return ann.post(1, "/notebook/" + note, request).getAsString();
  }

  @Test
  public void aCloneHasNoReaderThatItsOriginalLacks() throws Exception {
    String note = ann.note(1, "original", "%md for all");
    bob.get(1, "/notebook/" + cloneAs("/of a public note", note, ""));

    ann.permit(1, note, List.of("ann"));
    ann.paragraph(1, note, SECRET);
    String byCall = cloneAs("/by a call", note, "");
    try (Browser page = Browser.open(ann, 1, note)) {
      page.ask("CLONE_NOTE", Map.of("id", note, "name", "/by a page"), "NEW_NOTE");
    }
    for (String clone :
        List.of(byCall, HashBiMap.create(ann.notePaths(1)).inverse().get("/by a page"))) {
      assertTrue(ann.raw(1, "/notebook/" + clone).contains(SECRET));
      assertHiddenFromBob(clone);
    }
  }

  @Test
  public void aCloneOfAVersionShowsNobodyElseThePastOfAPublicNote() throws Exception {
    String note = ann.note(1, "shared later", "%md for all", SECRET);
    ann.permit(1, note, List.of("ann"));
    ann.delete(1, "/notebook/" + note + "/paragraph/" + ann.paragraphIds(1, note).get(1));
    ann.permit(1, note, List.of("ann"), List.of(), List.of());
    String version =
        RealCluster.objects(
                ann.get(1, "/cluster/history/" + note).getAsJsonObject().get("versions"))
            .get(0)
            .get("id")
            .getAsString();

    assertHiddenFromBob(cloneAs("/of a version", note, version));
  }

  @Test
  public void aPrivateFileGetsNoPermissionsFromARestoreThatACrashHasEnded() throws Exception {
    String hidden = ann.note(1, "hidden", SECRET);
    ann.permit(1, hidden, List.of("ann"));
    Path privateFile = copy.resolve("hidden_" + hidden + ".zpln");
    ann.awaitText("the copy", () -> Files.readString(privateFile), SECRET);
    String note = RestoreCrash.note(ann, "restored");
    Path backup = ClosedFolder.at(FOLDER.newFolder().toPath().resolve("backup"));
    ann.post(1, "/cluster/backup", Map.of("directory", backup.toString()));
    RestoreCrash crash = new RestoreCrash(cluster, dir);
    crash.purge(ann, note);
    Path file = copy.resolve("restored_" + note + ".zpln");
    ann.await("the removal", () -> Files.exists(file), left -> !left);
    ann.awaitHealth(1, "storage is up to date");

    crash.duringRestore(System.getProperty("cluster.jar"), backup, note);
    logIn();
    assertFalse(ann.notePaths(1).containsKey(note));
    Files.copy(privateFile, file);
    ann.await(
        "the note of the file",
        () -> ann.raw(1, "/notebook-repositories/reload") + ann.findings(1) + bob.notePaths(1),
        seen -> seen.contains("locked") || seen.contains(note + "=/restored"));

    assertHiddenFromBob(note);
  }
}
