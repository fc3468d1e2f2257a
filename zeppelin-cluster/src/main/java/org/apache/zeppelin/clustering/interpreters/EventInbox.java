// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.base.Throwables;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;

/**
 * Handles the events that other servers forward. Each event is handled once; a repeated event gets
 * the answer of the first call.
 *
 * <p>A sender has one event at a time in transit, so its next event ends the repetitions of the
 * last one. Only the last answer for each sender is kept.
 */
final class EventInbox {

  /**
   * Larger answers contain values that an interpreter reads. Only the last few of them are kept.
   */
  private static final int LARGE_BYTES = 64 * 1024;

  private static final int MOST_LARGE = 4;

  private final Function<EventCall, byte[]> handler;
  private final int remembered;

  /** The last event of each sender. The sender that was silent for the longest time is first. */
  private final Map<String, Event> last = new LinkedHashMap<>(16, 0.75f, true);

  private final Deque<Event> large = new ArrayDeque<>();

  private static final class Event {
    private final String sender;
    private final long sequence;
    private final CompletableFuture<byte[]> answer = new CompletableFuture<>();

    Event(EventCall call) {
      this.sender = call.getSender();
      this.sequence = call.getSequence();
    }
  }

  /**
   * @param handler passes a call to this server's event server and returns the answer
   * @param remembered number of senders whose last answer is kept; must exceed the number of events
   *     that are in transit at the same time
   */
  EventInbox(Function<EventCall, byte[]> handler, int remembered) {
    this.handler = handler;
    this.remembered = remembered;
  }

  byte[] take(EventCall call) {
    Event event = new Event(call);
    Event before;
    synchronized (last) {
      before = last.get(event.sender);
      if (before == null || before.sequence < event.sequence) {
        last.put(event.sender, event);
        forgetOldest();
      }
    }
    if (before != null && before.sequence == event.sequence) {
      return join(before.answer);
    }
    if (before != null && before.sequence > event.sequence) {
      throw new IllegalStateException("The event is late: its sender has sent the next one");
    }
    try {
      byte[] answer = handler.apply(call);
      event.answer.complete(answer);
      keep(event, answer);
      return answer;
    } catch (RuntimeException | Error e) {
      event.answer.completeExceptionally(e);
      throw e;
    }
  }

  private void forgetOldest() {
    Iterator<Event> oldest = last.values().iterator();
    while (last.size() > remembered && oldest.next().answer.isDone()) {
      oldest.remove();
    }
  }

  private void keep(Event event, byte[] answer) {
    if (answer.length > LARGE_BYTES) {
      synchronized (last) {
        large.addLast(event);
        if (large.size() > MOST_LARGE) {
          Event first = large.removeFirst();
          last.remove(first.sender, first);
        }
      }
    }
  }

  private static byte[] join(CompletableFuture<byte[]> answer) {
    try {
      return answer.join();
    } catch (CompletionException e) {
      Throwables.throwIfInstanceOf(e.getCause(), RuntimeException.class);
      throw e;
    }
  }
}
