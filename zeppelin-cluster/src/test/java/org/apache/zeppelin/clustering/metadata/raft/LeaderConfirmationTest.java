// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Test;

public class LeaderConfirmationTest {

  private final Map<String, CompletableFuture<Long>> asked = new TreeMap<>();
  private final List<Runnable> whenItTakesLong = new ArrayList<>();
  private CompletableFuture<Void> timer;
  private long leadingTerm = 7;
  private long committed = 100;
  private Set<String> voters = Set.of("a", "b", "c");
  private final LeaderConfirmation confirmation =
      new LeaderConfirmation(
          "a",
          () -> leadingTerm,
          () -> committed,
          () -> List.of(voters),
          voter -> asked.computeIfAbsent(voter, v -> new CompletableFuture<>()),
          (task, millis) -> {
            whenItTakesLong.add(task);
            timer = new CompletableFuture<Void>();
            return timer;
          });

  private static void assertFails(CompletableFuture<Long> confirmed) {
    assertTrue(confirmed.isDone());
    ExecutionException e = assertThrows(ExecutionException.class, confirmed::get);
    assertEquals(MetadataException.class, e.getCause().getClass());
  }

  @Test
  public void returnsTheCommitIndexOfTheTimeOfTheCall() throws Exception {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    committed = 200;
    assertFalse(confirmed.isDone());
    asked.get("b").complete(7L);
    assertEquals(100, (long) confirmed.get());
    assertTrue("no other voter will be asked", timer.isCancelled());
    assertEquals(Set.of("b"), asked.keySet());
  }

  @Test
  public void asksTheOtherVotersWhenAnAnswerIsLate() throws Exception {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    assertEquals(Set.of("b"), asked.keySet());
    whenItTakesLong.remove(0).run();
    assertEquals(Set.of("b", "c"), asked.keySet());
    asked.get("c").complete(7L);
    assertEquals(100, (long) confirmed.get());
    asked.remove("b").complete(9L);
    assertEquals("a later answer has no effect", 100, (long) confirmed.get());
    asked.clear();
    confirmation.confirm();
    assertEquals("the late voter is asked last", Set.of("c"), asked.keySet());
  }

  @Test
  public void asksTheOtherVotersAtOnceWhenOneFails() throws Exception {
    voters = Set.of("a", "b", "c", "d", "e");
    CompletableFuture<Long> confirmed = confirmation.confirm();
    assertEquals(Set.of("b", "c"), asked.keySet());
    asked.get("c").completeExceptionally(new IllegalStateException("gone"));
    assertEquals(Set.of("b", "c", "d", "e"), asked.keySet());
    asked.get("b").complete(7L);
    assertFalse(confirmed.isDone());
    asked.get("e").complete(7L);
    assertEquals(100, (long) confirmed.get());
    asked.clear();
    confirmation.confirm();
    assertEquals("the failed voter is asked last", Set.of("b", "d"), asked.keySet());
  }

  @Test
  public void asksAVoterAgainInsteadOfWaitingForASilentOne() {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    for (int failures = 0; failures < 3; failures++) {
      asked.remove("b").completeExceptionally(new IllegalStateException("connection replaced"));
      assertEquals("only after a pause", Set.of("c"), asked.keySet());
      passTime();
      assertEquals(Set.of("b", "c"), asked.keySet());
    }
    asked.get("b").complete(7L);
    assertEquals(100, (long) confirmed.getNow(0L));
  }

  @Test
  public void asksNoVoterAgainAfterTheEndOfTheRound() {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    asked.remove("b").completeExceptionally(new IllegalStateException("gone"));
    asked.remove("c").completeExceptionally(new IllegalStateException("timeout"));
    assertFails(confirmed);
    passTime();
    assertEquals(Set.of(), asked.keySet());
    assertEquals(List.of(), whenItTakesLong);
  }

  private void passTime() {
    List<Runnable> due = List.copyOf(whenItTakesLong);
    whenItTakesLong.clear();
    due.forEach(Runnable::run);
  }

  @Test
  public void failsWhenAVoterHasALaterTerm() {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    asked.get("b").complete(8L);
    assertFails(confirmed);
  }

  @Test
  public void failsWhenTheLeadIsLostBeforeTheAnswers() {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    leadingTerm = LeaderRole.NOT_LEADING;
    asked.get("b").complete(7L);
    assertFails(confirmed);
  }

  @Test
  public void failsWhenNoVoterAnswers() {
    CompletableFuture<Long> confirmed = confirmation.confirm();
    asked.get("b").completeExceptionally(new IllegalStateException("gone"));
    assertFalse(confirmed.isDone());
    asked.get("c").completeExceptionally(new IllegalStateException("gone, too"));
    assertFails(confirmed);
  }

  @Test
  public void asksNoVoterWhenNotLeadingOrAlone() throws Exception {
    voters = Set.of("a");
    assertEquals(100, (long) confirmation.confirm().get());
    leadingTerm = LeaderRole.NOT_LEADING;
    assertFails(confirmation.confirm());
    assertEquals(Set.of(), asked.keySet());
  }

  @Test
  public void theTermInAVotersQueryCanConfirmTheLeader() {
    assertEquals(Optional.of(100L), by("b", 7));
    assertEquals("a voter with an earlier term", Optional.of(100L), by("b", 6));
    assertEquals("a voter with a later term", Optional.empty(), by("b", 8));
    assertEquals("a listener does not count", Optional.empty(), by("listener", 7));
    assertEquals("the leader counts once", Optional.empty(), by("a", 7));
    voters = Set.of("a", "b", "c", "d", "e");
    assertEquals("two of five are no majority", Optional.empty(), by("b", 7));
    leadingTerm = LeaderRole.NOT_LEADING;
    voters = Set.of("a", "b", "c");
    assertEquals(Optional.empty(), by("b", 7));
    assertEquals(Set.of(), asked.keySet());
  }

  private Optional<Long> by(String asker, long term) {
    return confirmation.confirmedBy(asker, term);
  }
}
