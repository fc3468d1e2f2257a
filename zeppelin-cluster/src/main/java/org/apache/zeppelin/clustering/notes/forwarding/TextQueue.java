// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;

/**
 * Messages that wait to be sent to the browsers of one server. Several batches can be sent at the
 * same time, so that small messages overtake large ones of other browsers. Each browser gets its
 * messages in order. Not thread-safe.
 */
final class TextQueue {

  private final int maxWaiting;
  private final int maxBatchChars;
  private final int maxLarge;
  private final List<BrowserText> waiting = new LinkedList<>();
  private final Set<Long> busy = new HashSet<>();
  private final OutputBacklog output;
  private boolean gap;
  private boolean smallSent;
  private int largeWaiting;
  private int largeSent;

  /**
   * @param maxWaiting how many messages can wait
   * @param maxBatchChars most characters of small messages in one batch; a longer message is large,
   *     and is sent in a batch of its own
   * @param maxLarge how many large messages can be sent at the same time
   * @param output limits the size of the waiting output of paragraphs
   */
  TextQueue(int maxWaiting, int maxBatchChars, int maxLarge, OutputBacklog output) {
    this.output = output;
    this.maxWaiting = maxWaiting;
    this.maxBatchChars = maxBatchChars;
    this.maxLarge = maxLarge;
  }

  /**
   * Adds a message. If the queue is full, all waiting messages are dropped, and the next batch
   * reports that.
   */
  void add(BrowserText text) {
    if (waiting.size() >= maxWaiting) {
      waiting.forEach(dropped -> output.left(dropped.getText()));
      waiting.clear();
      largeWaiting = 0;
      gap = true;
    }
    Optional<String> admitted = output.admit(text.getText());
    if (admitted.isPresent()) {
      waiting.add(text.setText(admitted.get()));
      largeWaiting += isLarge(text) ? 1 : 0;
    }
  }

  private boolean isLarge(BrowserText text) {
    return text.getText().length() > maxBatchChars;
  }

  /** True if all messages for the browser have arrived at its server. */
  boolean isDelivered(long number) {
    return !gap
        && !busy.contains(number)
        && waiting.stream().noneMatch(text -> text.getNumber() == number);
  }

  /** Records that a batch was lost after it was taken. */
  void lost() {
    gap = true;
  }

  /** True if messages before the next batch were lost. Resets the flag. */
  boolean takeGap() {
    boolean was = gap;
    gap = false;
    return was;
  }

  /**
   * Takes the next messages to send together. Call {@link #done} when they are sent. Empty if
   * nothing can be sent before another batch is done.
   */
  List<BrowserText> takeBatch() {
    List<BrowserText> batch = new ArrayList<>();
    if (smallSent && (largeWaiting == 0 || largeSent == maxLarge)) {
      return batch;
    }
    Set<Long> held = new HashSet<>(busy);
    long chars = 0;
    for (Iterator<BrowserText> texts = waiting.iterator(); texts.hasNext(); ) {
      BrowserText text = texts.next();
      if (held.contains(text.getNumber())) {
        continue;
      }
      boolean large = isLarge(text);
      if (large ? !batch.isEmpty() || largeSent == maxLarge : smallSent) {
        held.add(text.getNumber());
        continue;
      }
      chars += text.getText().length();
      if (!large && chars > maxBatchChars) {
        break;
      }
      texts.remove();
      output.left(text.getText());
      batch.add(text);
      if (large) {
        largeWaiting--;
        break;
      }
    }
    began(batch);
    return batch;
  }

  private void began(List<BrowserText> batch) {
    batch.forEach(text -> busy.add(text.getNumber()));
    if (isLargeBatch(batch)) {
      largeSent++;
    } else if (!batch.isEmpty()) {
      smallSent = true;
    }
  }

  private boolean isLargeBatch(List<BrowserText> batch) {
    return batch.size() == 1 && isLarge(batch.get(0));
  }

  /** Call this when the batch has arrived, or is lost. */
  void done(List<BrowserText> batch) {
    batch.forEach(text -> busy.remove(text.getNumber()));
    if (isLargeBatch(batch)) {
      largeSent--;
    } else {
      smallSent = false;
    }
  }
}
