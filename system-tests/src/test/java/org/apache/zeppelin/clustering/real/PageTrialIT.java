// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeFalse;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Two people and a REST client use the web interfaces of a release, on a cluster and on a plain
 * server. {@code src/test/js/main.mjs} controls the browsers, and describes {@code -Dtrial.pages}.
 *
 * <p>All words of that property play at once. On two cores, add {@code -Dtest.limit.seconds=1800},
 * and set {@code PATIENCE_SECONDS=60} in the environment.
 *
 * <p>The trial avoids these defects of a plain Zeppelin. Two open pages double a text from REST.
 * The classic interface drops some messages of other pages. A rename, or an insertion or removal by
 * REST, clears the undo history. In personalised mode, these also show the shared note, and a title
 * takes back what the other person has typed.
 */
public class PageTrialIT {
  private static final String LANES =
      System.getProperty("trial.pages", "chromium:new:cases,1-4 chromium:classic:cases,5-6");
  private static final Path SCRIPTS = Path.of("src/test/js").toAbsolutePath();
  private static final int SERVERS = 2;

  /** A line in the format of a release, and the first line of its exception. */
  private static final Pattern WARNING =
      Pattern.compile("(?m)^ ?(?:WARN|ERROR) .*?} (\\S+\\[\\S+]):.*(?:\\n[a-z].*)?");

  /** Caused by the faults and cases, which only the cluster gets. */
  private static final Pattern PROVOKED =
      Pattern.compile(
          "Client \\S+ is gone|Closing connection that is absent|Failed to send async message"
              + "|Two people have changed the same lines|Note is now running sequentially"
              + "|Multicasting to user \\S+ that is not in connections map");

  /** Only Ratis measures pauses. One of less than a second is usual on a busy machine. */
  private static final String SHORT_PAUSE = "pause in JVM or host machine approximately 0.";

  /** With Git, a plain server fails one of two renames at the same moment. */
  private static final String WITHOUT_GIT =
      "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.VFSNotebookRepo";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void pagesSaveOnlyWhatPeopleHaveTyped() throws Exception {
    assumeFalse("needs -Dcluster.zeppelin", System.getProperty("cluster.zeppelin", "").isEmpty());
    List<String> lanes = new ArrayList<>();
    for (String lane : LANES.split(" ", -1)) {
      String[] parts = lane.split(":", 2);
      Optional<String> browser = LocalProgram.find(parts[0]);
      assumeTrue("needs " + parts[0], browser.isPresent());
      lanes.add(browser.get() + ":" + parts[1]);
    }
    if (!Files.exists(SCRIPTS.resolve("node_modules"))) {
      run(SCRIPTS, List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"));
    }
    Path dir = folder.getRoot().toPath();
    Path shiro = dir.resolve("shiro.ini");
    Logins.write(shiro);
    try (RealCluster cluster =
            Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
                .up(dir.resolve("cluster"), SERVERS, "--shiro", shiro.toString());
        RealCluster plain =
            Launcher.USUAL.up(
                dir.resolve("plain"),
                1,
                "--plain",
                "--shiro",
                shiro.toString(),
                "--set",
                WITHOUT_GIT)) {
      RealCluster ann = cluster.as(SERVERS, "ann", "spring");
      List<String> command = new ArrayList<>(List.of("node", SCRIPTS + "/main.mjs"));
      command.addAll(List.of(cluster.url(1) + "," + cluster.url(2), plain.url(1)));
      command.addAll(lanes);
      // The faults are between pages and servers, so the cluster must stay green.
      HealthWitness health = new HealthWitness(ann, SERVERS);
      int[] ofStart = {cluster.log(1).length(), cluster.log(2).length()};
      try (health) {
        run(dir, command);
      }
      // Only seeds are played on the plain server too.
      if (LANES.matches(".*[:,]\\d.*")) {
        Map<String, String> more = new TreeMap<>();
        for (int server = 1; server <= SERVERS; server++) {
          more.putAll(warnings(cluster.log(server).substring(ofStart[server - 1])));
        }
        Set<String> usual = warnings(plain.log(1)).keySet();
        assertFalse("no warning of the plain server matches " + WARNING, usual.isEmpty());
        more.keySet().removeAll(usual);
        assertEquals("warnings that only the cluster has logged", Map.of(), more);
      }
    }
  }

  /** One warning or error for each method that has logged some. */
  private static Map<String, String> warnings(String log) {
    return WARNING
        .matcher(log)
        .results()
        .filter(warning -> !PROVOKED.matcher(warning.group()).find())
        .filter(warning -> !warning.group().contains(SHORT_PAUSE))
        .collect(Collectors.toMap(it -> it.group(1), it -> it.group(), (first, later) -> first));
  }

  private static void run(Path dir, List<String> command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true).start();
    try {
      process.getInputStream().transferTo(System.out);
      assertEquals("status of " + command + "; see its output", 0, process.waitFor());
    } finally {
      process.destroy();
    }
  }
}
