// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunPlan;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.FiringEntry;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.ParagraphUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/**
 * Tests what the state machine deletes and reports, in the formats of 0.4.0 and in the next ones.
 */
@RunWith(Parameterized.class)
public class NoteRemovalTest {
  private final int format;
  private final Log log = new Log();

  public NoteRemovalTest(int format) {
    this.format = format;
    log.commit(Commands.raise(format, "test"), Commands.open("session", "server"));
  }

  @Parameterized.Parameters(name = "format={0}")
  public static List<Integer> formats() {
    return List.of(10, 11, 12, 13, Format.SAFE_DEFAULTS, Format.UNDERSTOOD);
  }

  private static Command permit(String noteId) {
    return Commands.put("permission/" + noteId, Commands.everybody());
  }

  private static Command remove(String noteId) {
    return Command.tree(new TreeCommand(TreeStep.REMOVE_NOTE, noteId));
  }

  private void addWithRows(String noteId) {
    Run run = Run.builder("r", noteId).build();
    commit(
        permit(noteId),
        EntryCommands.found(noteId, 0, "/" + noteId),
        Schema.NOTE_CLAIMS.put(noteId, new NoteEntry("server", "session"), "session"),
        Schema.FIRINGS.put(noteId, new FiringEntry(0, List.of())),
        Schema.PARAGRAPH_USERS.put(noteId, new ParagraphUsersEntry(List.of("ann"))),
        Schema.OPENED_NOTES.put(noteId, Flag.SET),
        Schema.SCHEDULED_NOTES.put(noteId, 1L),
        Schema.RUNS.put(noteId, new RunState(run)),
        Schema.RUN_PLANS.put(noteId, new RunPlan(List.of(), false, 0, null, "")),
        Schema.ENDED_RUNS.put(noteId + "/r", run));
  }

  /** Returns the notes that are reported as removed. */
  private List<String> commit(Command... commands) {
    List<StateChange> changes = new ArrayList<>();
    log.commit(List.of(commands), changes::add);
    return reported(changes);
  }

  private static List<String> reported(List<StateChange> changes) {
    List<String> noteIds = new ArrayList<>();
    MetadataListener listener =
        new MetadataListener() {
          @Override
          public void noteRemoved(long index, String noteId) {
            noteIds.add(noteId);
          }
        };
    changes.forEach(change -> change.tell(listener));
    return noteIds;
  }

  private Set<String> keys() {
    return log.state.entryTree().values().stream()
        .map(entry -> entry.getKey())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  public void aRemovalDeletesWhatAllReplicasOfTheFormatDelete() {
    addWithRows("n2");
    Set<String> expected = keys();
    addWithRows("n");
    commit(remove("n"));
    if (format < 12) {
      expected.addAll(
          List.of(
              "lock/opened/n",
              "lock/scheduled/n",
              "lock/run/n",
              "lock/run-plan/n",
              "lock/ran/n/r"));
    }
    if (!OldFormats.hasOwnNotes(format)) {
      expected.addAll(List.of("file/n", "note/n", "permission/n"));
    }
    if (format == 12) {
      expected.add("removal/n");
    }
    assertEquals(expected, keys());
  }

  @Test
  public void aNoteThatTheStorageLacksLosesOnlyItsPathUnlessNotesStayWhole() {
    addWithRows("n");
    Set<String> expected = keys();
    if (!log.state.format().keepsNotesWhole()) {
      assertTrue(expected.remove("path/n"));
    }
    assertEquals(List.of(), commit(EntryCommands.found("n", log.index(), null)));
    assertEquals(expected, keys());
  }

  @Test
  public void aRefusedRemovalIsNotReported() {
    addWithRows("n");
    assertEquals(List.of(), commit(remove("n"), Schema.PATHS.require("other", 1)));
    assertTrue(log.state.hasNote("n"));
  }

  @Test
  public void theLogReportsEachRemovalOnceAndASnapshotThoseThatStillHold() {
    Random random = new Random(format);
    Set<String> notes = new TreeSet<>();
    List<MetadataState> states = new ArrayList<>();
    List<Set<String>> models = new ArrayList<>();
    int removals = 0;
    for (int step = 0; step < 2_000; step++) {
      Set<String> before = new TreeSet<>(notes);
      states.add(log.state);
      models.add(before);
      List<String> events = change(random, notes);
      assertEquals("step " + step, without(before, notes), events);
      removals += events.size();
      int from = random.nextInt(states.size());
      assertEquals(
          "step " + step,
          without(models.get(from), notes),
          reported(StateDiff.between(states.get(from), log.state)));
    }
    assertTrue(removals > 20);
  }

  private static List<String> without(Set<String> all, Set<String> staying) {
    return all.stream().filter(id -> !staying.contains(id)).collect(Collectors.toList());
  }

  /** Changes the log and the model of the existing notes. */
  private List<String> change(Random random, Set<String> notes) {
    String id = "n" + random.nextInt(4);
    if (log.state.has(Schema.FILES, id)) {
      return commit(Schema.FILES.remove(id));
    }
    if (log.state.notes().path(id).isPresent()) {
      if (random.nextBoolean()) {
        return commit(EntryCommands.found(id, log.state.version(Schema.PATHS, id), null));
      }
      // Format 10 records the removal only by the later deletion of the permissions.
      if (format != 10) {
        notes.remove(id);
      }
      return commit(
          random.nextBoolean()
              ? remove(id)
              : Command.tree(new TreeCommand(TreeStep.REMOVE_FOLDER, "/" + id)));
    }
    if (random.nextBoolean()) {
      notes.remove(id);
      return commit(Schema.PERMISSIONS.remove(id), Schema.REMOVALS.remove(id));
    }
    notes.add(id);
    String path = "/" + id + "/x";
    return commit(
        permit(id),
        random.nextBoolean() || log.state.format().keepsNotesWhole()
            ? EntryCommands.found(id, 0, path)
            : Command.tree(
                new TreeCommand(TreeStep.DRAFT, id).setPath(path).setSession("session")));
  }
}
