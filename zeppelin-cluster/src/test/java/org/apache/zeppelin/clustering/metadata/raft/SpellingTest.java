// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Host names have no case, and a cluster that release 0.2.0 has formed with capitals keeps them.
 */
@Category(Slow.class)
public class SpellingTest extends RaftServers {

  private volatile boolean upgraded;

  /** Release 0.2.0 used the capitals as they were typed. A later one reads them in lower case. */
  private Config spelled(Config settings) {
    String host = upgraded ? "localhost" : "LOCALHOST";
    List<String> servers = new ArrayList<>(settings.get(Settings.ADDR));
    servers.replaceAll(server -> server.replace("127.0.0.1", host));
    String typed = settings.get(Settings.SERVER).replace("127.0.0.1", host);
    String self = MetadataServer.ownId(settings.with(Settings.SERVER, typed));
    servers.set(servers.indexOf(typed), self);
    return settings.with(Settings.SERVER, self).with(Settings.ADDR, servers);
  }

  @Test
  public void membersKeepTheirIdsAlsoWithANewDisk() throws Exception {
    TestCluster cluster = cluster(3, this::spelled);
    Membership members = cluster.startAll().leader().status().members();
    cluster.stopAll();
    upgraded = true;
    assertEquals(members, cluster.startAll().leader().status().members());
    cluster.all().forEach(server -> assertTrue(members.contains(server.serverId())));

    String emptied = cluster.ids().get(0);
    cluster.stop(emptied);
    Files.move(cluster.home(emptied), folder.getRoot().toPath().resolve("lost"));
    cluster.leader();
    String message =
        assertThrows(MetadataException.class, () -> cluster.start(emptied)).getMessage();
    assertTrue(message, message.contains("start the server again"));
    RaftMetadata returned = cluster.start(emptied);
    assertTrue(members.contains(returned.serverId()));
    Await.until(
        "the log arrives",
        () -> returned.get("note/any").handle((entry, failure) -> failure == null).get());
  }

  @Test
  public void aFirstStartWithCapitalsThatHasFailedLeavesNoTrace() throws Exception {
    Config typed =
        Config.DEFAULTS
            .with(Settings.DIR, folder.getRoot().toPath())
            .with(Settings.SERVER, "host1:6000");
    Files.writeString(
        folder.getRoot().toPath().resolve("member"), "cluster=zeppelin\nserver=HOST1:6000\n");
    assertEquals("host1:6000", MetadataServer.ownId(typed));
    MetadataServer.checkStored(typed);
    assertThrows(
        MetadataException.class,
        () -> MetadataServer.checkStored(typed.with(Settings.SERVER, "host2:6000")));
  }
}
