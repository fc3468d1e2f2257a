// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Checks that processes and their runs outlive a server with Zeppelin's recovery storage. */
final class LastingProcesses {

  private final Path dir;

  /**
   * @param dir the folder of the plain server
   */
  LastingProcesses(Path dir) {
    this.dir = dir;
  }

  /** The settings of the plain server and of its successor. Both also need {@code %slow}. */
  String[] settings() {
    return new String[] {
      "zeppelin.recovery.storage.class=org.apache.zeppelin.interpreter.recovery.LocalRecoveryStorage",
      "zeppelin.recovery.dir=" + file("recovery"),
      "zeppelin.notebook.dir=" + file("notebook")
    };
  }

  /** One run outlives the installation of the module, and another one a stop. */
  void assertRunsOutlive(RealCluster plain, Callable<RealCluster> withModule) throws Exception {
    String first = begin(plain, "first");
    String pid = Files.readString(file("first.pid"));
    plain.script("stop", "1");

    try (RealCluster cluster = withModule.call()) {
      assertFinishesIn(pid, cluster, first, "first");
      assertEquals(pid, cluster.process(1, "slow").get("pid").getAsString());

      String second = begin(cluster, "second");
      cluster.script("stop", "1");
      cluster.script("start", "1");
      cluster.awaitOnline(1);
      assertFinishesIn(pid, cluster, second, "second");

      cluster.put(1, "/interpreter/setting/restart/slow", null);
      assertTrue("the interpreter is closed", Files.exists(file("second.closed")));
      assertNotEquals(pid, cluster.run(1, "%slow pid " + file("third.pid")).success());
    }
  }

  private Path file(String name) {
    return dir.resolve(name);
  }

  /** Begins a run that lasts until the test ends it, and returns its note. */
  private String begin(RealCluster server, String name) throws Exception {
    String text =
        ("%slow close 0 " + file(name + ".closed"))
            + ("\npid " + file(name + ".pid"))
            + ("\nawait " + file(name + ".end"));
    String note = server.note(1, name);
    server.start(1, note, server.paragraph(1, note, text));
    server.await("the run", () -> Files.readString(file(name + ".pid")), pid -> !pid.isEmpty());
    server.await("its status", () -> run(server, note), run -> status(run).equals("RUNNING"));
    return note;
  }

  private void assertFinishesIn(String pid, RealCluster cluster, String note, String name)
      throws Exception {
    JsonObject continued =
        cluster.await(
            "the run", () -> run(cluster, note), run -> !status(run).matches("READY|PENDING"));
    assertEquals(continued.toString(), "RUNNING", status(continued));
    // The plain server has started the process, which therefore keeps no result of an ended run.
    // The request has the id of the paragraph or of its job.
    Pattern asked = Pattern.compile("Recovering paragraph: .+ of note: " + note);
    cluster.await("the request for the run", this::logOfProcess, asked.asPredicate());
    Files.createFile(file(name + ".end"));
    JsonObject ended =
        cluster.await("its end", () -> run(cluster, note), run -> !status(run).equals("RUNNING"));
    assertEquals(ended.toString(), "FINISHED", status(ended));
    assertTrue(ended.toString(), ended.get("results").toString().contains(pid));
  }

  private String logOfProcess() throws IOException {
    try (DirectoryStream<Path> logs =
        Files.newDirectoryStream(file("n1/logs"), "zeppelin-interpreter-slow-*.log")) {
      return Files.readString(logs.iterator().next());
    }
  }

  private static JsonObject run(RealCluster server, String note)
      throws IOException, InterruptedException {
    List<String> paragraphs = server.paragraphIds(1, note);
    return server.paragraphOf(1, note, paragraphs.get(paragraphs.size() - 1));
  }

  private static String status(JsonObject paragraph) {
    return paragraph.get("status").getAsString();
  }
}
