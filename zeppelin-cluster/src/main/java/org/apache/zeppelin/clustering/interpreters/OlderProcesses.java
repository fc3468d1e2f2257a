// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.servers.Peers;

/** Stops the processes that were started before a change of their setting. Thread-safe. */
public final class OlderProcesses {

  private static final long RECHECK_MILLIS = 200;

  private final Metadata metadata;
  private final Peers peers;
  private final Supervisor supervisor;
  private final KeyChanges changes;
  private final long waitMillis;
  private final LongSupplier nanoTicker;

  OlderProcesses(
      Metadata metadata,
      Peers peers,
      Supervisor supervisor,
      KeyChanges changes,
      long waitMillis,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.peers = peers;
    this.supervisor = supervisor;
    this.changes = changes;
    this.waitMillis = waitMillis;
    this.nanoTicker = nanoTicker;
  }

  /**
   * Stops the processes that this server manages and that are older than the given version of the
   * setting. Does not wait.
   */
  public void stopOwn(String settingId, long version) {
    supervisor.stopOlder(settingId, version);
  }

  /**
   * Waits until the managers have stopped all processes that are older than the given version of
   * the setting. Does not wait for processes without a manager, which are retired at their next
   * use.
   *
   * @throws IOException when a process does not stop in time
   */
  public void awaitEnd(String settingId, long version) throws IOException {
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    // After this, the local map contains all processes that were started before the change.
    ProcessFinder.await(metadata.applied(version).thenAccept(view -> {}), waitMillis);
    Optional<Row<ProcessEntry>> older = olderThan(settingId, version);
    while (older.isPresent()) {
      if (end - nanoTicker.getAsLong() <= 0) {
        throw new IOException(
            RunningProcess.of(older.get())
                + " did not stop within "
                + waitMillis
                + " ms; restart the interpreter");
      }
      String group = older.get().id();
      CompletableFuture<Void> change = changes.next(group);
      if (metadata.local().row(Schema.PROCESSES, group).equals(older)) {
        ProcessFinder.await(change, RECHECK_MILLIS);
      }
      older = olderThan(settingId, version);
    }
  }

  private Optional<Row<ProcessEntry>> olderThan(String settingId, long version) {
    return metadata.local().rows(Schema.PROCESSES).stream()
        .filter(entry -> entry.epoch() < version)
        .filter(entry -> entry.value().isSetHost())
        .filter(entry -> entry.value().getSettingId().equals(settingId))
        .filter(entry -> peers.sessionOpen(entry.value().getManagerSession()))
        .findFirst();
  }
}
