// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import com.google.common.collect.MapMaker;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Entry;

/**
 * Finds code that changes a value which it has read. Reads make no copy, so such code corrupts the
 * replica. The doubles of the metadata call this before and after each request. Thread-safe.
 */
public final class ValueGuard {

  /** Larger states are not checked, because tests of scale would take quadratic time. */
  private static final int MAX_ENTRIES = 200;

  /** The hash code that each entry had at its first check. Weak keys compare by identity. */
  private static final Map<Entry, Integer> HASHES = new MapMaker().weakKeys().makeMap();

  private ValueGuard() {}

  /** Names an entry that has changed in place since an earlier call; empty if there is none. */
  public static Optional<String> fault(MetadataState state) {
    if (state.entryTree().size() > MAX_ENTRIES) {
      return Optional.empty();
    }
    for (Entry entry : state.entryTree().values()) {
      int hash = entry.getValue().hashCode();
      if (HASHES.computeIfAbsent(entry, first -> hash) != hash) {
        return Optional.of("a reader has changed " + entry.getKey() + " without a deepCopy()");
      }
    }
    return Optional.empty();
  }
}
