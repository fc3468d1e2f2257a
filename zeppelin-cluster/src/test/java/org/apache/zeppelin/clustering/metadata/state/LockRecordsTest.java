// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.IdleNoticeEntry;
import org.apache.zeppelin.clustering.metadata.wire.LastUsedEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEndEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmOfferEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmUpEntry;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;
import org.junit.runners.Parameterized.Parameters;

/** Each record as commit c87ebdd7 writes it, beside its type. Never change the former. */
@RunWith(Parameterized.class)
public class LockRecordsTest {

  private static final String SESSION = "s";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Log log = new Log();
  private final String lockKey;
  private final EntryValue lock;
  private final String key;
  private final EntryValue typed;
  private final String tie;

  public LockRecordsTest(
      String lockKey, String text, String session, String key, EntryValue typed) {
    this.lockKey = lockKey;
    this.lock = EntryValue.lock(new LockEntry(text.replace('\'', '"'), session));
    this.key = key;
    this.typed = typed;
    this.tie = session.equals(SESSION) ? SESSION : null;
    log.commit(Commands.raise(5, "test"), Commands.open(SESSION, "a:1"));
  }

  @Parameters(name = "{0}")
  public static Object[][] records() {
    List<UsedInterpreter> used =
        List.of(new UsedInterpreter("md", "M", ""), new UsedInterpreter("py", "P", "N"));
    return new Object[][] {
      {
        "lock/warm/g/h",
        "60000",
        "manager",
        "warm/g/h",
        EntryValue.warm(new WarmEntry(60_000, "manager"))
      },
      {"lock/warming/host", "g", SESSION, "warm-up/host", EntryValue.warmUp(new WarmUpEntry("g"))},
      {"lock/warms/a:1", "", SESSION, "warm-offer/a:1", EntryValue.warmOffer(new WarmOfferEntry())},
      {
        "lock/used/ann",
        "md\tM\t\npy\tP\tN",
        "",
        "last-used/ann",
        EntryValue.lastUsed(new LastUsedEntry(used))
      },
      {
        "lock/idle-notice/g",
        "{'epoch':7,'text':'Soon.','firstUser':'ann','noteIds':['N'],'users':['bob'],'told':false}",
        SESSION,
        "idle-notice/g",
        EntryValue.idleNotice(new IdleNoticeEntry(7, "Soon.", "ann", Set.of("N"), Set.of("bob")))
      },
      {
        "lock/idle-stop/g",
        "{'epoch':7,'text':'Gone.','firstUser':'','noteIds':['M','N'],'users':[],'told':true}",
        "",
        "process-end/g",
        EntryValue.processEnd(new ProcessEndEntry(7, "Gone.", Set.of("N", "M"), true))
      },
      {
        "lock/idle-users/g",
        "{'epoch':7,'text':'','firstUser':'','noteIds':['N'],'users':['bob'],'told':false}",
        "",
        "process-users/g",
        EntryValue.processUsers(new ProcessUsersEntry(7, Set.of("N"), Set.of("bob")))
      }
    };
  }

  private List<Command> commands(String name, EntryValue value) {
    return List.of(
        Command.put(new PutCommand(name, value).setSession(tie)),
        EntryCommands.set(name, 3, value, tie),
        EntryCommands.remove(name, 3),
        EntryCommands.remove(name),
        EntryCommands.requireVersion(name, 3));
  }

  private long writeAsLock() {
    return log.commit(EntryCommands.set(lockKey, 0, lock, tie)).getIndex();
  }

  private void raise() {
    log.commit(Commands.raise(Format.UNDERSTOOD, "test"));
  }

  @Test
  public void commandsAreTranslatedInBothDirections() {
    List<Command> locks = commands(lockKey, lock);
    List<Command> types = commands(key, typed);
    for (int i = 0; i < locks.size(); i++) {
      assertEquals(locks.get(i), LockRecords.TO_LOCK.command(types.get(i)));
      assertEquals(types.get(i), LockRecords.TO_TYPED.command(locks.get(i)));
      assertEquals(Format.RECORDS, CommandCheck.format(types.get(i)));
    }
  }

  @Test
  public void aRaiseKeepsValueVersionEpochAndSession() {
    long index = writeAsLock();
    raise();
    assertEquals(Map.of(key, index), log.state.versions(""));
    assertEquals(
        new Entry(key, typed, index, index, 0).setSession(tie),
        log.state.get(key).orElseThrow().setModifiedMillis(0));
  }

  /** As the first use and the end of a warm process, of which one was sent before the raise. */
  @Test
  public void ofTwoDeletionsInDifferentFormsOnlyOneSucceeds() {
    raise();
    for (List<String> keys : List.of(List.of(lockKey, key), List.of(key, lockKey))) {
      long version = writeAsLock();
      assertEquals(ResultCode.OK, log.commit(EntryCommands.remove(keys.get(0), version)).getCode());
      assertEquals(
          ResultCode.CONFLICT, log.commit(EntryCommands.remove(keys.get(1), version)).getCode());
    }
  }

  @Test
  public void bothFormsCannotShareALogEntry() {
    LogRecord both =
        Log.together(
            Log.record("c", 1, 0, List.of(EntryCommands.remove(lockKey))),
            Log.record("c", 2, 0, List.of(EntryCommands.remove(key))));
    assertThrows(IllegalArgumentException.class, () -> log.apply(both));
  }

  @Test
  public void aConflictHasTheFormOfItsCommand() {
    writeAsLock();
    Result conflict = log.commit(EntryCommands.requireAbsent(lockKey));
    assertEquals(lockKey, conflict.getCurrent().getKey());
    assertEquals(lock, conflict.getCurrent().getValue());
    raise();
    assertEquals(typed, log.commit(EntryCommands.requireAbsent(key)).getCurrent().getValue());
  }

  @Test
  public void aSnapshotHasTheLockUntilTheFormatIsRaised() throws IOException {
    writeAsLock();
    Entry entry = log.state.get(key).orElseThrow();
    assertTrue(snapshot().contains(text(Codec.encode(entry.setKey(lockKey).setValue(lock)))));
    raise();
    assertFalse(snapshot().contains(Keys.LOCK_PREFIX));
  }

  @Test
  public void damagedTextStopsNoReplica() throws IOException {
    for (String text : List.of("", "{", "[1]", "{epoch:x}", "{text:null,noteIds:[null]}")) {
      log.commit(Command.put(new PutCommand(lockKey, EntryValue.lock(new LockEntry(text, "")))));
      assertTrue(snapshot().contains(lockKey));
    }
  }

  /** Also checks that the snapshot restores the entries. */
  private String snapshot() throws IOException {
    Path file = folder.newFile().toPath();
    SnapshotFile.write(log.state, Log.TERM, file);
    assertEquals(
        log.state.list(""),
        SnapshotFile.read(file, Log.TERM, log.index(), Format.UNDERSTOOD).list(""));
    return text(Files.readAllBytes(file));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
