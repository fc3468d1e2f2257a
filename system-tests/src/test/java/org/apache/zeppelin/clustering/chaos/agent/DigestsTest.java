// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.agent;

import static org.junit.Assert.assertEquals;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.ChosenServer;
import org.apache.zeppelin.clustering.metadata.wire.ChosenServersEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.junit.Test;

/** The comparison of replicas must find each difference, and no other. */
public class DigestsTest {

  /** A replica decodes the entries of a snapshot, and copies those of the log. */
  @Test
  public void entryOfASnapshotHasTheDigestOfTheSameEntryOfTheLog() {
    Random random = new Random(1);
    for (int size = 0; size < 40; size++) {
      ProcessUsersEntry users = new ProcessUsersEntry(1, new HashSet<>(), new HashSet<>());
      ChosenServersEntry chosen = new ChosenServersEntry(new HashMap<>());
      for (int i = 0; i < size; i++) {
        users.addToNoteIds("note" + random.nextInt());
        chosen.putToByGroup("group" + random.nextInt(), new ChosenServer(i, "server"));
      }
      for (EntryValue value :
          List.of(EntryValue.processUsers(users), EntryValue.chosenServers(chosen))) {
        EntryValue decoded = Codec.decode(Codec.encode(value), new EntryValue());
        assertEquals(value.toString(), Digests.of(value.deepCopy()), Digests.of(decoded));
      }
    }
  }

  @Test
  public void differentStructsHaveDifferentDigests() {
    byte[] payload = new byte[1_000];
    byte[] otherEnd = payload.clone();
    otherEnd[999] = 1;
    List<String> digests =
        List.of(
            Digests.of(new PublishCommand("topic", ByteBuffer.wrap(payload))),
            Digests.of(new PublishCommand("topic", ByteBuffer.wrap(otherEnd))),
            Digests.of(EntryValue.home(new HomeEntry(List.of("a", "b")))),
            Digests.of(EntryValue.home(new HomeEntry(List.of("b", "a")))),
            Digests.of(EntryValue.home(new HomeEntry(List.of("a, b")))),
            Digests.of(new ProcessUsersEntry(1, Set.of("a"), Set.of())),
            Digests.of(new ProcessUsersEntry(1, Set.of(), Set.of("a"))),
            Digests.of(new ChosenServersEntry(Map.of("g", new ChosenServer(1, "a")))),
            Digests.of(new ChosenServersEntry(Map.of("g", new ChosenServer(2, "a")))));
    assertEquals(digests.toString(), digests.size(), Set.copyOf(digests).size());
  }
}
