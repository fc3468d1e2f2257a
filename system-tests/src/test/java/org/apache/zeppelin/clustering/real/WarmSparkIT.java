// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Compares a warm Spark with one that a paragraph has started. Needs {@code SPARK_HOME} and a
 * release with {@code %spark}. Prints the times that users wait.
 */
public class WarmSparkIT {

  /** Their output would show a variable, an import or a table that the warm-up has left. */
  private static final List<String> PARAGRAPHS =
      List.of(
          "%spark spark.range(1000).count",
          "%spark.sql select id % 2 as odd, sum(id) as total from range(100) group by 1 order by 1",
          "%spark unknown",
          "%spark $intp.definedTerms.map(_.toString).sorted.mkString(\" \")",
          "%spark new java.io.File(new java.net.URI(spark.conf.get(\"spark.sql.warehouse.dir\"))).exists",
          "%spark spark.sessionState.catalog.getTempViewNames");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster cluster;

  @Test
  public void aWarmSparkGivesTheSameResults() throws Exception {
    LocalProgram.requireSpark();
    Path dir = folder.newFolder().toPath();
    try (RealCluster started =
        Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(dir, 2, RealCluster.USUAL_JVMS)) {
      cluster = started;
      cluster.changeProperty(1, "spark", "spark.sql.warehouse.dir", dir + "/warehouse");
      String text = cluster.note(1, "text", "%md # Title");
      String noteId = cluster.note(1, "spark", PARAGRAPHS.toArray(new String[0]));

      open(text, "Process is warm group=md-");
      assertTrue(run("warm", text).get(0).contains("<h1>Title</h1>"));
      open(noteId, "Process is warm group=spark-");
      assertFalse(Files.exists(dir.resolve("warehouse")));
      List<String> warm = run("warm", noteId);
      assertTrue(warm.get(0), warm.get(0).contains("1000"));

      cluster.put(1, "/interpreter/setting/restart/spark", null);
      assertEquals(runAfterRestart("cold", noteId), warm);

      cluster.put(1, "/interpreter/setting/restart/spark", null);
      try (Browser browser = Browser.open(cluster, 2, noteId)) {
        cluster.await("the second warm-up", this::warmUps, count -> count == 2);
        assertEquals(warm, run("during the warm-up", noteId));
        assertEquals(List.of(), browser.heard("ERROR_INFO"));
      }
      assertTrue(logs().contains("Warm-up stopped group=spark-"));
    }
  }

  private String logs() throws IOException {
    return cluster.log(1) + cluster.log(2);
  }

  /** The warm-up code begins when the last interpreter is open. */
  private long warmUps() throws IOException {
    return logs().lines().filter(line -> line.matches(".*Interpreter opened.*SparkSql.*")).count();
  }

  /** Opens the note and waits for the line in the logs. Prints the memory of the processes. */
  private void open(String noteId, String line) throws Exception {
    long begin = System.nanoTime();
    try (Browser browser = Browser.open(cluster, 2, noteId)) {
      cluster.await(line, () -> logs().contains(line), found -> found);
      assertEquals(List.of(), browser.heard("ERROR_INFO"));
    }
    System.out.println(line + " after " + millisSince(begin) + " ms");
    for (JsonObject process : cluster.processes(1)) {
      Files.readAllLines(Path.of("/proc", process.get("pid").getAsString(), "status")).stream()
          .filter(status -> status.startsWith("VmRSS"))
          .forEach(status -> System.out.println(process.get("setting") + " " + status));
    }
  }

  /** Returns the results without the notice that an error must have if no page is open. */
  private List<String> runAfterRestart(String state, String noteId) throws Exception {
    String notice = "Interpreter spark has started afresh";
    List<String> results = run(state, noteId);
    int error = PARAGRAPHS.indexOf("%spark unknown");
    assertTrue(results.get(error), results.get(error).contains(notice));
    results.set(error, results.get(error).replaceFirst(notice + ".*", ""));
    return results;
  }

  private List<String> run(String state, String noteId) throws Exception {
    List<String> results = new ArrayList<>();
    for (String paragraphId : cluster.paragraphIds(2, noteId)) {
      long begin = System.nanoTime();
      String result = cluster.run(2, noteId, paragraphId).toString();
      System.out.println(state + ", " + millisSince(begin) + " ms: " + result.strip());
      results.add(result);
    }
    return results;
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
