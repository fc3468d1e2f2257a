// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.apache.zeppelin.clustering.metadata.Commands.note;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.junit.Before;
import org.junit.Test;

/** Each change appends a letter to the owner of a note, so a lost or repeated change is visible. */
public class MetadataUpdateTest {

  private static final String KEY = "note/n";

  private final Metadata metadata = mock(Metadata.class);
  private final AppliedLog log = new AppliedLog();
  private boolean answered = true;

  @Before
  public void connect() {
    when(metadata.update(any(), any())).thenCallRealMethod();
    when(metadata.commit(any())).thenAnswer(call -> answer(log.apply(call.getArgument(0))));
  }

  private CompletableFuture<Result> answer(Result result) {
    return answered
        ? CompletableFuture.completedFuture(result)
        : CompletableFuture.failedFuture(
            new MetadataUnavailableException("no answer in time", List.of(), null));
  }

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
    Optional<Entry> outdated = log.state().get(KEY);
    metadata.update(outdated, present -> append("b", present));
    OptionalLong last = metadata.update(outdated, present -> append("c", present));
    assertEquals("abc", owner(log.state().get(KEY)));
    assertEquals(OptionalLong.of(log.state().get(KEY).get().getVersion()), last);
  }

  @Test
  public void aChangeWithAnUnknownOutcomeIsNotRepeated() {
    answered = false;
    assertThrows(
        MetadataUnavailableException.class,
        () -> metadata.update(Optional.empty(), present -> append("a", present)));
    assertEquals("a", owner(log.state().get(KEY)));
    assertEquals(1, log.state().index());
  }

  @Test
  public void anEntryThatIsLeftAsItIsCausesNoCommit() {
    assertEquals(OptionalLong.empty(), metadata.update(log.state().get(KEY), present -> List.of()));
    assertEquals(0, log.state().index());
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
                      log.apply(List.of(put(KEY, "x")));
                      return append("a", present);
                    }));
    assertTrue(refusal.getMessage(), refusal.getMessage().endsWith("Try again"));
    assertEquals(2 * Metadata.UPDATE_ATTEMPTS, log.state().index());
  }
}
