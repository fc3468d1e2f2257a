// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/**
 * Combines writes of this server into messages to the leader (group commit). Writes wait while
 * enough messages are in flight, and are then sent together, in order. Two writes of one message
 * never touch the same key. A write that comes alone is sent at once. Not thread safe.
 *
 * <p>The writes of one message share a log index, so none of them may open or end a session. Each
 * succeeds or fails by itself.
 */
final class WriteBatcher {

  /** A write that waits to be sent, and then for its result. */
  static final class Write {
    final Request request;
    final Set<String> keys;
    final int bytes;
    final CompletableFuture<Result> future = new CompletableFuture<>();

    /**
     * @param keys the keys that it touches, at least one
     * @param bytes its length
     */
    Write(Request request, Set<String> keys, int bytes) {
      this.request = request;
      this.keys = Set.copyOf(keys);
      this.bytes = bytes;
    }
  }

  private final int maxUnderWay;
  private final int maxWrites;
  private final int maxBytes;
  private final Deque<Write> waiting = new ArrayDeque<>();
  private int underWay;

  /**
   * @param maxUnderWay messages in flight before further writes wait
   * @param maxWrites limit for one message
   * @param maxBytes limit for one message, unless a single write is longer
   */
  WriteBatcher(int maxUnderWay, int maxWrites, int maxBytes) {
    this.maxUnderWay = maxUnderWay;
    this.maxWrites = maxWrites;
    this.maxBytes = maxBytes;
  }

  void add(Write write) {
    waiting.add(write);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * Returns the next message, which is in flight until {@link #returned} is called; empty if none
   * may be sent.
   *
   * @param overdue true to send a message regardless of those in flight
   */
  List<Write> next(boolean overdue) {
    List<Write> message = new ArrayList<>();
    if (underWay >= maxUnderWay && !overdue) {
      return message;
    }
    Set<String> touched = new HashSet<>();
    long bytes = 0;
    for (Write write = waiting.peek(); write != null; write = waiting.peek()) {
      bytes += write.bytes;
      boolean full = message.size() == maxWrites || bytes > maxBytes;
      if (!message.isEmpty() && (full || write.keys.stream().anyMatch(touched::contains))) {
        break;
      }
      touched.addAll(write.keys);
      message.add(waiting.remove());
    }
    if (!message.isEmpty()) {
      underWay++;
    }
    return message;
  }

  /** Called when a message was answered or has failed. */
  void returned() {
    underWay--;
  }

  /** Removes and returns all waiting writes. */
  List<Write> drain() {
    List<Write> all = new ArrayList<>(waiting);
    waiting.clear();
    return all;
  }
}
