// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.apache.zeppelin.clustering.metadata.Commands.cas;
import static org.apache.zeppelin.clustering.metadata.Commands.casDelete;
import static org.apache.zeppelin.clustering.metadata.Commands.delete;
import static org.apache.zeppelin.clustering.metadata.Commands.expire;
import static org.apache.zeppelin.clustering.metadata.Commands.note;
import static org.apache.zeppelin.clustering.metadata.Commands.open;
import static org.apache.zeppelin.clustering.metadata.Commands.publish;
import static org.apache.zeppelin.clustering.metadata.Commands.put;
import static org.apache.zeppelin.clustering.metadata.Commands.raise;
import static org.apache.zeppelin.clustering.metadata.Commands.require;
import static org.apache.zeppelin.clustering.metadata.Commands.requireEntry;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.RecordingListener;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.junit.Test;

public class MetadataStateTest {

  private final RecordingListener heard = new RecordingListener();

  private final Log log = new Log();

  private Entry entry(String key) {
    return log.state.get(key).orElseThrow();
  }

  private void assertCode(ResultCode expected, Result result) {
    assertEquals(result.toString(), expected, result.getCode());
    assertEquals(log.index(), result.getIndex());
  }

  @Test
  public void aFailedCompareAndSetReturnsTheCurrentEntry() {
    assertCode(ResultCode.OK, log.commit(cas("note/a", 0, "one")));
    Result lost = log.commit(cas("note/a", 0, "two"));
    assertCode(ResultCode.CONFLICT, lost);
    assertEquals("one", lost.getCurrent().getValue().getNote().getOwner());
    assertEquals(0, lost.getFailedCommand());
    assertCode(ResultCode.OK, log.commit(cas("note/a", 1, "three")));
    assertCode(ResultCode.CONFLICT, log.commit(casDelete("note/a", 1)));
    assertCode(ResultCode.OK, log.commit(casDelete("note/a", 3)));
    Result absent = log.commit(cas("note/a", 3, "four"));
    assertCode(ResultCode.CONFLICT, absent);
    assertFalse(absent.isSetCurrent());
  }

  @Test
  public void aRequiredEntryIsNotChangedAndFailsTheBatchIfItHasAnotherVersion() {
    log.commit(put("note/a", "one"));
    assertCode(
        ResultCode.OK,
        log.commit(
            List.of(requireEntry("note/a", 1), requireEntry("note/b", 0), put("note/c", "x")),
            change -> change.tell(heard)));
    assertEquals(List.of("note/c - -> x"), heard.heard());
    assertEquals(1, entry("note/a").getVersion());
    log.commit(put("note/a", "two"));
    Result lost = log.commit(put("note/c", "y"), requireEntry("note/a", 1));
    assertCode(ResultCode.CONFLICT, lost);
    assertEquals(1, lost.getFailedCommand());
    assertEquals(entry("note/a"), lost.getCurrent());
    Result absent = log.commit(put("note/c", "y"), requireEntry("note/b", 1));
    assertCode(ResultCode.CONFLICT, absent);
    assertFalse(absent.isSetCurrent());
    assertEquals("x", entry("note/c").getValue().getNote().getOwner());
  }

  @Test
  public void aBatchAppliesAsAWholeOrNotAtAll() {
    Result failed = log.commit(put("note/a", "x"), publish("t", "p"), cas("note/a", 7, "y"));
    assertCode(ResultCode.CONFLICT, failed);
    assertEquals(2, failed.getFailedCommand());
    assertFalse("the batch had no effect, so there is no current entry", failed.isSetCurrent());
    assertTrue(log.state.list("").isEmpty());
    assertCode(
        ResultCode.OK,
        log.commit(put("note/a", "x"), casDelete("note/a", 2), cas("note/a", 0, "z")));
    assertEquals("z", entry("note/a").getValue().getNote().getOwner());
  }

  @Test
  public void versionsAreThoseOfTheEntriesWithThePrefix() {
    log.commit(put("note/a", "x"), put("note/b/1", "x"), put("note/c", "x"));
    long first = log.index();
    log.commit(put("note/b/2", "x"));
    assertEquals(Map.of("1", first, "2", log.index()), log.state.versions("note/b/"));
  }

