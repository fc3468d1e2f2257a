// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that drops its eldest entry when it has too many. Not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

  private final int capacity;

  private BoundedMap(int capacity, boolean accessOrder) {
    super(16, 0.75f, accessOrder);
    this.capacity = capacity;
  }

  /** Drops the entry that was added first. */
  public static <K, V> Map<K, V> fifo(int capacity) {
    return new BoundedMap<>(capacity, false);
  }

  /** Drops the least recently used entry. */
  public static <K, V> Map<K, V> lru(int capacity) {
    return new BoundedMap<>(capacity, true);
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > capacity;
  }
}
