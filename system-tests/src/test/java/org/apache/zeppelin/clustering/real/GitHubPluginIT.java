// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.StorageChangeIT.refusal;
import static org.apache.zeppelin.clustering.real.StorageChangeIT.released;
import static org.apache.zeppelin.clustering.real.StorageChangeIT.with;
import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assume.assumeFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Upgrades a cluster whose storage is Zeppelin's plugin for GitHub, with a local remote. */
@SuppressWarnings("try") // The servers start again after close().
public class GitHubPluginIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theMirrorThatTheRefusalNamesKeepsTheRemoteCurrent() throws Exception {
    assumeFalse(
        "needs a release with the plugin", System.getProperty("cluster.zeppelin", "").isEmpty());
    Path dir = folder.newFolder().toPath();
    String remote = folder.newFolder("remote.git").toString();
    // The plugin does not start with a remote that lacks the branch.
    String seed = folder.newFolder().toString();
    Shell.run("git", "init", "-q", "-b", "master", seed);
    Shell.run("git", "-C", seed, "config", "user.name", "test");
    Shell.run("git", "-C", seed, "config", "user.email", "test@localhost");
    Shell.run("git", "-C", seed, "commit", "-q", "--allow-empty", "-m", "start");
    Shell.run("git", "clone", "-q", "--bare", seed, remote);
    List<String> site =
        List.of(
            "--set",
                "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo.GitHubNotebookRepo",
            "--set", "zeppelin.notebook.dir=" + dir.resolve("files"),
            "--set", "zeppelin.notebook.git.remote.url=" + remote);
    try (RealCluster cluster = Launcher.with(Unusual.NO_WARMING).up(dir, 1, released(site))) {
      String note = cluster.note(1, "plan", "%md before");
      try (Browser page = Browser.open(cluster, 1, note)) {
        page.ask(
            "CHECKPOINT_NOTE",
            Map.of("noteId", note, "commitMessage", "first draft"),
            "LIST_REVISION_HISTORY");
      }
      cluster.script("stop", "1");
      cluster.close();
      String mirror = "zeppelin.cluster.mirror.url=" + remote;
      assertHas(refusal(cluster, site, Released.OWN_STORAGE), mirror);

      cluster.up(
          1, with(site, Released.OWN_STORAGE, mirror, "zeppelin.cluster.mirror.interval.ms=200"));
      cluster.paragraph(1, note, "%md after");
      cluster.awaitText(
          "the branch of the mirror",
          () ->
              cluster.execute(List.of("git", "-C", remote, "log", "-p", "zeppelin-cluster", "--")),
          "first draft",
          "%md before",
          "%md after");
    }
  }
}
