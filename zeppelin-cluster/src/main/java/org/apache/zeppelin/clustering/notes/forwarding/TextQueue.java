// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;

/**
 * Messages that wait to be sent to the browsers of one server. Several batches can be sent at the
 * same time, so that small messages overtake large ones of other browsers. Each browser gets its
 * messages in order. Not thread-safe.
 */
final class TextQueue {

  /** The heap that one more browser of a message takes. */
  private static final long BROWSER_BYTES = 64;

  private final int maxWaiting;
  private final long maxBytes;
  private final int maxBatchChars;
  private final int maxLarge;

  @SuppressWarnings("JdkObsolete") // A batch removes messages from the middle.
  private final List<Waiting> waiting = new LinkedList<>();

  private final Set<Long> busy = new HashSet<>();
  private final OutputBacklog output;

  /** Pages that open a note get equal messages, which wait as one string and weigh once. */
  private final Map<Content, Content> contents = new HashMap<>();

  /** The last of {@link #waiting}, and its text before {@link #output} admitted it; or null. */
  private Waiting newest;

  private String newestText;

  private long bytes;
  private boolean gap;
  private boolean smallSent;
  private int largeWaiting;
  private int largeSent;

  /**
   * @param maxWaiting how many messages can wait
   * @param maxBytes how much heap they can take; one message counts as at most half of it, so that
   *     a note of any size can pass
   * @param maxBatchChars most characters of small messages in one batch; a longer message is large,
   *     and is sent in a batch of its own
   * @param maxLarge how many large messages can be sent at the same time
   * @param output limits the size of the waiting output of paragraphs
   */
  TextQueue(int maxWaiting, long maxBytes, int maxBatchChars, int maxLarge, OutputBacklog output) {
    this.output = output;
    this.maxWaiting = maxWaiting;
    this.maxBytes = maxBytes;
    this.maxBatchChars = maxBatchChars;
    this.maxLarge = maxLarge;
  }

  /**
   * Adds a message. If it follows an equal one for other browsers, as in a broadcast, both count as
   * one. If the queue is full, all waiting messages are dropped, and the next batch reports that.
   */
  void add(BrowserText text) {
    if (bytes <= maxBytes
        && text.getText().equals(newestText)
        && newest.browsers.add(text.getNumber())) {
      bytes += BROWSER_BYTES;
      return;
    }
    if (waiting.size() >= maxWaiting || bytes > maxBytes) {
      waiting.forEach(this::left);
      waiting.clear();
      gap = true;
    }
    Optional<String> admitted = output.admit(text.getText());
    if (admitted.isPresent()) {
      Content content = contents.computeIfAbsent(new Content(admitted.get()), first -> first);
      newest = new Waiting(content, text.getNumber());
      newestText = text.getText();
      waiting.add(newest);
      bytes += BROWSER_BYTES + (content.waiting++ == 0 ? weight(content.text) : 0);
      largeWaiting += isLarge(content.text) ? 1 : 0;
    }
  }

  private void left(Waiting message) {
    Content content = message.content;
    output.left(content.text);
    bytes -= BROWSER_BYTES * message.browsers.size();
    largeWaiting -= isLarge(content.text) ? 1 : 0;
    if (--content.waiting == 0) {
      contents.remove(content);
      bytes -= weight(content.text);
    }
    if (message.equals(newest)) {
      newest = null;
      newestText = null;
    }
  }

  /** One character beyond Latin-1 gives all characters of a string two bytes. */
  private long weight(String content) {
    return Math.min((long) Character.BYTES * content.length(), maxBytes / 2);
  }

  private boolean isLarge(String text) {
    return text.length() > maxBatchChars;
  }

  /** True if all messages for the browser have arrived at its server. */
  boolean isDelivered(long number) {
    return !gap
        && !busy.contains(number)
        && waiting.stream().noneMatch(message -> message.browsers.contains(number));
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
   * nothing can be sent before another batch is done. Equal messages in a row become one message
   * for several browsers.
   */
  List<BrowserText> takeBatch() {
    List<BrowserText> batch = new ArrayList<>();
    if (smallSent && (largeWaiting == 0 || largeSent == maxLarge)) {
      return batch;
    }
    Set<Long> held = new HashSet<>(busy);
    long chars = 0;
    boolean full = false;
    for (Iterator<Waiting> messages = waiting.iterator(); !full && messages.hasNext(); ) {
      Waiting message = messages.next();
      String text = message.content.text;
      boolean large = isLarge(text);
      for (Iterator<Long> numbers = message.browsers.iterator(); numbers.hasNext(); ) {
        long number = numbers.next();
        if (held.contains(number)) {
          continue;
        }
        BrowserText last = batch.isEmpty() ? null : batch.get(batch.size() - 1);
        if (last != null && last.getText().equals(text)) {
          last.addToOthers(number);
        } else if (large
            ? last != null || largeSent == maxLarge
            : smallSent || isLargeBatch(batch)) {
          held.add(number);
          continue;
        } else {
          chars += text.length();
          full = !large && chars > maxBatchChars;
          if (full) {
            break;
          }
          batch.add(new BrowserText(number, text));
        }
        numbers.remove();
        bytes -= BROWSER_BYTES;
      }
      if (message.browsers.isEmpty()) {
        messages.remove();
        left(message);
      }
    }
    began(batch);
    return batch;
  }

  /** The numbers of all browsers that get a message of a batch. */
  static List<Long> browsers(BrowserText text) {
    List<Long> all = new ArrayList<>(List.of(text.getNumber()));
    all.addAll(text.isSetOthers() ? text.getOthers() : List.of());
    return all;
  }

  private void began(List<BrowserText> batch) {
    batch.forEach(text -> busy.addAll(browsers(text)));
    if (isLargeBatch(batch)) {
      largeSent++;
    } else if (!batch.isEmpty()) {
      smallSent = true;
    }
  }

  private boolean isLargeBatch(List<BrowserText> batch) {
    return batch.size() == 1 && isLarge(batch.get(0).getText());
  }

  /** Call this when the batch has arrived, or is lost. */
  void done(List<BrowserText> batch) {
    batch.forEach(text -> browsers(text).forEach(busy::remove));
    if (isLargeBatch(batch)) {
      largeSent--;
    } else {
      smallSent = false;
    }
  }

  /** A message, and the browsers for which it is not yet in a batch. */
  private static final class Waiting {
    private final Content content;
    private final Set<Long> browsers = new LinkedHashSet<>();

    Waiting(Content content, long browser) {
      this.content = content;
      browsers.add(browser);
    }
  }

  /** A text, and how often it waits. */
  private final class Content {
    private final String text;
    private int waiting;

    Content(String text) {
      this.text = text;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Content && text.equals(((Content) other).text);
    }

    /** Hashing a large note takes longer than serializing it. */
    @Override
    public int hashCode() {
      return text.length() > maxBatchChars ? text.length() : text.hashCode();
    }
  }
}