  @Test
  public void theEndOfASessionDeletesItsEntries() {
    assertCode(ResultCode.NO_SESSION, log.commit(put("note/a", "x", "s1")));
    log.commit(open("s1", "server1"), open("s2", "server2"));
    log.commit(put("note/a", "x", "s1"), put("note/b", "x", "s1"), put("note/c", "x", "s2"));
    log.commit(put("note/b", "standing by itself"));
    log.commit(List.of(expire("s1")), change -> change.tell(heard));
    assertEquals(List.of("note/a x -> -", "expired s1"), heard.heard());
    assertEquals(2, log.state.list("note/").size());
    assertFalse(log.state.session("s1").isPresent());
    assertCode(ResultCode.NO_SESSION, log.commit(expire("s1")));
    assertCode(ResultCode.NO_SESSION, log.commit(require("s1"), put("note/z", "x")));
    assertCode(ResultCode.OK, log.commit(require("s2"), put("note/z", "x")));
  }

  @Test
  public void aNewSessionEndsTheFormerOneOfTheServer() {
    log.commit(open("s1", "server1"), open("other", "server2"));
    log.commit(put("note/a", "x", "s1"));
    log.commit(List.of(open("s2", "server1")), change -> change.tell(heard));
    assertEquals(List.of("note/a x -> -", "expired s1", "opened s2"), heard.heard());
    assertEquals(2, log.state.sessions().size());
    assertCode(ResultCode.REFUSED, log.commit(open("s2", "server1")));
  }

  @Test
  public void theEndOfASessionIsRefusedIfItIsFromAnEarlierTerm() {
    log.commit(open("s1", "server1"));
    Command stale = expire("s1", Log.TERM - 1);
    assertCode(ResultCode.REFUSED, log.commit(put("note/a", "x"), stale));
    assertTrue(log.state.list("").isEmpty());
    assertTrue(log.state.session("s1").isPresent());
    assertCode(ResultCode.OK, log.commit(expire("s1", Log.TERM)));
  }

  @Test
  public void aRepeatedRequestIsAnsweredAndNotApplied() {
    LogRecord first = Log.record("c", 1, 1, List.of(cas("note/a", 0, "one")));
    Result result = log.apply(first);
    assertCode(ResultCode.OK, result);
    log.commit(put("note/b", "meanwhile"));
    assertEquals(result, log.apply(first, change -> change.tell(heard)));
    assertTrue(heard.heard().isEmpty());
    assertEquals(1, entry("note/a").getVersion());
  }

  @Test
  public void eachRequestOfALogEntryAppliesOrFailsIndependently() {
    log.commit(open("s1", "server1"));
    log.commit(put("note/b", "theirs"));
    LogRecord together =
        Log.together(
            Log.record("c", 1, 1, List.of(put("note/a", "x", "s1"), cas("note/c", 0, "x"))),
            Log.record("c", 2, 1, List.of(cas("note/b", 1, "y"))),
            Log.record("c", 3, 1, List.of(require("s2"), put("note/d", "x"))),
            Log.record("c", 4, 1, List.of(require("s1"), cas("note/e", 0, "x"))));
    List<Result> results = log.applyAll(together);
    assertEquals(
        List.of(ResultCode.OK, ResultCode.CONFLICT, ResultCode.NO_SESSION, ResultCode.OK),
        results.stream().map(Result::getCode).collect(Collectors.toList()));
    assertEquals("theirs", results.get(1).getCurrent().getValue().getNote().getOwner());
    assertEquals(4, log.state.list("").size());
    for (String key : List.of("note/a", "note/c", "note/e")) {
      assertEquals(log.index(), entry(key).getVersion());
    }
    long index = log.index();
    assertEquals("a repeated entry returns its results again", results, log.applyAll(together));
    assertEquals(index, entry("note/a").getVersion());
    // Each request is also recognized if it is repeated alone.
    assertEquals(results.get(3), log.apply(Log.record("c", 4, 1, List.of(put("note/z", "x")))));
  }

