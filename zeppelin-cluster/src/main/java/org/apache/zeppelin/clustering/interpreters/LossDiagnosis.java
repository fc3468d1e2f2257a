// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a process was lost after a call to it failed. If its host has crashed, this is
 * known only after the manager's session has ended and another server has tried to take over the
 * process. Stores why processes were lost, for the runs that failed with them. Thread-safe.
 */
public final class LossDiagnosis {

  private static final Logger LOGGER = LoggerFactory.getLogger(LossDiagnosis.class);
  private static final long RECHECK_MILLIS = 200;

  private final Metadata metadata;
  private final ProcessFinder finder;
  private final Map<String, Loss> byGroup;
  private final KeyChanges changes;
  private final long waitMillis;
  private final LongSupplier nanoTicker;

  /**
   * @param capacity number of groups whose last loss is kept
   * @param waitMillis how long to wait until the state of the process is known
   */
  LossDiagnosis(
      Metadata metadata,
      ProcessFinder finder,
      int capacity,
      KeyChanges changes,
      long waitMillis,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.finder = finder;
    this.byGroup = CacheBuilder.newBuilder().maximumSize(capacity).<String, Loss>build().asMap();
    this.changes = changes;
    this.waitMillis = waitMillis;
    this.nanoTicker = nanoTicker;
  }

  /**
   * Why the process ended; empty if it is running, or if its state is not known in time. Blocks
   * while the manager is lost and the state of the process is not known yet.
   */
  public Optional<String> of(RunningProcess process) {
    String group = process.interpreterGroupId();
    long end = nanoTicker.getAsLong() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    boolean last = false;
    boolean gone = false;
    try {
      while (true) {
        CompletableFuture<Void> change = changes.next(group);
        Optional<String> reason = recorded(group, process.epoch());
        if (reason.isPresent() || last) {
          return reason.isPresent() || !gone
              ? reason
              : Optional.of(
                  "the interpreter process has ended. Its log file is on host " + process.host());
        }
        Optional<Row<ProcessEntry>> entry = ProcessCommands.entry(metadata.local(), process.ref());
        boolean alive = entry.filter(finder::isAliveNow).isPresent();
        Optional<ProcessEntry> stopping =
            entry.map(Row::value).filter(p -> p.getState() == ProcessState.STOPPING);
        if (stopping.isPresent() && end - nanoTicker.getAsLong() <= 0) {
          // Its interpreters can take longer to close.
          return stopping.map(
              p -> p.isSetLost() ? p.getLost() : "the interpreter process is being stopped");
        }
        // The entry disappears just before the loss is recorded here, so look once more.
        gone = entry.isEmpty();
        last = gone || alive || end - nanoTicker.getAsLong() <= 0;
        ProcessFinder.await(change, RECHECK_MILLIS);
      }
    } catch (IOException e) {
      LOGGER.debug("State of interpreter process unknown process={}", process, e);
      return recorded(group, process.epoch());
    }
  }

  private static final class Loss {
    private final long epoch;
    private final String reason;

    private Loss(long epoch, String reason) {
      this.epoch = epoch;
      this.reason = reason;
    }
  }

  synchronized void add(String interpreterGroupId, long epoch, String reason) {
    byGroup.put(interpreterGroupId, new Loss(epoch, reason));
  }

  /** Why the group's process of that epoch was lost; empty if it was not lost. */
  public synchronized Optional<String> recorded(String interpreterGroupId, long epoch) {
    return Optional.ofNullable(byGroup.get(interpreterGroupId))
        .filter(loss -> loss.epoch == epoch)
        .map(loss -> loss.reason);
  }

  /**
   * Why the group last lost a process; empty if this server has not recorded a loss. Blocks for a
   * moment, because an entry disappears just before its loss is recorded here.
   */
  public Optional<String> last(String interpreterGroupId) throws IOException {
    ProcessFinder.await(changes.next(interpreterGroupId), RECHECK_MILLIS);
    synchronized (this) {
      return Optional.ofNullable(byGroup.get(interpreterGroupId)).map(loss -> loss.reason);
    }
  }
}
