// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.junit.Test;

public class ImportOrderTest {

  private static final long VERSION = 7;

  private static ImportOrder order(EntryValue store) {
    return new ImportOrder(
        Schema.NOTE_STORE.row(new Entry(Keys.NOTE_STORE, store, VERSION, VERSION, VERSION)));
  }

  private static ImportOrder order(Map<String, Integer> toImport) {
    return order(EntryValue.store(new StoreEntry("id", List.of("a")).setToImport(toImport)));
  }

  private static ImportOrder after(List<Command> commands) {
    assertEquals(1, commands.size());
    assertEquals(VERSION, commands.get(0).getCompareAndSet().getExpectedVersion());
    return order(commands.get(0).getCompareAndSet().getValue());
  }

  /** A fourth server has no vote, but it can be the one with the notes. */
  @Test
  public void allMembersOfANewClusterImportTheirNotes() {
    Membership members = Membership.of(List.of("a", "b", "c"), List.of("d"));
    List<Command> created = Replicas.create("id", members);
    assertEquals(
        Set.of("a", "b", "c", "d"), order(created.get(0).getCompareAndSet().getValue()).awaited());
  }

  /** A new server is often ready before the one with thousands of notes. */
  @Test
  public void theServerWithTheMostNotesIsTheFirstWhenAllHaveCounted() {
    ImportOrder order = order(Map.of("a", -1, "b", -1, "c", -1));
    order = after(order.counted("a", 12));
    order = after(order.counted("c", 12));
    assertTrue(order.isCounted("a"));
    assertFalse(order.isCounted("b"));
    assertEquals(Set.of("b"), order.awaited());
    order = after(order.counted("b", 5_000));
    assertEquals(Set.of("b"), order.awaited());
    order = after(order.imported("b"));
    assertEquals(Set.of("a"), order.awaited());
    order = after(order.imported("a"));
    assertFalse(order.isComplete());
    assertTrue(after(order.imported("c")).isComplete());
  }

  @Test
  public void aRemovedServerIsNotAwaited() {
    ImportOrder order = order(Map.of("a", 12, "b", 5_000));
    assertEquals(List.of(), order.retain(List.of("a", "b", "c")));
    assertEquals(Set.of("a"), after(order.retain(List.of("a", "c"))).awaited());
  }

  /** It had its turn, or was removed from the cluster. */
  @Test
  public void aServerThatIsLeftOutDoesNotReturn() {
    ImportOrder order = order(Map.of("a", 12));
    assertFalse(after(order.counted("b", 5_000)).includes("b"));
    assertTrue(after(order.imported("b")).includes("a"));
  }
}
