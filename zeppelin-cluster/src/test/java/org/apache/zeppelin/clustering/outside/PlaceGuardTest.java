// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.outside.PlaceGuard.Notes;
import org.apache.zeppelin.clustering.storage.transfer.FakeNotes;
import org.junit.Test;

/** Several clusters, each with a clock of its own, at the same places. */
public class PlaceGuardTest {

  private final Map<Place, String> marks = new EnumMap<>(Place.class);
  private long seconds;
  private int clusters;

  private final class Cluster {
    final FakeNotes entries = new FakeNotes();
    final Map<Place, PlaceGuard> guards = new EnumMap<>(Place.class);
    final Notes notes;

    Cluster(Notes notes) {
      this(notes, Format.UNDERSTOOD);
    }

    Cluster(Notes notes, int format) {
      this.notes = notes;
      entries
          .metadata
          .commit(List.of(Commands.raise(format, "test"), Commands.open("a", "a:1")))
          .join();
      newIdentity();
    }

    /** As "recover" does. */
    void newIdentity() {
      entries.put(Keys.IDENTITY, EntryValue.lock(new LockEntry("cluster" + ++clusters, "")));
      restart();
    }

    void restart() {
      long offset = new Random(clusters + seconds).nextInt();
      for (Place place : Place.values()) {
        PlaceGuard.Store store =
            new PlaceGuard.Store() {
              @Override
              public Optional<String> readMark() {
                return Optional.ofNullable(marks.get(place));
              }

              @Override
              public void writeMark(String mark) {
                marks.put(place, mark);
              }

              @Override
              public Notes notes() {
                return notes;
              }
            };
        guards.put(
            place,
            new PlaceGuard(
                entries.metadata,
                () -> Optional.of("a"),
                Config.DEFAULTS,
                place,
                store,
                () -> TimeUnit.SECONDS.toNanos(seconds + offset)));
      }
    }

    /** Each call takes 5 s, so that it reads the mark. */
    boolean writes(Place place) throws IOException {
      seconds += 5;
      return guards.get(place).mayWrite();
    }

    boolean takeOver(Place place) {
      return Standings.takeOver(entries.metadata, place);
    }

    Optional<Standings.OtherOwner> other(Place place) {
      return Standings.otherOwner(entries.metadata.local(), place);
    }
  }

  private Cluster owner() throws IOException {
    Cluster owner = new Cluster(Notes.OURS);
    assertTrue(owner.writes(Place.COPY) && owner.writes(Place.MIRROR));
    return owner;
  }

  private void assertKeptOutForDays(Cluster cluster) throws IOException {
    Map<Place, String> before = Map.copyOf(marks);
    for (int day = 0; day < 3; day++) {
      seconds += TimeUnit.DAYS.toSeconds(1);
      for (Place place : Place.values()) {
        assertFalse(cluster.writes(place));
        assertFalse(cluster.other(place).orElseThrow().isWatched());
      }
    }
    cluster.guards.get(Place.COPY).release();
    assertEquals(before, marks);
  }

  @Test
  public void aRestoredClusterLeavesAnOwnerThatIsSwitchedOffAlone() throws IOException {
    Cluster owner = owner();
    owner.guards.get(Place.COPY).release();
    Cluster restored = new Cluster(Notes.OTHERS);
    assertKeptOutForDays(restored);
    assertTrue(restored.other(Place.COPY).orElseThrow().name().endsWith(" on a:1"));
    assertTrue(owner.writes(Place.COPY) && owner.writes(Place.MIRROR));
  }

  @Test
  public void aRecoveredClusterIsAnotherOne() throws IOException {
    Cluster survivor = owner();
    survivor.guards.get(Place.COPY).release();
    survivor.newIdentity();
    assertKeptOutForDays(survivor);
    assertTrue(survivor.takeOver(Place.COPY) && survivor.writes(Place.COPY));
    assertFalse(survivor.writes(Place.MIRROR));
  }

  @Test
  public void aClusterThatStartsOnAReleasedCopyContinuesItAndTheMirror() throws IOException {
    Cluster first = owner();
    Cluster last = first;
    for (int night = 0; night < 3; night++) {
      last.guards.get(Place.COPY).release();
      last = new Cluster(Notes.OURS);
      assertFalse(last.writes(Place.MIRROR));
      assertTrue(last.writes(Place.COPY) && last.writes(Place.MIRROR));
    }
    last.guards.get(Place.COPY).release();
    assertKeptOutForDays(first);
  }

