// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.Test;

/** Tests the choice, the comparison and the report of random sequences, without servers. */
public class SequenceTest {

  @Test
  public void theSeedDeterminesTheSteps() {
    assertEquals(Sequence.of(9).toString(), Sequence.of(9).toString());
    assertNotEquals(Sequence.of(9).toString(), Sequence.of(10).toString());
  }

  @Test
  public void theFirstSeedsHaveAllOperations() {
    Set<Operation> missing = EnumSet.allOf(Operation.class);
    for (int seed = 1; seed <= Sequence.THEMES; seed++) {
      Sequence.of(seed).forEach(step -> missing.remove(step.operation));
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  public void onlyARevisionOfThePresentPathIsRestored() {
    for (int seed = 1; seed <= 1_000; seed++) {
      Set<String> committed = new HashSet<>();
      for (Step step : Sequence.of(seed)) {
        if (step.operation == Operation.COMMIT) {
          committed.add(step.note);
        } else if (step.operation == Operation.RENAME) {
          committed.remove(step.note);
        }
        assertTrue(
            seed + ": " + step,
            step.operation != Operation.REVERT || committed.contains(step.note));
      }
    }
  }

  @Test
  public void onlyAnUnintendedDifferenceIsReportedWithItsSeedAndStep() {
    Step step = Sequence.of(9).get(2);
    JsonObject plain = Json.object("user", "bob", "config", Json.object("size", 9));
    JsonObject config = Json.object("size", 9.0, "cronExecutingUser", "bob");
    JsonObject cluster = Json.object("user", "anonymous", "config", config);
    List<Difference> differences =
        Intended.others(step, Json.object("note", plain), Json.object("note", cluster));
    assertEquals(differences.toString(), 1, differences.size());
    String report = Sequences.report(9, differences);
    assertTrue(report, report.contains("--seeds 9\n"));
    assertTrue(report, report.contains(step + "\n  " + step.note + ".note.user"));
  }

  @Test
  public void theDocumentationListsEachIntendedDifference() throws IOException {
    String list = Files.readString(Path.of("../docs/limits.md")).replaceAll("\\s+", " ");
    for (Intended intended : Intended.values()) {
      assertTrue(intended.words, list.contains(intended.words));
    }
  }

  @Test
  public void seedsAreOneNumberOrARange() {
    assertEquals(17, Options.of("--seeds", "17").lastSeed);
    assertEquals(3, Options.of("--seeds", "3-200").firstSeed);
    assertEquals(200, Options.of("--seeds", "3-200").lastSeed);
    for (String wrong : List.of("", "0", "5-4", "1-", "many", "99999999999")) {
      assertThrows(IllegalArgumentException.class, () -> Options.of("--seeds", wrong));
    }
    assertThrows(IllegalArgumentException.class, () -> Options.of("--seeds", "1", "--only", "run"));
  }
}
