// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import org.apache.zeppelin.clustering.interpreters.NodesOfCase.OnRaft;
import org.junit.Test;

/** The former owner of a note still runs after the other servers have ended its session. */
public class TwoOwnersTest extends NoteServers {

  @OnRaft
  @Test
  public void theFormerOwnerDoesNotOverwriteTheEditsOfTheNewOne() throws Exception {
    FakeZeppelin.Browser former = servers.get(0).browser();
    former.say(NOTE, false, "open");
    former.say(NOTE, true, "a");
    nodes.get(0).isolate();
    FakeZeppelin.Browser next = servers.get(1).browser();
    await(
        "another server owns the note",
        () -> {
          next.say(NOTE, false, "open");
          return servers.get(1).notes.owners().owns(NOTE);
        });
    next.say(NOTE, true, "b");
    assertEquals(List.of("a", "b"), storage.get(NOTE));
    former.say(NOTE, true, "c");
    assertEquals(List.of("a", "b"), storage.get(NOTE));
    assertEquals(List.of("a"), former.edits());
    assertTrue(former.heard.toString(), former.heard.get(2).startsWith("error "));
  }
}
