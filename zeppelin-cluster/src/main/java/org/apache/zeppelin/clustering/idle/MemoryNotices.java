// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.HashSet;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.servers.Servers;

/**
 * Warns the users of a process that it is near its memory limit. The checks of idle processes
 * withdraw the notice when it no longer applies. Thread-safe.
 */
public final class MemoryNotices {

  static final String PREFIX = "memory/";

  private final IdleRecords records;
  private final ProcessEnds ends;
  private final ProcessRuns runs;
  private final Servers servers;

  public MemoryNotices(IdleRecords records, ProcessEnds ends, ProcessRuns runs, Servers servers) {
    this.records = records;
    this.ends = ends;
    this.runs = runs;
    this.servers = servers;
  }

  /** Any server may call. Blocks for a commit. */
  public void warn(Row<ProcessEntry> entry, String text) {
    ProcessEntry process = entry.value();
    String group = process.getInterpreterGroupId();
    ProcessUsage usage =
        new ProcessUsage(true, new HashSet<>(runs.notesOf(group)), runs.usersOf(group));
    usage.addToNoteIds(process.getNoteId());
    usage.addToUserNames(process.getUserName());
    ends.addUsers(RunningProcess.of(entry).ref(), usage);
    // The user of the entry would be advised to choose Keep, which does not help here.
    records.warn(
        PREFIX + group,
        new IdleRecords.Message(entry.epoch(), "", text, usage),
        servers.requireSession());
  }
}