  @Test
  public void requestsThatMayTouchTheSameKeyCannotShareALogEntry() {
    log.commit(open("s1", "server1"));
    LogRecord one = Log.record("c", 1, 1, List.of(put("note/a", "x")));
    List<LogRecord> others =
        List.of(
            Log.record("c", 2, 1, List.of(put("note/b", "x"), delete("note/a"))),
            Log.record("c", 2, 1, List.of(expire("s1"))),
            Log.record("c", 2, 1, List.of(open("s2", "server1"))),
            Log.record("c", 2, 1, List.of(publish("t", "p"))),
            Log.record("c", 2, 1, List.of()),
            Log.record("d", 2, 1, List.of(put("note/b", "x"))));
    for (LogRecord other : others) {
      assertMalformed(Log.together(one, other));
    }
    assertCode(ResultCode.OK, log.apply(one));
  }

  @Test
  public void requestsOfALogEntryMayRequireTheSameKey() {
    log.commit(put("note/a", "x"), put("note/b", "x"));
    LogRecord together =
        Log.together(
            Log.record("c", 1, 1, List.of(put("note/c", "x"), requireEntry("note/a", 1))),
            Log.record("c", 2, 1, List.of(delete("note/a"), requireEntry("note/b", 1))),
            Log.record("c", 3, 1, List.of(put("note/d", "x"), requireEntry("note/a", 1))));
    assertEquals(
        List.of(ResultCode.OK, ResultCode.OK, ResultCode.CONFLICT),
        log.applyAll(together).stream().map(Result::getCode).collect(Collectors.toList()));
  }

  @Test
  public void theNumberOfRememberedClientsIsLimitedAndTheLeastRecentIsForgotten() {
    LogRecord first = Log.record("c0", 1, 1, List.of(put("note/a", "x")));
    LogRecord second = Log.record("c1", 1, 1, List.of(put("note/b", "x")));
    log.apply(first);
    log.apply(second);
    log.apply(Log.record("c0", 2, 1, List.of(put("note/a", "y"))));
    for (int i = 2; i <= RememberedResults.MAX_CLIENTS; i++) {
      log.apply(Log.record("c" + i, 1, 1, List.of(put("note/" + i, "x"))));
    }
    assertEquals(RememberedResults.MAX_CLIENTS, log.state.clients().size());
    log.apply(first);
    assertEquals("the recent client is remembered", 3, entry("note/a").getVersion());
    log.apply(second);
    assertEquals("the other client is forgotten", log.index(), entry("note/b").getVersion());
  }

  @Test
  public void theNumberOfRememberedResultsOfAClientIsLimited() {
    for (int i = 1; i <= RememberedResults.MAX_RESULTS_PER_CLIENT + 10; i++) {
      log.apply(Log.record("c", i, 1, List.of(put("note/a", "x"))));
    }
    assertEquals(
        RememberedResults.MAX_RESULTS_PER_CLIENT, log.state.clients().get(0).getResults().size());
    assertCode(
        ResultCode.REFUSED, log.apply(Log.record("c", 3, 1, List.of(put("note/a", "again")))));
  }

  @Test
  public void malformedRecordsAreRefusedAndChangeNothing() {
    log.commit(put("note/a", "x"));
    List<Command> malformed =
        List.of(
            new Command(),
            put("nonsense", "x"),
            put("note/", "x"),
            put("note/" + "x".repeat(Table.MAX_KEY_BYTES), "x"),
            put("process/p", "a note under a process's key"),
            Commands.put("note/b", new EntryValue()),
            Command.put(new PutCommand("note/b", note("x")).setSession("")),
            cas("note/a", -1, "x"),
            requireEntry("note/a", -1),
            requireEntry("nonsense", 1),
            Command.compareAndSet(new CompareAndSetCommand("note/a", 1).setSession("s")),
            open("", "owner"),
            expire("x".repeat(CommandCheck.MAX_NAME_CHARS + 1)),
            publish("", "p"));
    for (Command command : malformed) {
      String fault = assertMalformed(Log.record("c", 1, 1, List.of(put("note/c", "x"), command)));
      assertTrue(fault, fault.startsWith("command 1: "));
    }
    assertMalformed(new LogRecord());
    assertMalformed(new LogRecord(new Request(), 0));
    assertMalformed(Log.record("", 1, 1, List.of()));
    assertMalformed(Log.record("c", 1, 2, List.of()));
    assertEquals(1, log.state.list("").size());
  }

