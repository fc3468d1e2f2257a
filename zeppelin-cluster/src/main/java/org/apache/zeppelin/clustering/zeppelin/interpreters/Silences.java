// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/** Knows how long processes have been silent, by this server's clock. Thread-safe. */
public final class Silences implements MetadataListener {
  private final long graceMillis;
  private final LongSupplier nanoTicker;

  /** When this server learned of each silence, by interpreter group. */
  private final Map<String, Long> since = new ConcurrentHashMap<>();

  public Silences(long graceMillis, LongSupplier nanoTicker) {
    this.graceMillis = graceMillis;
    this.nanoTicker = nanoTicker;
  }

  @Override
  public void changed(RowChange change) {
    Optional<ProcessEntry> silent =
        change.after(Schema.PROCESSES).map(Row::value).filter(ProcessEntry::isSilent);
    if (silent.isPresent()) {
      begin(silent.get());
    } else {
      change
          .before(Schema.PROCESSES)
          .ifPresent(before -> since.remove(before.value().getInterpreterGroupId()));
    }
  }

  /** True if the process is no longer worth a wait. Its silence can be older than this server. */
  boolean isGraceOver(ProcessEntry silent) {
    long begin = begin(silent);
    return TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - begin) >= graceMillis;
  }

  private long begin(ProcessEntry silent) {
    return since.computeIfAbsent(silent.getInterpreterGroupId(), group -> nanoTicker.getAsLong());
  }
}
