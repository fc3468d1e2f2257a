// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.storage.remote.CopyRule.Action;
import org.apache.zeppelin.clustering.storage.remote.CopyRule.File;
import org.apache.zeppelin.clustering.storage.remote.CopyRule.Origin;
import org.apache.zeppelin.clustering.storage.remote.CopyRule.Wanted;
import org.junit.Test;

/** Follows the rule from random states to its end, as {@link NoteSync} does. */
public class CopyRuleTest {

  private static final List<String> PLACES = List.of("/a", "/b", "/c", "/d");
  private static final List<String> TEXTS = List.of("1", "2", "3", "4", "5");
  private static final Set<Origin> FOREIGN = Set.of(Origin.OUTSIDE, Origin.OTHER_LINEAGE);

  private final Set<Action> seen = EnumSet.noneOf(Action.class);

  private static <T> T any(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  @Test
  public void endsWithTheNoteAndLosesNoTextOfAnotherProgram() {
    for (int seed = 0; seed < 50_000; seed++) {
      follow("seed " + seed, new Random(seed));
    }
    assertEquals(EnumSet.allOf(Action.class), seen);
  }

  private void follow(String seed, Random random) {
    Optional<Wanted> note =
        Optional.of(new Wanted(any(random, PLACES), any(random, TEXTS)))
            .filter(any -> random.nextInt(4) > 0);
    Optional<CopyRecord> first =
        Optional.of(new CopyRecord(any(random, PLACES), any(random, TEXTS), any(random, TEXTS), 1))
            .filter(any -> random.nextInt(4) > 0);
    Map<String, File> before = new TreeMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      Origin usual = random.nextBoolean() ? Origin.OURS : Origin.OUTSIDE;
      Origin origin = random.nextInt(10) == 0 ? any(random, List.of(Origin.values())) : usual;
      String place = any(random, PLACES);
      before.put(place, new File(place, any(random, TEXTS), origin));
    }
    Set<String> safe = new HashSet<>();
    note.ifPresent(wanted -> safe.add(wanted.digest));
    first.ifPresent(record -> safe.add(record.file));

    Map<String, File> files = new TreeMap<>(before);
    Optional<CopyRecord> record = first;
    for (int step = 0; step < 12; step++) {
      CopyRule.Move move = CopyRule.next(note, record, List.copyOf(files.values()));
      seen.add(move.action);
      File lost = null;
      if (move.action == Action.WRITE) {
        Wanted wanted = note.orElseThrow();
        lost = files.put(wanted.place, new File(wanted.place, wanted.digest, Origin.OURS));
      } else if (move.action == Action.REMOVE) {
        lost = files.remove(move.file.place);
        assertTrue(seed, note.isEmpty() || files.containsKey(note.get().place));
      } else if (move.action == Action.KEEP || move.action == Action.ACCEPT) {
        if (move.action == Action.KEEP) {
          assertTrue(seed, FOREIGN.contains(move.file.origin));
          safe.add(move.file.digest);
        }
        record =
            Optional.of(new CopyRecord(move.file.place, move.file.digest, CopyRecord.NO_TEXT, 1));
      } else {
        checkEnd(seed, move, note, first, before, files);
        return;
      }
      assertTrue(
          seed, lost == null || !FOREIGN.contains(lost.origin) || safe.contains(lost.digest));
    }
    throw new AssertionError(seed + " does not end");
  }

  private static void checkEnd(
      String seed,
      CopyRule.Move end,
      Optional<Wanted> note,
      Optional<CopyRecord> record,
      Map<String, File> before,
      Map<String, File> files) {
    boolean newer = before.values().stream().anyMatch(file -> file.origin == Origin.NEWER);
    assertEquals(seed, newer, end.action == Action.WAIT);
    if (newer) {
      assertEquals(seed, before, files);
    } else if (end.action == Action.LEAVE) {
      // A reload takes this file, so the cluster must have nothing that the storage lacks.
      assertNotEquals(seed, Origin.OURS, end.file.origin);
      assertEquals(
          seed, note.map(it -> it.place + it.digest), record.map(it -> it.place + it.text));
    } else {
      assertEquals(seed, note.isPresent() ? Action.AGREE : Action.FORGET, end.action);
      files.forEach(
          (place, file) -> {
            if (note.isPresent() && place.equals(note.get().place)) {
              boolean imported =
                  record
                      .filter(
                          it -> it.text.equals(note.get().digest) && it.file.equals(file.digest))
                      .isPresent();
              assertTrue(seed, imported || file.digest.equals(note.get().digest));
            } else {
              assertNotEquals(seed, Origin.OURS, file.origin);
            }
          });
      assertTrue(seed, note.isEmpty() || files.containsKey(note.get().place));
    }
  }

  @Test
  public void leavesACopyThatAnotherProgramHasMade() {
    File copy = new File("/backup/a", "1", Origin.OUTSIDE);
    File own = new File("/a", "2", Origin.OURS);
    Optional<CopyRecord> record = Optional.of(new CopyRecord("/a", "1", "1", 1));
    Optional<Wanted> note = Optional.of(new Wanted("/a", "2"));
    assertEquals(Action.AGREE, CopyRule.next(note, record, List.of(copy, own)).action);
    assertEquals(Action.FORGET, CopyRule.next(Optional.empty(), record, List.of(copy)).action);
  }
}
