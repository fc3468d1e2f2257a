// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests what happens to interpreter processes when their setting changes. */
@Category(Slow.class)
public class OlderProcessesTest extends ProcessServers {

  /** Commits a setting and returns its version. */
  private long changeSetting() {
    EntryValue setting = EntryValue.setting(new SettingEntry().setJson("{}"));
    Command put = Commands.put(Keys.setting("sample"), setting);
    return nodes.get(0).metadata.commit(List.of(put)).join().getIndex();
  }

  @Test
  public void processOlderThanItsSettingIsStopped() throws Exception {
    RunningProcess before = find(1);
    long version = changeSetting();
    nodes.forEach(node -> node.cluster.older().stopOwn("sample", version));
    nodes.get(0).cluster.older().awaitEnd("sample", version);
    assertEquals(List.of(), world.alive());
    RunningProcess after = find(2);
    assertTrue(after.epoch() > version && version > before.epoch());
    nodes.forEach(node -> node.cluster.older().stopOwn("sample", version));
    nodes.get(0).cluster.older().awaitEnd("sample", version);
    assertEquals(1, world.alive().size());
  }

  @Test
  public void processIsStoppedIfItsSettingChangesDuringTheStart() throws Exception {
    List<Long> versions = new CopyOnWriteArrayList<>();
    world.beforeStart(() -> versions.add(changeSetting()));
    LaunchException failure = assertThrows(LaunchException.class, () -> find(0));
    assertTrue(failure.getMessage(), failure.getMessage().contains("was changed"));
    assertEquals(1, versions.size());
    assertEquals(List.of(), world.alive());
    world.beforeStart(() -> {});
    assertTrue(find(0).epoch() > versions.get(0));
  }

  @Test
  public void noProcessStartsWithAnOutdatedSetting() throws Exception {
    nodes.get(0).local.settingsChanged = true;
    assertThrows(LaunchException.class, () -> find(0));
    assertEquals(List.of(), world.all());
    nodes.get(0).local.settingsChanged = false;
    find(0);
  }
}
