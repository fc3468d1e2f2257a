// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.junit.Test;

/** Which results say that a process has ended. */
public class ProcessEndsTest {

  private static final String GROUP = "python-shared_process";
  private static final String PYTHON = "org.apache.zeppelin.python.PythonInterpreter";
  private static final String SHELL = "org.apache.zeppelin.shell.ShellInterpreter";
  private static final Instant TIME = Instant.parse("2026-03-01T02:03:04Z");

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final ProcessEnds ends = new ProcessEnds(metadata);

  private static ProcessEntry process(String group, String... classes) {
    return new ProcessEntry(group, "python", "python", "ann", "A", ProcessState.STOPPING, "a", "s")
        .setHost("host")
        .setSessions(Map.of("session", Set.of(classes)));
  }

  private static Row<ProcessEntry> entry(ProcessEntry process, long epoch) {
    return SampleRows.process(process, epoch);
  }

  private static ProcessUsage usage(String... notes) {
    return new ProcessUsage(false, Set.of(notes), Set.of());
  }

  private void end(long epoch, String reason, String... notes) {
    metadata.apply(
        ends.record(entry(process(GROUP, PYTHON), epoch), reason, TIME.toEpochMilli(), usage(notes))
            .toArray(new Command[0]));
  }

  private boolean isRecorded(ProcessEntry process) {
    List<Command> commands = ends.record(entry(process, 1), "it crashed", 0, usage());
    metadata.apply(commands.toArray(new Command[0]));
    return !commands.isEmpty();
  }

  private boolean isSessionRecorded(String group, String className) {
    ProcessEntry process =
        process(group, className)
            .setState(ProcessState.RUNNING)
            .setPort(1)
            .setManager(InMemoryMetadata.SERVER)
            .setManagerSession(InMemoryMetadata.SESSION);
    metadata.apply(Commands.cas(Keys.process(group), 0, EntryValue.process(process)));
    long epoch = metadata.local().row(Schema.PROCESSES, group).orElseThrow().epoch();
    ends.sessionEnds(new ProcessRef(group, epoch), "session");
    return ends.endOfPart(ProcessEnds.part(group, "session", ""), 0).isPresent();
  }

  @Test
  public void sessionsOfScheduledRunsAndOfShellsLeaveNoRecord() {
    assertTrue(isSessionRecorded(GROUP, PYTHON));
    assertFalse(isSessionRecorded("python-isolated-A-night", PYTHON));
    assertFalse(isSessionRecorded("sh-shared_process", SHELL));
  }

  private String told(long epoch, String note) {
    return ends.takeReason(new ProcessRef(GROUP, epoch), note)
        .map(text -> text.split(": ", 2)[1])
        .orElse("");
  }

  @Test
  public void theTextHasTimeZoneAndReason() {
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    try {
      end(1, "it was\nrestarted");
    } finally {
      TimeZone.setDefault(before);
    }
    assertEquals(
        Optional.of(
            "Interpreter python has started afresh, without its earlier variables. Its process"
                + " ended at 2026-03-01 03:03:04 CET: it was restarted."),
        ends.takeReason(new ProcessRef(GROUP, 2), "A"));
  }

  @Test
  public void eachNoteIsToldOnceAlsoIfOnlyAFormerManagerHasSeenIt() {
    ends.rememberUsers(entry(process(GROUP, PYTHON), 1), usage("B"));
    ends.rememberUsers(entry(process(GROUP, PYTHON), 1), usage("C"));
    end(1, "it crashed", "D");
    assertEquals("a late result of the ended process", "", told(1, "A"));
    for (String note : List.of("A", "B", "C", "D")) {
      assertEquals("it crashed.", told(2, note));
      assertEquals("", told(2, note));
    }
    ends.forgetUsersOfEnded();
    assertEquals(List.of(), metadata.local().list(""));
  }

  @Test
  public void anotherNoteIsToldIfItIsFirstAndAFormerNoteExists() {
    end(1, "it crashed");
    assertEquals("", told(2, "X"));
    metadata.setOwners("A");
    assertEquals("it crashed.", told(2, "X"));
    assertEquals("", told(2, "Y"));
    assertEquals("it crashed.", told(2, "A"));
  }

  @Test
  public void aNoteThatHasMissedAProcessGetsTheFirstReasonOfTheLastEnd() {
    end(1, "it crashed", "B");
    end(2, "it was restarted");
    end(2, "its server was lost");
    assertEquals("it was restarted.", told(3, "A"));
    assertEquals("it was restarted.", told(3, "B"));
  }

  @Test
  public void ofTwoResultsAtOnceOneHasTheReason() {
    end(1, "it crashed", "B");
    metadata.beforeNextCommit(any -> assertEquals("it crashed.", told(2, "A")));
    assertEquals("", told(2, "A"));
    metadata.loseNextAnswer();
    assertEquals("it crashed.", told(2, "B"));
  }

  @Test
  public void nothingIsRecordedIfNobodyMissesVariables() {
    assertFalse(isRecorded(process(GROUP, SHELL, "org.apache.zeppelin.markdown.Markdown")));
    assertFalse(isRecorded(process(GROUP).setSessions(null)));
    assertFalse(isRecorded(process(GROUP, PYTHON).setExisting(true)));
    assertFalse(isRecorded(process("python-isolated-A-2026-03-01_02-00-00", PYTHON)));
    assertFalse(isRecorded(process("python_1772330584000", PYTHON)));
    assertFalse(isRecorded(process("python_1772330584000_09afc3e1", PYTHON)));
    assertFalse("the note was removed", isRecorded(process("python-ann-A", PYTHON)));
    metadata.setOwners("A");
    assertTrue(isRecorded(process("python-ann-A", PYTHON)));
    assertTrue(isRecorded(process(GROUP, SHELL, PYTHON)));
  }

  @Test
  public void recordsAreBoundedInSizeAndNumber() {
    assertFalse(
        isRecorded(
            process("g".repeat(Table.MAX_KEY_BYTES - Keys.PROCESS_PREFIX.length()), PYTHON)));
    end(
        1,
        "x".repeat(100_000),
        IntStream.range(0, 10_000).mapToObj(i -> "2NOTE" + i).toArray(String[]::new));
    assertTrue(Codec.encode(metadata.local().list("").get(0)).length < 10_000);
    for (int i = 0; i < ProcessEnds.MOST_ENDS; i++) {
      assertTrue(isRecorded(process("python-user" + i, PYTHON)));
    }
    assertEquals(ProcessEnds.MOST_ENDS, metadata.local().list("").size());
    assertEquals("", told(2, "A"));
  }
}
