// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests servers that do not mount the directory in which the cluster keeps its copy. */
@SpoilsServers("server 2 has another directory")
public class UnsharedDirectoryCases {

  @ClassRule public static final StateServers SHARED = StateServers.THREE;

  private final RealCluster cluster = SHARED.cluster();
  private final Path dir = SHARED.dir();
  private final Path notes = SHARED.notes();

  @Test
  public void aServerDoesNotRunOnACopyOfTheDirectory() throws Exception {
    cluster.note(1, "original", "%md text");
    cluster.script("kill", "2");
    assertTrue(cluster.log(2).contains("Session opened"));

    Path copy = notes.resolveSibling("copy");
    // The copy has all hidden files, too.
    cluster.execute(List.of("cp", "-a", notes.toString(), copy.toString()));
    Path site = dir.resolve("n2/conf/zeppelin-site.xml");
    Files.writeString(site, Files.readString(site).replace(notes + "<", copy + "<"));
    int before = cluster.log(2).length();
    try {
      cluster.script("start", "2");
    } catch (IOException e) {
      // The server can end before or after its web port opens.
      assertTrue(e.getMessage(), e.getMessage().contains("ended during its start"));
    }
    cluster.await(
        "the end of server 2, or its session",
        () -> cluster.script("status") + cluster.log(2).substring(before),
        text -> text.contains("  stopped ") || text.contains("Session opened"));
    String log = cluster.log(2).substring(before);
    assertTrue(log, log.contains(copy + ", is not shared"));
    assertFalse(log, log.contains("Session opened"));
  }
}
