// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.apache.zeppelin.clustering.metadata.Commands.note;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.junit.Test;

/** Each change appends a letter to the owner of a note, so a lost or repeated change is visible. */
public class MetadataUpdateTest {

  private static final String KEY = "note/n";

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final long start = metadata.local().index();

  private static String owner(Optional<Entry> entry) {
    return entry.map(e -> e.getValue().getNote().getOwner()).orElse("");
  }

  private static List<Command> append(String letter, Optional<Entry> present) {
    return List.of(
        EntryCommands.set(KEY, EntryCommands.version(present), note(owner(present) + letter)));
  }

  @Test
  public void aChangeIsComputedAgainIfAnotherOneIsCommittedFirst() {
    metadata.update(Optional.empty(), present -> append("a", present));
    Optional<Entry> outdated = metadata.local().get(KEY);
    metadata.update(outdated, present -> append("b", present));
    OptionalLong last = metadata.update(outdated, present -> append("c", present));
    assertEquals("abc", owner(metadata.local().get(KEY)));
    assertEquals(OptionalLong.of(metadata.local().get(KEY).get().getVersion()), last);
  }

  @Test
  public void aChangeWithAnUnknownOutcomeIsNotRepeated() {
    metadata.loseNextAnswer();
    assertThrows(
        MetadataUnavailableException.class,
        () -> metadata.update(Optional.empty(), present -> append("a", present)));
    assertEquals("a", owner(metadata.local().get(KEY)));
    assertEquals(start + 1, metadata.local().index());
  }

  @Test
  public void anEntryThatIsLeftAsItIsCausesNoCommit() {
    assertEquals(
        OptionalLong.empty(), metadata.update(metadata.local().get(KEY), present -> List.of()));
    assertEquals(start, metadata.local().index());
  }

  @Test
  public void aRefusedChangeFailsWithTheReason() {
    Command fence = EntryCommands.requireSession("s");
    MetadataException refusal =
        assertThrows(
            MetadataException.class,
            () -> metadata.update(Optional.empty(), present -> List.of(fence)));
    assertEquals("session s is not open", refusal.getMessage());
  }

  @Test
  public void aChangeThatAlwaysComesTooLateFailsAtLast() {
    MetadataException refusal =
        assertThrows(
            MetadataException.class,
            () ->
                metadata.update(
                    Optional.empty(),
                    present -> {
                      metadata.apply(put(KEY, "x"));
                      return append("a", present);
                    }));
    assertTrue(refusal.getMessage(), refusal.getMessage().endsWith("Try again"));
    assertEquals(start + 2 * Metadata.UPDATE_ATTEMPTS, metadata.local().index());
  }
}