  @Test
  public void afterACrashOfTheOwnerItWaitsForTheLease() throws IOException {
    owner();
    Cluster next = new Cluster(Notes.OURS);
    for (int look = 0; look < 12; look++) {
      assertFalse(next.writes(Place.COPY));
      assertTrue(next.other(Place.COPY).orElseThrow().isWatched());
    }
    assertTrue(next.writes(Place.COPY));
    assertEquals(Optional.empty(), next.other(Place.COPY));
  }

  @Test
  public void aQuestionThatHasRemovedTheMarkIsRepeated() throws IOException {
    Cluster owner = owner();
    Cluster next = new Cluster(Notes.OURS);
    assertFalse(next.writes(Place.COPY));
    String question = marks.remove(Place.COPY);
    assertFalse(next.writes(Place.COPY));
    assertTrue(next.other(Place.COPY).orElseThrow().isWatched());
    assertEquals(question, marks.get(Place.COPY));
    assertTrue(owner.writes(Place.COPY));
  }

  @Test
  public void aClusterThatMayBeACloneLeavesTheMirrorAlone() throws IOException {
    Cluster cluster = owner();
    cluster.entries.startFrom(cluster.entries.metadata.local());
    cluster.entries.metadata.commit(List.of(Commands.open("b", "a:1"))).join();
    cluster.entries.metadata.commit(List.of(Commands.open("a", "a:1"))).join();
    cluster.restart();
    assertFalse(cluster.writes(Place.COPY) || cluster.writes(Place.MIRROR));
    seconds += 60;
    assertTrue(cluster.writes(Place.COPY) && cluster.writes(Place.MIRROR));
  }

  @Test
  public void aClusterThatHasSeenALiveOwnerNeverFollowsIt() throws IOException {
    Cluster owner = owner();
    Cluster second = new Cluster(Notes.OURS);
    for (int look = 0; look < 20; look++) {
      assertFalse(second.writes(Place.COPY));
      assertTrue(owner.writes(Place.COPY));
    }
    owner.guards.get(Place.COPY).release();
    second.restart();
    assertKeptOutForDays(second);
    marks.clear();
    assertKeptOutForDays(second);
  }

  @Test
  public void notesWithoutAReadableMarkBelongToTheirWriter() throws IOException {
    Cluster restored = new Cluster(Notes.OTHERS);
    assertFalse(restored.takeOver(Place.MIRROR));
    assertKeptOutForDays(restored);
    assertEquals(Map.of(), marks);
    for (String damaged : List.of("", "null", "[]", "{\"cluster\":{}}", "<<<<<<< HEAD")) {
      marks.putAll(Map.of(Place.MIRROR, damaged, Place.COPY, damaged));
      assertKeptOutForDays(new Cluster(Notes.OURS));
    }
    assertTrue(restored.takeOver(Place.MIRROR) && restored.writes(Place.MIRROR));
  }

  @Test
  public void aMarkStaysOursWhenTheHistoryHasForgottenItsLife() throws IOException {
    Cluster cluster = owner();
    for (int election = 0; election < 1_010; election++) {
      cluster.entries.startFrom(cluster.entries.metadata.local());
      cluster.entries.metadata.commit(List.of(Commands.open("s" + election, "b:1"))).join();
    }
    assertTrue(cluster.writes(Place.MIRROR) && cluster.writes(Place.COPY));
  }

  @Test
  public void aRehearsalTakesNoFreePlace() throws IOException {
    Cluster cluster = new Cluster(Notes.NONE);
    cluster.entries.metadata.commit(List.of(Schema.REHEARSAL.put(Flag.SET))).join();
    assertFalse(cluster.writes(Place.COPY) || cluster.writes(Place.MIRROR));
    assertEquals(Map.of(), marks);
    assertTrue(Rehearsal.end(cluster.entries.metadata));
    assertFalse(Rehearsal.end(cluster.entries.metadata));
    assertTrue(cluster.writes(Place.COPY) && cluster.writes(Place.MIRROR));
  }

  @Test
  public void onlyTheClusterOfTheLastCommandWrites() throws IOException {
    for (Place place : Place.values()) {
      Random random = new Random(place.ordinal());
      marks.clear();
      Cluster owner = owner();
      List<Cluster> all = new ArrayList<>(List.of(owner));
      all.addAll(List.of(new Cluster(Notes.OTHERS), new Cluster(Notes.OTHERS)));
      for (int step = 0; step < 200; step++) {
        Cluster any = all.get(random.nextInt(all.size()));
        assertEquals("step " + step, any.equals(owner), any.writes(place));
        int action = random.nextInt(8);
        if (action == 0) {
          assertTrue(any.takeOver(place) && any.writes(place));
          owner = any;
        } else if (action == 1) {
          any.guards.get(place).release();
          seconds += random.nextInt(1_000);
          any.restart();
        }
      }
    }
  }
}
