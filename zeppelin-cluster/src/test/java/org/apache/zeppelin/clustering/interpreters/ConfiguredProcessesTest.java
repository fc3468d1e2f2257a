// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Tests properties that {@code %conf} paragraphs set, and processes that some servers cannot reach.
 */
@Category(Slow.class)
public class ConfiguredProcessesTest extends ProcessServers {

  private static final PropertyDiff FIVE = new PropertyDiff(Map.of("size", "5"), Set.of("old"));

  @Override
  RunningProcess find(int node) throws Exception {
    Map<String, String> ofSetting = Map.of("size", "1", "old", "yes", "kept", "yes");
    GroupRequest request =
        new GroupRequest(GROUP, "sample", "sample", "user", "note", ofSetting, Set.of());
    return nodes.get(node).cluster.find(request, reason -> {});
  }

  private PendingConf conf(int node) {
    return nodes.get(node).cluster.conf();
  }

  @Test
  public void propertiesSetOnOneServerApplyToAStartByAnother() throws Exception {
    assertTrue(conf(0).setForGroup("sample", GROUP, FIVE));
    Map<String, String> started = find(2).properties().getChanged();
    assertEquals(Map.of("size", "5", "kept", "yes"), started);
    assertEquals(started, find(1).properties().getChanged());
    assertFalse("the process has already started", conf(1).setForGroup("sample", GROUP, FIVE));
    nodes.get(1).cluster.use().stop(GROUP);
    assertEquals("the next process", started, find(2).properties().getChanged());
  }

  @Test
  public void propertiesOutliveTheirServer() throws Exception {
    conf(0).setForGroup("sample", GROUP, FIVE);
    conf(0).setForSession("sample", GROUP, "session", FIVE);
    nodes.get(0).servers.close();
    assertEquals(Optional.of(FIVE), conf(1).ofGroup(GROUP));
    assertEquals(Optional.of(FIVE), conf(1).ofSession(GROUP, "session"));
  }

  @Test
  public void propertiesAreDeletedForAGroupOrASetting() throws Exception {
    conf(0).setForGroup("sample", GROUP, FIVE);
    conf(0).setForSession("sample", GROUP, "session", FIVE);
    conf(0).setForGroup("sample", GROUP + "2", FIVE);
    conf(0).drop(GROUP, "another session", true);
    assertTrue(conf(1).ofGroup(GROUP).isPresent());

    conf(0).drop(GROUP, "session", true);

    assertTrue(conf(1).ofGroup(GROUP).isEmpty());
    TestNodes.await(
        "the server has applied the deletion", () -> conf(0).ofSession(GROUP, "session").isEmpty());
    assertTrue(conf(1).ofGroup(GROUP + "2").isPresent());
    conf(0).dropAllOf("sample");
    assertTrue(conf(1).ofGroup(GROUP + "2").isEmpty());
  }

  @Test
  public void propertiesThatNoProcessCanGetAreDeleted() throws Exception {
    conf(0).setForGroup("sample", GROUP, FIVE);
    conf(0).setForSession("sample", GROUP, "ann:NOTE", FIVE);
    for (String group :
        List.of("sample-NOTE", "sample-NOTE2", "sample-isolated-NOTE-1", "sample_1")) {
      conf(0).setForGroup("sample", group, FIVE);
    }
    conf(0).setForGroup("edited", "edited-ann", FIVE);
    for (int node = 0; node < nodes.size(); node++) {
      nodes.get(node).metadata.latest();
      conf(node).changed(SampleRows.change(0, Schema.SETTINGS, "sample", null, new SettingEntry()));
      conf(node)
          .changed(
              SampleRows.change(
                  Long.MAX_VALUE, Schema.PERMISSIONS, "NOTE2", null, new PermissionEntry()));
      conf(node).noteRemoved(Long.MAX_VALUE, "NOTE");
      conf(node)
          .changed(
              SampleRows.change(
                  Long.MAX_VALUE,
                  Schema.CLIENT_SESSIONS,
                  "sample_1",
                  new ClientSessionEntry(),
                  null));
      conf(node)
          .changed(
              SampleRows.change(
                  Long.MAX_VALUE, Schema.SETTINGS, "edited", null, new SettingEntry()));
    }
    TestNodes.await(
        "the deletions",
        () ->
            nodes
                .get(0)
                .metadata
                .local()
                .versions(Schema.CONFS)
                .keySet()
                .equals(Set.of(GROUP, "sample-NOTE2")));
  }

  @Test
  public void serverThatCannotReachTheProcessReportsAnError() throws Exception {
    RunningProcess process = find(0);
    nodes.get(1).local.usable = false;
    IOException failure = assertThrows(IOException.class, () -> find(1));
    assertTrue(failure.getMessage(), failure.getMessage().contains("cannot be reached from"));
    assertEquals(process.toString(), find(2).toString());
  }

  @Test
  public void processThatTheRequestingServerCannotReachIsEnded() throws Exception {
    world.failOn(nodes.get(0).id, "no room");
    nodes.get(0).local.usable = false;
    LaunchException failure = assertThrows(LaunchException.class, () -> find(0));
    assertTrue(failure.getMessage(), failure.getMessage().contains("cannot be reached from"));
    assertEquals(2, world.all().size());
    assertEquals(List.of(), world.alive());
  }
}
