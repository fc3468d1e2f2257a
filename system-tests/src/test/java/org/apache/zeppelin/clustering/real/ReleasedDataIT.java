// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Opens the files that stopped servers of each commit before 0.2.0 have left. Each recording is a
 * zip file in Base64, with the {@link Belongings} of their users. Servers start on the oldest and
 * the newest one, and the others are exported. ReleasedDataTest starts the module on each format.
 */
public class ReleasedDataIT {

  private static final String BELONGINGS = "belongings.json";
  private static final String RECORDED =
      "belongings.json|files.*|n\\d/notebook.*|n\\d/raft.*|n\\d/conf/.*json";
  private static final String CRON = "0 0 3 29 2 ?";

  /** Zeppelin 0.10.0 needs this to convert Jupyter notebooks on Java 17. */
  private static final Map<String, String> JVM =
      Map.of(
          "ZEPPELIN_JAVA_OPTS",
          RealCluster.FAST_START + " --add-opens=java.base/java.lang=ALL-UNNAMED");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Belongings team = new Belongings();

  private interface Step {
    void run() throws Exception;
  }

  @Test
  public void format1() throws Exception {
    open("6b85c655", true, 1, 8_400, () -> {}).close();
  }

  @Test
  public void format3() throws Exception {
    export("59e6c84c", 8_420);
  }

  @Test
  public void format5() throws Exception {
    export("c87ebdd7", 8_430);
  }

  /**
   * Release 0.1.0 has kept no origin of the notes that it imported. They follow only their files.
   */
  @Test
  public void format7() throws Exception {
    try (RealCluster cluster = open("c40c2a2e", false, 3, 8_440, this::importFiles)) {
      Path files = folder.newFolder("files", "old").toPath();
      Files.writeString(files.resolve("lab.ipynb"), AskedChangesIT.jupyter("second"));
      Files.writeString(files.resolve("export.json"), AskedChangesIT.exported("second"));
      Files.writeString(files.resolve("job.ipynb"), AskedChangesIT.jupyter("draft"));
      Map<String, String> access =
          Printed.access(folder.getRoot().toPath(), cluster.url(1), "ann:spring");

      String out =
          new Printed(System.getProperty("cluster.jar"), access, "import", files.getParent())
              .exits(1)
              .out;

      assertTrue(out, out.contains("old/job.ipynb is not imported") && out.contains("2 updated"));
      assertTrue(shown("/old/lab").contains("second"));
      assertTrue(shown("/old/job").contains("first") && shown("/old/job").contains(CRON));
      send("/old/job", AskedChangesIT.note("second"));
      assertFalse(shown("/old/job").contains(CRON));
    }
  }

  private void importFiles() throws Exception {
    send("/old/lab", AskedChangesIT.jupyter("first"));
    send("/old/export", AskedChangesIT.exported("first"));
    send("/old/job", AskedChangesIT.scheduled("first", CRON, "ann"));
    for (String path : List.of("/old/lab", "/old/export", "/old/job")) {
      team.expect(id(path), path);
    }
  }

  private void send(String path, String text) throws Exception {
    team.ann().post(1, "/cluster/import", Map.of("path", path, "text", text));
  }

  private String id(String path) throws Exception {
    return ZeppelinClient.objects(team.ann().get(1, "/notebook")).stream()
        .filter(note -> note.get("path").getAsString().equals(path))
        .findFirst()
        .orElseThrow()
        .get("id")
        .getAsString();
  }

  private String shown(String path) throws Exception {
    return team.ann().get(1, "/notebook/" + id(path)).toString();
  }

  private void export(String commit, int port) throws Exception {
    Path dir = recorded(commit, false, 1, port, () -> {});
    Path export = ClosedFolder.at(dir.resolve("export"));
    CommandLine.at(dir, 1, 0, "export", dir.resolve("n1/raft").toString(), export.toString());
    team.compareBackup(export);
  }

