// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.Test;

/** Tests when unused notes are released. */
public class IdleNotesTest {

  private final IdleNotes idle = new IdleNotes(100, 1_000);

  private List<String> at(long millis, Set<String> owned, Set<String> quiet) {
    return idle.toRelease(owned, quiet::contains, millis);
  }

  @Test
  public void useOfTheNoteRestartsTheIdleTime() {
    Set<String> note = Set.of("n");
    at(0, note, note);
    at(90, note, Set.of());
    assertEquals(List.of(), at(100, note, note));
    assertEquals(List.of(), at(199, note, note));
    assertEquals(List.of("n"), at(200, note, note));
  }

  @Test
  public void theIdleTimeRestartsWhenTheNoteIsClaimedAgain() {
    Set<String> note = Set.of("n");
    at(0, note, note);
    at(50, Set.of(), note);
    assertEquals(List.of(), at(100, note, note));
  }

  @Test
  public void theIdleTimeRestartsAfterAReleaseAndAClaimBetweenTwoChecks() {
    Set<String> note = Set.of("n");
    at(0, note, note);
    assertEquals(List.of("n"), at(100, note, note));
    assertEquals(List.of(), at(110, note, note));
    assertEquals(List.of("n"), at(210, note, note));
  }

  @Test
  public void aRequestBetweenTwoChecksRestartsTheIdleTime() {
    Set<String> note = Set.of("n");
    at(0, note, note);
    idle.unused("n", 1);
    assertEquals(List.of(), at(100, note, note));
    assertEquals(List.of("n"), at(200, note, note));
  }

  @Test
  public void theIdleTimeRestartsAfterAReleaseForLackOfMemory() {
    Set<String> note = Set.of("n");
    idle.unused("n", 1);
    at(0, note, note);
    idle.unused("large", 5_000);
    assertEquals(List.of("n"), idle.takeSurplus());
    assertEquals(List.of(), at(100, note, note));
  }

  @Test
  public void beyondTheLimitTheLeastRecentlyUsedNotesGoButNotTheNewest() {
    idle.unused("a", 400);
    idle.unused("b", 400);
    idle.unused("a", 500);
    idle.measured("b", 450);
    assertEquals(List.of(), idle.takeSurplus());
    idle.unused("c", 100);
    assertEquals(List.of("b"), idle.takeSurplus());
    idle.unused("large", 5_000);
    assertEquals(List.of("a", "c"), idle.takeSurplus());
  }
}
