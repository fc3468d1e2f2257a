// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.TestNode;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.search.OpenedNotes;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Runs continue after the loss of their note's owner. */
@Category(Slow.class)
public class AbandonedRunsTest extends NoteServers {

  @Test
  public void theNextOwnerContinuesARun() throws Exception {
    openAll();
    running.add(NOTE);
    nodes.get(0).crash();
    await("one server has recovered the note", () -> recovered() == 1);
    assertEquals(Set.of(), running);
  }

  @Test
  public void aNoteWithoutARunIsNotClaimedAfterTheLossOfItsOwner() throws Exception {
    storage.put("other", List.of());
    browsers.get(0).say(NOTE, false, "open");
    browsers.get(0).say("other", false, "open");
    browsers.get(0).leave();
    running.add("other");
    nodes.get(0).crash();
    // The servers check both notes at the same time.
    await("one server has recovered the other note", () -> recovered() == 1);
    assertEquals(Set.of(), running);
    assertEquals(0, owners());
  }

  /** As after a stop of all servers: none has seen the end of the claim. */
  @Test
  public void aNewSessionListsTheNotesThatWereClaimedSinceTheLastListing() throws Exception {
    running.add(NOTE);
    TestNode node = nodes.get(0);
    storage.put(HUGE, List.of());
    node.commit(List.of(OpenedNotes.record(HUGE), OpenedNotes.record(NOTE)));
    node.servers.giveUp(node.servers.requireSession(), "test");

    await("the note is recovered", () -> recovered() == 1);
  }

  @Test
  public void theNoteOfARunGetsAnOwnerAlthoughItHasNoJob() throws Exception {
    EntryValue run = EntryValue.lock(new LockEntry("{}", ""));
    Command start = EntryCommands.set("lock/run/" + NOTE, 0, run);
    nodes.get(0).commit(List.of(start));
    await("an owner", () -> servers.stream().anyMatch(s -> s.notes.owners().owns(NOTE)));
  }

  private int recovered() {
    return servers.stream().mapToInt(s -> s.recovered.size()).sum();
  }

  private int owners() {
    return (int) servers.subList(1, 3).stream().filter(s -> s.notes.owners().owns(NOTE)).count();
  }
}
