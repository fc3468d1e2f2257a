// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The released commits, their jars, and what was recorded from them. */
final class Released {

  /** The oldest first. */
  static final List<String> COMMITS =
      List.of(
          "6b85c655",
          "59e6c84c",
          "c87ebdd7",
          "c40c2a2e",
          "69ab17c2",
          "a36a02f4",
          "c1dc1a7f",
          "06525fef",
          "978d03066");

  /** The only one whose servers work together with those of this build. */
  static final String LAST = COMMITS.get(COMMITS.size() - 1);

  /** Servers of the commits up to {@link #LAST_SHARED} then share the directory of notes. */
  static final String SHARED_STORAGE = "zeppelin.cluster.notes.storage=shared";

  private static final String LAST_SHARED = "06525fef";

  /** Changes such a cluster at its first start with this build. */
  static final String OWN_STORAGE = "zeppelin.cluster.notes.storage=own";

  static final Path ROOT = Path.of(System.getProperty("cluster.script")).getParent().getParent();

  private Released() {}

  /** True if {@code -Dcluster.record} is {@code all}, or names the commit. */
  static boolean isRecordedAgain(String commit) {
    String wanted = System.getProperty("cluster.record", "");
    return wanted.equals("all") || wanted.contains(commit);
  }

  static Path recording(String name) {
    return ROOT.resolve("system-tests/released").resolve(name);
  }

  /** The first call for a commit builds it. */
  static String jar(String commit) throws IOException, InterruptedException {
    return build("released-jar.sh", commit);
  }

  /** The options of {@code cluster.sh up} that give the servers the jar of {@link #LAST}. */
  static List<String> lastOn(int servers) throws IOException, InterruptedException {
    return on(servers, jar(LAST));
  }

  /** The options that give the servers a shared storage, and the last jar that supports it. */
  static List<String> sharingOn(int servers) throws IOException, InterruptedException {
    List<String> options = on(servers, jar(LAST_SHARED));
    options.addAll(List.of("--set", SHARED_STORAGE));
    return options;
  }

  private static List<String> on(int servers, String jar) {
    List<String> options = new ArrayList<>();
    for (int server = 1; server <= servers; server++) {
      options.addAll(List.of("--module", server + ":" + jar));
    }
    return options;
  }

  /** Runs a script in dev, and returns the path that it prints. */
  static String build(String script, String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(ROOT.resolve("dev").resolve(script).toString());
    builder.command().addAll(List.of(arguments));
    Process build = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    build.getOutputStream().close();
    String path = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals("exit status of " + script, 0, build.waitFor());
    return path.trim();
  }

  /** Waits for servers of a released commit, which have a login for ann. */
  static void awaitReady(RealCluster cluster, String commit, int servers, boolean ownStorage)
      throws IOException, InterruptedException {
    if (commit.equals(COMMITS.get(0))) {
      // It has no readiness check.
      cluster.awaitText("a session", () -> cluster.as(1, "ann", "spring").servers(1), "ONLINE");
      return;
    }
    cluster.awaitOnline(servers);
    if (ownStorage) {
      awaitImport(cluster.as(1, "ann", "spring"));
    }
  }

  /** Releases up to 0.2.0 say that they are ready before a note can be removed. */
  static void awaitImport(RealCluster administrator) throws IOException, InterruptedException {
    administrator.await(
        "the end of the import",
        () -> administrator.servers(1),
        all -> all.stream().allMatch(NoteBackups::isImported));
  }
}
