// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.real.Launcher;
import org.apache.zeppelin.clustering.real.RealCluster;
import org.apache.zeppelin.clustering.real.Unusual;

/** The running servers for a script: one plain Zeppelin, or a cluster. */
final class Stage implements AutoCloseable {

  /** Many steps need the scheduler or the job manager, which are off by default. */
  private static final List<String> SETTINGS =
      List.of("zeppelin.notebook.cron.enable=true", "zeppelin.jobmanager.enable=true");

  /** Browsers of all servers must reach one owner, and a plain Zeppelin shares the machine. */
  private static final Launcher LAUNCHER =
      Launcher.with(Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS);

  private final RealCluster cluster;
  private final int servers;
  private final String dir;
  private int turn;

  private Stage(RealCluster cluster, int servers, Path dir) {
    this.cluster = cluster;
    this.servers = servers;
    this.dir = dir.toString();
  }

  /**
   * Starts one Zeppelin without the module.
   *
   * @param settings further settings as KEY=VALUE
   * @param more further options of dev/cluster.sh
   */
  static Stage plain(Path dir, List<String> settings, String... more)
      throws IOException, InterruptedException {
    List<String> options = options(settings, more);
    options.add("--plain");
    return new Stage(Launcher.USUAL.up(dir, 1, options.toArray(new String[0])), 1, dir);
  }

  /** Starts a cluster, and waits until it is ready. */
  static Stage cluster(Path dir, int servers, List<String> settings, String... more)
      throws IOException, InterruptedException {
    return new Stage(
        LAUNCHER.up(dir, servers, options(settings, more).toArray(new String[0])), servers, dir);
  }

  private static List<String> options(List<String> settings, String... more) {
    List<String> options = new ArrayList<>(List.of(more));
    for (List<String> some : List.of(SETTINGS, settings)) {
      some.forEach(setting -> options.addAll(List.of("--set", setting)));
    }
    return options;
  }

  RealCluster cluster() {
    return cluster;
  }

  int servers() {
    return servers;
  }

  /** The folder with all files of the servers. */
  String dir() {
    return dir;
  }

  /** Returns the number of the next server, from 1, in turn. */
  int next() {
    return 1 + turn++ % servers;
  }

  /** The number of the server for a browser. Browsers are numbered from 0. */
  int serverOf(int browser) {
    return 1 + browser % servers;
  }

  /** Starts again with the first server. So a group uses the same servers alone as after others. */
  void rewind() {
    turn = 0;
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
