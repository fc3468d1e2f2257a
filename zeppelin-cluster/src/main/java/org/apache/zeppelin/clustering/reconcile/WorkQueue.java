// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.reconcile;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Decides which key of a task is next. A key waits at most once, and is never taken twice at the
 * same time. Times are milliseconds of a monotonic clock, from 0. Has no clock; not thread-safe.
 */
final class WorkQueue {

  static final long NEVER = Long.MAX_VALUE;

  private final Map<String, Item> items = new HashMap<>();

  private final TreeSet<Item> waiting =
      new TreeSet<>(
          Comparator.<Item>comparingLong(item -> item.due).thenComparingLong(item -> item.turn));

  private long turns;

  private static final class Item {
    final String key;
    long due = NEVER;
    long turn;
    boolean taken;

    /** The last pause before a retry; 0 after a success. */
    long pause;

    Item(String key) {
      this.key = key;
    }
  }

  /** The earliest time counts. It shortens no back-off, because a failure can wake its own key. */
  void wake(String key, long due) {
    Item item = items.computeIfAbsent(key, Item::new);
    if (item.taken) {
      item.due = Math.min(item.due, due);
    } else if (item.due == NEVER) {
      enqueue(item, due);
    } else if (due < item.due && item.pause == 0) {
      waiting.remove(item);
      enqueue(item, due);
    }
  }

  private void enqueue(Item item, long due) {
    item.due = due;
    item.turn = turns++;
    waiting.add(item);
  }

  /** When the next key is due, or {@link #NEVER}. */
  long nextDue() {
    return waiting.isEmpty() ? NEVER : waiting.first().due;
  }

  /** Returns the key that has been due for the longest time; null if none is due. */
  String take(long now) {
    if (nextDue() > now) {
      return null;
    }
    Item item = waiting.pollFirst();
    item.taken = true;
    item.due = NEVER;
    return item.key;
  }

  /** Forgets a taken key, unless it was woken meanwhile. */
  void done(String key) {
    Item item = items.get(key);
    item.taken = false;
    item.pause = 0;
    if (item.due == NEVER) {
      items.remove(key);
    } else {
      enqueue(item, item.due);
    }
  }

  /** Lets a taken key wait twice as long as before, within these limits. */
  void retry(String key, long now, long firstPause, long longestPause) {
    Item item = items.get(key);
    item.taken = false;
    item.pause = Math.min(longestPause, Math.max(firstPause, 2 * item.pause));
    enqueue(item, now + item.pause);
  }

  /** Makes all keys due that wait for a retry. */
  void endBackOff(long now) {
    List<Item> all = new ArrayList<>(waiting);
    waiting.clear();
    for (Item item : all) {
      if (item.pause > 0) {
        item.pause = 0;
        item.due = Math.min(item.due, now);
      }
      waiting.add(item);
    }
  }

  /** Puts back the keys that a full heap has kept from their place in the order. */
  void repair() {
    if (items.size() > waiting.size()) {
      items.values().stream().filter(item -> !item.taken).forEach(waiting::add);
    }
  }
}
