// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Commands;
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
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmOfferEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmUpEntry;
import org.apache.zeppelin.clustering.migration.LockRecords;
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
        Commands.cas(name, 3, value, tie),
        Commands.casDelete(name, 3),
        Commands.delete(name),
        Commands.requireEntry(name, 3));
  }

  private long writeAsLock() {
    return log.commit(Commands.cas(lockKey, 0, lock, tie)).getIndex();
  }

  private void raise() {
    log.commit(Commands.raise(Format.UNDERSTOOD, "test"));
  }

  @Test
  public void commandsGetTheirTypes() {
    List<Command> locks = commands(lockKey, lock);
    List<Command> types = commands(key, typed);
    for (int i = 0; i < locks.size(); i++) {

      assertEquals(types.get(i), LockRecords.command(locks.get(i)));
    }
  }

  @Test
  public void aRaiseKeepsValueVersionEpochAndSession() {
    long index = writeAsLock();
    raise();
    assertEquals(Map.of(key, index), log.state.versions(""));
    assertEquals(
        new Entry(key, typed, index, index, 0).setSession(tie),
        log.state.get(key).orElseThrow().deepCopy().setModifiedMillis(0));
  }

  /** The file has the entry as the earlier release has written it. */
  @Test
  public void aSnapshotWithTheLockGivesTheType() throws IOException {
    Entry stored = new Entry(lockKey, lock, 1, 1, 0);
    Path file = folder.newFile().toPath();
    SnapshotFile.write(
        MetadataState.of(
            1, log.state.format(), log.state.lineage(), List.of(stored), List.of(), List.of()),
        Log.TERM,
        file);
    assertEquals(
        List.of(new Entry(key, typed, 1, 1, 0)),
        SnapshotFile.read(file, Log.TERM, 1, Format.UNDERSTOOD).list(""));
  }

  @Test
  public void bothFormsCannotShareALogEntry() {
    LogRecord both =
        Log.together(
            Log.record("c", 1, 0, List.of(Commands.delete(lockKey))),
            Log.record("c", 2, 0, List.of(Commands.delete(key))));
    assertThrows(IllegalArgumentException.class, () -> log.apply(both));
  }

  @Test
  public void damagedTextStopsNoReplica() throws IOException {
    for (String text : List.of("", "{", "[1]", "{epoch:x}", "{text:null,noteIds:[null]}")) {
      log.commit(Commands.put(lockKey, EntryValue.lock(new LockEntry(text, ""))));
      Path file = folder.newFile().toPath();
      SnapshotFile.write(log.state, Log.TERM, file);
      assertEquals(
          List.of(log.state.get(key).orElseThrow()),
          SnapshotFile.read(file, Log.TERM, log.index(), Format.UNDERSTOOD).list(""));
    }
  }
}
