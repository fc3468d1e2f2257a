// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.OnYarn.SAMPLE;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Starts a copy of a server's disk on another machine, with the same name and the same YARN. {@code
 * -Dcluster.clone.module=JAR} tries another build of the module.
 */
public class HadoopCloneIT {

  private static final int ORIGINAL = 1;
  private static final int CLONE = 2;
  private static final String KILL = "yarn application -kill ";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path dir;
  private RealCluster cluster;
  private Hadoop hadoop;

  @Test
  public void aCloneTouchesOnlyWhatItHasLaunched() throws Exception {
    HadoopServers.assumePossible();
    dir = folder.getRoot().toPath().resolve("cluster");
    try (RealCluster planned = HadoopServers.LAUNCHER.plan(dir, 2, Map.of())) {
      cluster = planned;
      cluster.up(2, twoClusters());
      hadoop = new Hadoop(cluster, dir);
      for (String setting : List.of("running", "earlier", "later")) {
        cluster.post(ORIGINAL, "/interpreter/setting", SAMPLE.setting(cluster, setting, Map.of()));
      }
      start(ORIGINAL, "running", SAMPLE.set).awaitEnd("FINISHED");
      String running = hadoop.launched().get(0).id;
      String filler = hadoop.fillQueue();
      String earlier = submit(ORIGINAL, "earlier");
      cluster.script("kill", "2");
      cluster.script("pause", "1");
      copyTheDisk();
      cluster.script("resume", "1");
      cluster.awaitOnline(1);
      String later = submit(ORIGINAL, "later");

      cluster.script("start", "2");

      assertNamedAndAlive(CLONE, earlier, later, running);
      String own = submit(CLONE, "running");
      cluster.script("stop", "2");
      assertEquals("KILLED", hadoop.application(own).state);
      assertEquals("42", start(ORIGINAL, "running", SAMPLE.get).awaitEnd("FINISHED"));

      cloneWhileTheOriginalIsDown();

      // The original cannot tell its waiting applications from those of a clone either.
      assertNamedAndAlive(ORIGINAL, earlier, later);
      hadoop.kill(filler);
      for (String id : List.of(earlier, later)) {
        cluster.await("the end of " + id, () -> hadoop.application(id), it -> !it.isLive());
      }
    }
  }

  private void cloneWhileTheOriginalIsDown() throws Exception {
    cluster.script("kill", "1");
    copyTheDisk();
    cluster.script("start", "2");
    cluster.awaitText(
        "the refusal", () -> cluster.log(CLONE), "Process not taken over group=running");
    cluster.put(CLONE, "/interpreter/setting/restart/running", null);
    cluster.script("stop", "2");

    cluster.script("start", "1");
    cluster.awaitOnline(1);
    assertEquals("42", start(ORIGINAL, "running", SAMPLE.get).awaitEnd("FINISHED"));
  }

  /** Each machine begins as a cluster of one server. */
  private String[] twoClusters() {
    List<String> options = new ArrayList<>(List.of("--machines", "--hadoop"));
    String module = System.getProperty("cluster.clone.module");
    for (int server : List.of(ORIGINAL, CLONE)) {
      options.addAll(List.of("--set", server + ":zeppelin.cluster.addr=" + id(server)));
      options.addAll(List.of("--set", server + ":zeppelin.cluster.server=" + id(server)));
      if (module != null) {
        options.addAll(List.of("--module", server + ":" + module));
      }
    }
    return options.toArray(new String[0]);
  }

  private String id(int server) {
    return "machine" + server + ":" + cluster.raftPort(server);
  }

  /** Only on the clone's machine, the name of the original then stands for that machine. */
  private void copyTheDisk() throws Exception {
    String copy = dir.resolve("n2/raft").toString();
    Shell.run("rm", "-r", copy);
    Shell.run("cp", "-a", dir.resolve("n1/raft").toString(), copy);
    Path site = dir.resolve("n2/conf/zeppelin-site.xml");
    Files.writeString(site, Files.readString(site).replace(id(CLONE), id(ORIGINAL)));
    Shell.run(
        RealCluster.machineScript(),
        "run-as-root",
        dir.resolve("machines/2").toString(),
        "sed",
        "-i",
        "s/.* machine1$/" + cluster.host(CLONE) + " machine1/",
        "/etc/hosts");
  }

  private StartedParagraph start(int server, String setting, String code) throws Exception {
    return new StartedParagraph(cluster, server, "%" + setting + " " + code);
  }

  /** Returns the id of the application, once it waits in the full queue. */
  private String submit(int server, String setting) throws Exception {
    return cluster
        .awaitText(
            "a waiting application", start(server, setting, "echo started")::read, "waits in queue")
        .replaceFirst("(?s).*?(application_[0-9]+_[0-9]+).*", "$1");
  }

  private void assertNamedAndAlive(int server, String... applications) throws Exception {
    for (String id : applications) {
      cluster.await(
          "a decision about " + id,
          () -> !hadoop.application(id).isLive() || cluster.findings(server).contains(KILL + id),
          decided -> decided);
      Hadoop.Application application = hadoop.application(id);
      assertTrue(application.toString(), application.isLive());
    }
  }
}
