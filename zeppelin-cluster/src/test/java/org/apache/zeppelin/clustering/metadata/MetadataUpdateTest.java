// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.junit.Test;

/** Each change appends a letter to a text, so a lost or repeated change is visible. */
public class MetadataUpdateTest {

  private static final Table<String> TABLE = Schema.REVISION_AUTHORS;
  private static final String ID = "n";

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final long start = metadata.local().index();

  private static String text(Optional<Row<String>> entry) {
    return entry.map(Row::value).orElse("");
  }

  private static List<Command> append(String letter, Optional<Row<String>> present) {
    return List.of(TABLE.set(ID, Row.versionOf(present), text(present) + letter));
  }

  @Test
  public void aChangeIsComputedAgainIfAnotherOneIsCommittedFirst() {
    metadata.update(TABLE, Optional.empty(), present -> append("a", present));
    Optional<Row<String>> outdated = metadata.local().row(TABLE, ID);
    metadata.update(TABLE, outdated, present -> append("b", present));
    OptionalLong last = metadata.update(TABLE, outdated, present -> append("c", present));
    assertEquals("abc", text(metadata.local().row(TABLE, ID)));
    assertEquals(OptionalLong.of(metadata.local().row(TABLE, ID).get().version()), last);
  }

  @Test
  public void aChangeWithAnUnknownOutcomeIsNotRepeated() {
    metadata.loseNextAnswer();
    assertThrows(
        MetadataUnavailableException.class,
        () -> metadata.update(TABLE, Optional.empty(), present -> append("a", present)));
    assertEquals("a", text(metadata.local().row(TABLE, ID)));
    assertEquals(start + 1, metadata.local().index());
  }

  @Test
  public void anEntryThatIsLeftAsItIsCausesNoCommit() {
    assertEquals(
        OptionalLong.empty(),
        metadata.update(TABLE, metadata.local().row(TABLE, ID), present -> List.of()));
    assertEquals(start, metadata.local().index());
  }

  @Test
  public void aRefusedChangeFailsWithTheReason() {
    Command fence = EntryCommands.requireSession("s");
    MetadataException refusal =
        assertThrows(
            MetadataException.class,
            () -> metadata.update(TABLE, Optional.empty(), present -> List.of(fence)));
    assertEquals("session s is not open", refusal.getMessage());
  }

  @Test
  public void aChangeThatAlwaysComesTooLateFailsAtLast() {
    MetadataException refusal =
        assertThrows(
            MetadataException.class,
            () ->
                metadata.update(
                    TABLE,
                    Optional.empty(),
                    present -> {
                      metadata.apply(TABLE.put(ID, "x"));
                      return append("a", present);
                    }));
    assertTrue(refusal.getMessage(), refusal.getMessage().endsWith("Try again"));
    assertEquals(start + 2 * Metadata.UPDATE_ATTEMPTS, metadata.local().index());
  }
}
