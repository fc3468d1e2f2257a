// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.junit.Test;

/** All servers learn at once of each entry that does more than save notes. */
public class SaveEntryTest {

  private final MetadataView state = mock(MetadataView.class);

  private static Entry entry(String key) {
    return new Entry(key, EntryValue.note(new NoteEntry().setOwner("owner")), 1, 1, 0);
  }

  private static StateChange replaced(String key) {
    return StateChange.entry(2, entry(key), entry(key));
  }

  private Optional<Set<String>> owners(StateChange... changes) {
    when(state.value(Schema.NOTE_CLAIMS, "n"))
        .thenReturn(Optional.of(new NoteEntry().setOwner("owner")));
    return SaveEntry.owners(List.of(changes), state);
  }

  @Test
  public void onlyASaveAndThePositionOfItsRunCanWait() {

    StateChange save = replaced(Keys.content("n"));
    String run = Keys.LOCK_PREFIX + "run/n";
    assertEquals(Optional.of(Set.of()), owners(save));
    assertEquals(Optional.of(Set.of("owner")), owners(save, replaced(run)));

    assertEquals(Optional.empty(), owners());
    assertEquals(Optional.empty(), owners(replaced(run)));
    for (StateChange other :
        List.of(
            replaced(Keys.LOCK_PREFIX + "run/another"),
            replaced(Keys.permission("n")),
            StateChange.entry(2, entry(run), null),
            StateChange.entry(2, null, entry(Keys.content("new"))),
            StateChange.published(2, "topic", new byte[0]))) {
      assertEquals(Optional.empty(), owners(save, other));
    }
  }
}