  /**
   * Returns the folder of the stopped servers.
   *
   * @param port fixed, because the address of a server is part of its data
   * @param more what the users do in addition, for a new recording
   */
  private Path recorded(String commit, boolean shared, int servers, int port, Step more)
      throws Exception {
    Path recording = Released.recording(commit + (shared ? "-shared" : "-own") + ".txt");
    if (Released.isRecordedAgain(commit)) {
      Path old = folder.newFolder("old").toPath();
      List<String> options = options(old);
      // The recording must not name paths and registries of the machine that made it.
      options.addAll(List.of("--set", "zeppelin.interpreter.dep.mvnRepo=http://localhost:1/"));
      options.addAll(List.of("--set", "zeppelin.interpreter.localRepo=/tmp/zeppelin-local-repo"));
      options.addAll(List.of("--env", "JAVA_TOOL_OPTIONS=-Duser.home=/tmp/zeppelin-home"));
      if (shared) {
        options.addAll(List.of("--set", Released.SHARED_STORAGE));
      }
      for (int server = 1; server <= servers; server++) {
        options.addAll(List.of("--module", server + ":" + Released.jar(commit)));
      }
      try (RealCluster cluster =
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
              .at(old, server -> "localhost", port, JVM)
              .launch(servers, options.toArray(new String[0]))) {
        Released.awaitReady(cluster, commit, servers, !shared);
        team.logIn(cluster, servers);
        team.fill();
        more.run();
        for (int server = 1; server <= servers; server++) {
          cluster.script("stop", String.valueOf(server));
        }
      }
      Files.writeString(old.resolve(BELONGINGS), new Gson().toJson(team));
      pack(old, recording);
    }
    Path dir = folder.newFolder("cluster").toPath();
    unpack(recording, dir);
    team = new Gson().fromJson(Files.readString(dir.resolve(BELONGINGS)), Belongings.class);
    return dir;
  }

  /** Returns the upgraded servers, on which everything is there and can be changed. */
  private RealCluster open(String commit, boolean shared, int servers, int port, Step more)
      throws Exception {
    Path dir = recorded(commit, shared, servers, port, more);
    List<String> options = options(dir);
    if (shared) {
      options.addAll(List.of("--set", Released.OWN_STORAGE));
    }
    RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .at(dir, server -> "localhost", port, JVM)
            .up(servers, options.toArray(new String[0]));
    try {
      team.logIn(cluster, servers);
      team.rename(servers, id("/nightly"), "/after/nightly");
      team.run(servers, team.note(1, "bob", "/after/new", false), "new");
      team.compare(servers);
      cluster.await(
          "a copy only in a shared directory",
          () -> Files.exists(dir.resolve("files/after")),
          copied -> copied == shared);
      JsonObject status = team.ann().get(1, "/cluster/status").getAsJsonObject();
      String health = status.get("health").toString();
      assertFalse(health, health.contains("did not take over") || health.contains("locked"));
      return cluster;
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  private List<String> options(Path dir) throws IOException {
    Path shiro = dir.resolve("shiro.ini");
    Logins.writeWithStore(shiro);
    return new ArrayList<>(
        List.of(
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.notebook.cron.enable=true",
            "--set",
            "zeppelin.cluster.notes.storage=auto",
            "--set",
            "1:zeppelin.notebook.dir=" + dir.resolve("files")));
  }

  private static void pack(Path dir, Path recording) throws IOException {
    try (Stream<Path> all = Files.walk(dir);
        OutputStream text = Files.newOutputStream(recording);
        ZipOutputStream zip =
            new ZipOutputStream(Base64.getMimeEncoder(100, new byte[] {'\n'}).wrap(text))) {
      for (Path file : all.sorted().collect(Collectors.toList())) {
        String name = dir.relativize(file).toString();
        if (name.matches(RECORDED)) {
          zip.putNextEntry(new ZipEntry(Files.isDirectory(file) ? name + "/" : name));
          if (!Files.isDirectory(file)) {
            Files.copy(file, zip);
          }
        }
      }
    }
  }

  private static void unpack(Path recording, Path dir) throws IOException {
    try (InputStream text = Files.newInputStream(recording);
        ZipInputStream zip = new ZipInputStream(Base64.getMimeDecoder().wrap(text))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = dir.resolve(entry.getName());
        Files.createDirectories(entry.isDirectory() ? file : file.getParent());
        if (!entry.isDirectory()) {
          Files.copy(zip, file);
        }
      }
    }
  }
}
