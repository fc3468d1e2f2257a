// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.junit.Test;

public class ReplicasTest {

  private static final long VERSION = 7;
  private static final List<String> THREE = List.of("a", "b", "c");
  private static final List<String> OTHERS = List.of("a", "d", "e");

  private static Replicas replicas(StoreEntry store) {
    return new Replicas(
        Schema.NOTE_STORE.row(
            new Entry(Keys.NOTE_STORE, EntryValue.store(store), VERSION, VERSION, VERSION)));
  }

  private static StoreEntry store(List<String> replicas) {
    return new StoreEntry("id", replicas).setToImport(Map.of("a", 5));
  }

  private static StoreEntry changed(List<Command> commands) {
    assertEquals(1, commands.size());
    assertEquals(VERSION, commands.get(0).getCompareAndSet().getExpectedVersion());
    return commands.get(0).getCompareAndSet().getValue().getStore();
  }

  @Test
  public void aSurvivorIsTheOnlyReplicaAndContinuesItsOwnImport() {
    Replicas changing = replicas(store(THREE).setNextReplicas(OTHERS));
    StoreEntry alone = new StoreEntry("id", List.of("x"));
    assertEquals(alone.setToImport(Map.of("x", 5)), changed(changing.alone("x", Optional.of("a"))));
    assertEquals(alone.setToImport(Map.of()), changed(changing.alone("x", Optional.of("b"))));
  }

  @Test
  public void aMajorityOfTheReplicasSuffices() {
    Replicas three = replicas(store(THREE));
    assertTrue(three.suffice(Set.of("a", "c")));
    assertFalse(three.suffice(Set.of("a", "d", "e")));
    assertFalse(replicas(store(List.of("a", "b"))).suffice(Set.of("a")));
    assertFalse(replicas(store(List.of("a", "b", "c", "d"))).suffice(Set.of("a", "b")));
  }

  @Test
  public void aSegmentIsLostOnlyIfNoReplicaCanHaveIt() {
    assertTrue(replicas(store(THREE)).isLost(Set.of("a", "b", "c", "d")));
    assertFalse("c is offline", replicas(store(THREE)).isLost(Set.of("a", "b", "d")));
    Replicas changing = replicas(store(THREE).setNextReplicas(OTHERS));
    assertFalse(changing.isLost(Set.of("a", "b", "c", "d")));
  }

  @Test
  public void untilTheReplicasAreReplacedAMajorityOfBothIsNeeded() {
    Replicas changing = replicas(store(THREE).setNextReplicas(OTHERS));
    assertEquals(Set.of("a", "b", "c", "d", "e"), changing.servers());
    assertFalse(changing.suffice(Set.of("a", "b", "c")));
    assertFalse(changing.suffice(Set.of("a", "d", "e")));
    assertTrue(changing.suffice(Set.of("a", "b", "d")));
  }

  @Test
  public void theVotersGetEverySaveBeforeTheyReplaceTheReplicas() {
    Map<String, Long> complete = Map.of("a", VERSION, "d", VERSION + 1, "e", VERSION - 1);
    StoreEntry announced = changed(replicas(store(THREE)).follow(OTHERS, complete::get));
    assertEquals(store(THREE).setNextReplicas(OTHERS), announced);
    assertEquals(store(OTHERS), changed(replicas(announced).follow(OTHERS, complete::get)));
    assertEquals(List.of(), replicas(store(OTHERS)).follow(OTHERS, complete::get));
  }

  @Test
  public void theReplicasStayWhileTooFewVotersHaveAllNotes() {
    Map<String, Long> complete = Map.of("a", VERSION, "d", VERSION - 1, "e", 0L);
    assertEquals(List.of(), replicas(store(THREE)).follow(OTHERS, complete::get));
    StoreEntry announced = store(THREE).setNextReplicas(OTHERS);
    assertEquals(List.of(), replicas(announced).follow(OTHERS, complete::get));
  }

  @Test
  public void aReplacementEndsIfTheVotersAreTheReplicasAgain() {
    StoreEntry announced = store(THREE).setNextReplicas(OTHERS);
    assertEquals(store(THREE), changed(replicas(announced).follow(THREE, server -> 0)));
  }

  /** One server A: B is added, and A is removed while B still copies the notes. */
  @Test
  public void theOnlyReplicaCannotBeSparedUntilAnotherOneHasAllNotes() {
    StoreEntry one = store(List.of("a"));
    assertFalse(replicas(one).canSpare("a", List.of("b"), server -> 0));
    assertFalse(replicas(one).canSpare("a", List.of("b"), server -> VERSION));
    StoreEntry two = store(List.of("a", "b"));
    assertTrue(replicas(two).canSpare("a", List.of("b"), server -> VERSION));
    assertFalse(replicas(two.setNextReplicas(THREE)).canSpare("a", List.of("b"), s -> VERSION));
  }

  @Test
  public void aReplicaCannotBeSparedWhileTheOthersRefillTheirDisks() {
    Map<String, Long> complete = Map.of("b", VERSION, "c", VERSION - 1);
    assertFalse(replicas(store(THREE)).canSpare("a", List.of("b", "c"), complete::get));
    assertTrue(replicas(store(THREE)).canSpare("d", THREE, server -> 0));
  }

  @Test
  public void aRenewalChangesOnlyTheVersion() {
    assertEquals(store(THREE), changed(replicas(store(THREE)).renew()));
  }
}
