// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.apache.zeppelin.clustering.content.VersionCause.DELETE_PARAGRAPH;
import static org.apache.zeppelin.clustering.content.VersionCause.EDIT;
import static org.apache.zeppelin.clustering.storage.VersionedNote.ID;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.threads.Action;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Random edits, runs, removals, restores, purges, expiries and failovers. Some commits lose their
 * answer, or arrive late. Steps also happen during a purge. The garbage is deleted after each step.
 * {@code -Dseeds=N} runs more seeds.
 */
public class VersionsPropertyTest {
  private static final int STEPS = 150;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private int purgedLines;
  private int restores;
  private int stepsDuringPurges;

  @Test
  public void eachVersionIsAStateThatTheNoteHadAndNoPurgedTextStays() throws IOException {
    for (int seed = 0; seed < Integer.getInteger("seeds", 3); seed++) {
      try (VersionedNote note = new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD)) {
        new Trial(note, new Random(seed)).run();
      } catch (AssertionError | IOException | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertTrue(purgedLines > 0 && restores > 0 && stepsDuringPurges > 0);
  }

  /** A text has lines, each of which begins with a secret of its own. */
  private final class Trial {
    private final VersionedNote note;
    private final Random random;
    private final Set<String> states = new HashSet<>();
    private final Map<String, String> seen = new HashMap<>();
    private final Set<String> named = new HashSet<>();
    private final Set<String> secrets = new HashSet<>();
    private final Set<String> purged = new HashSet<>();
    private final List<List<Command>> late = new ArrayList<>();
    private boolean purging;

    Trial(VersionedNote note, Random random) {
      this.note = note;
      this.random = random;
    }

    void run() throws IOException {
      note.restartWith(
          Config.DEFAULTS
              .with(Settings.HISTORY_CHANGES_MS, Duration.ofDays(2).toMillis())
              .with(Settings.HISTORY_NOTE_MAX_BYTES, 80_000L)
              .with(Settings.RUNS_HISTORY_COUNT, 2));
      note.create("/n", line());
      for (int step = 0; step < STEPS; step++) {
        anyStep();
      }
    }

    private void anyStep() throws IOException {
      check();
      note.pass(Duration.ofSeconds(random.nextInt(random.nextInt(10) == 0 ? 60_000 : 200)));
      if (!late.isEmpty() && random.nextInt(3) == 0) {
        Blocking.await(note.metadata.commit(late.remove(0)));
      } else if (random.nextInt(12) == 0) {
        note.failOver();
      } else if (note.removed().isPresent()) {
        stepWhileRemoved();
      } else {
        step(note.text());
      }
    }

    private String line() {
      String secret = VersionedNote.letters(random, 12);
      secrets.add(secret);
      return secret
          + VersionedNote.letters(random, random.nextInt(random.nextInt(6) == 0 ? 25_000 : 600))
          + "\n";
    }

    private String without(String text) {
      List<String> lines = text.lines().collect(Collectors.toList());
      return text.replace(
          lines.get(random.nextInt(lines.size())) + "\n", lines.size() > 3 ? "" : line());
    }

    private void step(String text) throws IOException {
      List<String> ids = new ArrayList<>(note.history().keySet());
      int choice = random.nextInt(20);
      if (choice < 6) {
        attempt(() -> note.change(EDIT, random.nextBoolean() ? text + line() : line() + text));
      } else if (choice < 11) {
        boolean reverts = choice == 6 && !ids.isEmpty();
        String next =
            reverts ? note.history().get(ids.get(random.nextInt(ids.size()))) : without(text);
        attempt(() -> note.change(reverts ? VersionCause.SET_REVISION : DELETE_PARAGRAPH, next));
        assertTrue(
            "a loss has its version",
            note.text().equals(text) || note.history().containsValue(text));
      } else if (choice < 13) {
        String results = without(text) + line();
        attempt(
            () -> {
              String id =
                  note.run(Run.Trigger.SCHEDULE, Run.Outcome.SUCCEEDED, results).orElseThrow();
              assertEquals(results, note.history().get(id));
            });
      } else if (choice == 19 && !ids.isEmpty() && !purging) {
        purgeDuringSteps(ids.get(random.nextInt(ids.size())));
      } else {
        stepWithSameText(choice, ids);
        assertEquals(text, note.text());
      }
    }

    private void stepWithSameText(int choice, List<String> ids) throws IOException {
      if (choice == 13) {
        attempt(() -> note.name("named").ifPresent(named::add));
      } else if (choice == 14) {
        attempt(() -> note.fold(0));
      } else if (choice == 15) {
        attempt(note::expire);
      } else if (choice == 16) {
        note.remove();
      } else if (choice == 17 && random.nextInt(3) == 0) {
        HistorySpace space = new HistorySpace(note.metadata, note.disk, note.bin);
        space.count();
        space.makeRoom(1);
      } else if (!ids.isEmpty() && !purging) {
        purge(
            ids,
            random.nextInt(8) == 0
                ? Optional.empty()
                : Optional.of(ids.get(random.nextInt(ids.size()))));
      }
    }

    private void purge(List<String> ids, Optional<String> id) throws IOException {
      Set<String> gone = Set.copyOf(id.map(List::of).orElse(ids));
      named.removeAll(gone);
      if (attempt(() -> assertTrue(note.versions.purge(ID, note.claim(), id)))) {
        assertEquals(Sets.difference(Set.copyOf(ids), gone), note.history().keySet());
        requireGone(note.text() + note.history().values());
      }
    }

    private void purgeDuringSteps(String id) throws IOException {
      named.remove(id);
      long claim = note.claim();
      Set<String> staying = new HashSet<>();
      Action<IOException> remember =
          () -> {
            staying.add(note.text());
            staying.addAll(Maps.filterKeys(note.history(), other -> !other.equals(id)).values());
          };
      remember.run();
      AtomicInteger left = new AtomicInteger(8);
      Action<IOException> meanwhile =
          () -> {
            if (random.nextInt(3) == 0 && left.getAndDecrement() > 0) {
              anyStep();
              check();
              remember.run();
              stepsDuringPurges++;
            }
          };
      purging = true;
      try {
        assertTrue(note.purge(Optional.of(id), meanwhile));
        assertFalse(note.history().containsKey(id));
        requireGone(staying.toString());
      } catch (IOException e) {
        if (note.removed().isEmpty() && note.claim() == claim) {
          throw e;
        }
      }
      purging = false;
    }

    private void stepWhileRemoved() throws IOException {
      String text = note.text();
      int choice = random.nextInt(8);
      if (choice == 0 && !purging) {
        assertTrue(note.bin.purge(note.removed().orElseThrow()));
        note.failOver();
        assertEquals(0, note.collect());
        requireGone("");
        named.clear();
        note.create("/n", line());
        return;
      }
      attempt(choice < 4 ? note::expire : note::restore);
      assertEquals(text, note.text());
      if (note.removed().isEmpty()) {
        assertEquals(
            List.of("ann"),
            note.metadata.local().value(Schema.PERMISSIONS, ID).orElseThrow().getOwners());
        assertEquals(Map.of(ID, "/n"), note.metadata.paths());
        restores++;
      }
    }

    private void requireGone(String staying) {
      secrets.stream().filter(secret -> !staying.contains(secret)).forEach(purged::add);
      secrets.removeAll(purged);
      purgedLines += purged.size();
    }

    /** Returns false if a fault has left the outcome open. */
    private boolean attempt(Action<IOException> action) throws IOException {
      AtomicBoolean disturbed = new AtomicBoolean();
      int fault = random.nextInt(12);
      note.metadata.beforeNextCommit(
          commands -> {
            disturbed.set(fault < 2);
            if (fault == 0) {
              late.add(commands);
              throw new MetadataException("no answer");
            } else if (fault == 1) {
              note.metadata.loseNextAnswer();
            } else if (fault == 2) {
              note.metadata.apply(
                  Schema.NOTE_STORE.put(
                      note.metadata.local().value(Schema.NOTE_STORE).orElseThrow()));
            }
          });
      try {
        action.run();
      } catch (IOException | MetadataException e) {
        if (!disturbed.get()) {
          throw e;
        }
      }
      note.metadata.beforeNextCommit(commands -> {});
      return !disturbed.get();
    }

    private void check() throws IOException {
      note.collect();
      states.add(note.text());
      Map<String, String> history = note.history();
      history.forEach(
          (id, text) -> {
            assertTrue("the note had the text of a version", states.contains(text));
            assertEquals(seen.computeIfAbsent(id, any -> text), text);
          });
      assertTrue("named revisions stay", history.keySet().containsAll(named));
      String raw = note.raw();
      purged.forEach(secret -> assertFalse("purged text is stored", raw.contains(secret)));
    }
  }
}
