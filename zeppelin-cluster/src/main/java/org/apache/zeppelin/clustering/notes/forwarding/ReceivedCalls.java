// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayDeque;
import java.util.Deque;

/** Recognizes repeated and late calls from another server by their numbers. Not thread-safe. */
final class ReceivedCalls {

  /** More queues than can have calls in transit at the same time. */
  private static final int MOST_PREVIOUS = 16;

  private final Deque<String> previous = new ArrayDeque<>();
  private String life = "";
  private long sequence;

  /**
   * True if the call is received for the first time.
   *
   * @param from id of the queue that numbers the calls; once a newer queue has sent a call, calls
   *     of this one are late and not new
   */
  boolean isNew(String from, long number) {
    if (!begins(from) || number <= sequence) {
      return false;
    }
    sequence = number;
    return true;
  }

  private boolean begins(String next) {
    if (next.equals(life)) {
      return true;
    }
    if (previous.contains(next)) {
      return false;
    }
    previous.addLast(life);
    if (previous.size() > MOST_PREVIOUS) {
      previous.removeFirst();
    }
    life = next;
    sequence = 0;
    return true;
  }
}