  /**
   * Checks that the record is rejected with an exception. Other releases may support it, and a
   * replica that skipped it would differ from theirs permanently.
   */
  private String assertMalformed(LogRecord record) {
    MetadataState before = log.state;
    String fault =
        assertThrows(IllegalArgumentException.class, () -> log.apply(record)).getMessage();
    assertSame(before, log.state);
    return fault;
  }

  @Test
  public void aFormatIsRaisedAndNeverLowered() {
    assertEquals(1, log.state.format().number());
    assertCode(ResultCode.OK, log.commit(raise(3, "0.3.0"), put("note/a", "x")));
    assertCode(ResultCode.OK, log.commit(raise(2, "0.2.0")));
    assertEquals(3, log.state.format().number());
    assertEquals("0.3.0", log.state.format().release());
    assertCode(ResultCode.CONFLICT, log.commit(raise(4, "0.4.0"), cas("note/a", 7, "y")));
    assertEquals("the failed batch had no effect", 3, log.state.format().number());
  }

  @Test
  public void aRequestWithoutCommandsOnlyHasALogIndex() {
    assertCode(ResultCode.OK, log.commit());
    assertTrue(log.state.clients().isEmpty());
  }

  @Test
  public void aWriterCannotChangeTheStateAfterItsCommit() {
    Command command = put("note/a", "x");
    log.commit(command);
    command.getPut().getValue().getNote().setOwner("changed by the writer");
    assertEquals("x", entry("note/a").getValue().getNote().getOwner());
  }

  @Test
  public void listReturnsTheEntriesWithThePrefixInKeyOrder() {
    log.commit(put("note/b", "x"), put("note/a", "x"), put("note/ab", "x"), put("note/c", "x"));
    assertEquals(2, log.state.list("note/a").size());
    assertEquals("note/a", log.state.list("note/").get(0).getKey());
    assertTrue(log.state.list("process/").isEmpty());
  }

  @Test
  public void aDiffContainsAllChangesBetweenTwoStates() {
    log.commit(open("s1", "server1"), put("note/gone", "x"), put("note/same", "x"));
    log.commit(put("note/changed", "x"), put("note/again", "x", "s1"));
    MetadataState before = log.state;
    log.commit(delete("note/gone"), delete("note/again"), put("note/again", "y"));
    log.commit(put("note/changed", "y"), put("note/new", "y"), open("s2", "server1"));
    StateDiff.between(before, log.state).forEach(change -> change.tell(heard));
    assertEquals(
        List.of(
            "note/again x -> -",
            "note/gone x -> -",
            "expired s1",
            "opened s2",
            "note/again - -> y",
            "note/changed x -> y",
            "note/new - -> y",
            "skipped"),
        heard.heard());
  }

  /** Saves a note at these times of the leader, and returns the times of its pointer. */
  private static List<Long> timesOfSaves(int format, long... leaderMillis) {
    ContentEntry pointer = new ContentEntry(new SegmentPointer(1, 1, 1, ByteBuffer.allocate(32)));
    Command save = Commands.put("content/n", EntryValue.content(pointer));
    Log raised = new Log();
    raised.commit(Commands.raise(format, "test"));
    MetadataState state = raised.state;
    List<Long> times = new ArrayList<>();
    for (long millis : leaderMillis) {
      state = Commands.append(state, List.of(save), millis).state();
      times.add(state.get("content/n").orElseThrow().getModifiedMillis());
    }
    return times;
  }

  @Test
  public void savesWithinOneMillisecondGetDifferentTimes() {
    assertEquals(List.of(5L, 6L, 7L, 9_000L, 20L), timesOfSaves(7, 5, 5, 5, 9_000, 20));
    assertEquals("as in earlier releases", List.of(5L, 5L), timesOfSaves(5, 5, 5));
  }
}
