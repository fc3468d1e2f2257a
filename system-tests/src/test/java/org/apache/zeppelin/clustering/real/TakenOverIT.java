// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests that a new cluster takes over the permissions and credentials of an existing Zeppelin. */
public class TakenOverIT {

  private static final String SECRET = "correct-horse-battery-staple";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void permissionsAndCredentialsAreReadFromZeppelinsFiles() throws Exception {
    Path shiro = folder.newFile("shiro.ini").toPath();
    Logins.write(shiro);
    Path dir = folder.newFolder("cluster").toPath();
    Path conf = dir.resolve("n1").resolve("conf");
    Path raft = dir.resolve("n1").resolve("raft");
    try (RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING)
            .up(
                dir,
                1,
                "--shared-storage",
                "--shiro",
                shiro.toString(),
                "--set",
                "zeppelin.credentials.encryptKey=0123456789abcdef")) {
      RealCluster ann = cluster.as(1, "ann", "spring");
      String note = ann.note(1, "kept");
      List<String> names = List.of("ann");
      ann.put(
          1,
          "/notebook/" + note + "/permissions",
          Map.of("owners", names, "readers", names, "writers", names, "runners", names));
      ann.put(1, "/credential", Map.of("entity", "db", "username", "annsdb", "password", SECRET));
      Path permissions = conf.resolve("notebook-authorization.json");
      ann.await("saved permissions", () -> Files.readString(permissions), t -> t.contains(note));
      Path credentials = conf.resolve("credentials.json");
      ann.await("saved credentials", () -> Files.exists(credentials), there -> there);
      assertTrue(Files.isDirectory(raft));
      assertFalse("credentials in the Raft log", holds(raft, SECRET) || holds(raft, "annsdb"));
      assertTrue("note id in the Raft log", holds(raft, note));

      // Without the Raft log, the next start is the first start of a cluster.
      cluster.script("kill", "1");
      NoteBackups.delete(raft);
      cluster.script("start", "1");
      cluster.awaitOnline(1);
      RealCluster again = cluster.as(1, "ann", "spring");
      RealCluster bob = cluster.as(1, "bob", "autumn");
      again.await("permissions are taken over", () -> status(again, note), status -> status == 200);
      assertEquals(403, status(bob, note));
      again.await(
          "credentials are taken over",
          () -> again.get(1, "/credential").toString(),
          stored -> stored.contains("annsdb"));
      assertFalse("credentials in the Raft log", holds(raft, SECRET));

      String copy = copy(dir.resolve("notebook"), note);
      // As on a plain Zeppelin.
      assertEquals(404, status(again, copy));
      again.get(1, "/notebook-repositories/reload");
      assertEquals(200, status(again, copy));
      assertEquals(200, status(bob, copy));
      assertEquals(403, status(bob, note));
    }
  }

  private static int status(RealCluster user, String note)
      throws IOException, InterruptedException {
    return user.call(1, "GET", "/notebook/" + note, null).statusCode();
  }

  private static List<Path> files(Path dir) throws IOException {
    try (Stream<Path> files = Files.walk(dir)) {
      return files.filter(Files::isRegularFile).collect(Collectors.toList());
    }
  }

  private static boolean holds(Path dir, String text) throws IOException {
    for (Path file : files(dir)) {
      if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
        return true;
      }
    }
    return false;
  }

  /** Copies the note in the storage, as an administrator could. Returns the id of the copy. */
  private static String copy(Path notebook, String note) throws IOException {
    String id = "2COPY" + note.substring(5);
    for (Path file : files(notebook)) {
      if (file.getFileName().toString().endsWith("_" + note + ".zpln")) {
        String text = Files.readString(file).replace(note, id);
        Files.writeString(file.resolveSibling("copied_" + id + ".zpln"), text);
        return id;
      }
    }
    throw new AssertionError("no file of note " + note + " in " + notebook);
  }
}
