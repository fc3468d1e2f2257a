// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.junit.Test;

/** Tests the order, the batches and the limits of the messages for another server. */
public class TextQueueTest {

  private static BrowserText text(int number, int length) {
    return new BrowserText(number, "x".repeat(length));
  }

  private static List<Long> numbers(List<BrowserText> batch) {
    return batch.stream().map(BrowserText::getNumber).collect(Collectors.toList());
  }

  @Test
  public void batchesKeepTheOrderAndTheLimit() {
    TextQueue queue = new TextQueue(100, Long.MAX_VALUE, 10, 1, new OutputBacklog());
    for (int i = 0; i < 6; i++) {
      queue.add(new BrowserText(i, "abc" + i));
    }
    List<Long> numbers = new ArrayList<>();
    for (List<BrowserText> batch = queue.takeBatch(); !batch.isEmpty(); batch = queue.takeBatch()) {
      assertEquals(2, batch.size());
      numbers.addAll(numbers(batch));
      assertEquals(List.of(), queue.takeBatch());
      queue.done(batch);
    }
    assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), numbers);
  }

  @Test
  public void smallMessagesOvertakeTheLargeOnesOfOtherBrowsers() {
    TextQueue queue = new TextQueue(100, Long.MAX_VALUE, 10, 1, new OutputBacklog());
    queue.add(text(1, 50));
    List<BrowserText> large = queue.takeBatch();
    queue.add(text(1, 1));
    queue.add(text(2, 60));
    queue.add(text(2, 2));
    queue.add(text(3, 3));
    List<BrowserText> small = queue.takeBatch();
    assertEquals(List.of(1L), numbers(large));
    assertEquals(List.of(3L), numbers(small));
    queue.done(small);
    assertEquals(List.of(), queue.takeBatch());
    queue.done(large);
    assertEquals(List.of(text(1, 1)), queue.takeBatch());
    assertEquals(List.of(text(2, 60)), queue.takeBatch());
  }

  @Test
  public void aFullQueueDropsAllMessagesAndReportsTheGapOnce() {
    TextQueue queue = new TextQueue(3, Long.MAX_VALUE, 1_000, 1, new OutputBacklog());
    for (int i = 0; i < 4; i++) {
      queue.add(text(1, 1));
    }
    assertTrue(queue.takeGap());
    assertFalse(queue.takeGap());
    assertEquals(List.of(text(1, 1)), queue.takeBatch());
  }

  @Test
  public void aMessageForManyBrowsersCountsOnceInEachLimit() {
    TextQueue queue = new TextQueue(3, 50_000, 1_000_000, 1, new OutputBacklog(10_000));
    List<String> messages =
        List.of(message("PARAGRAPH_APPEND_OUTPUT", 2_000), message("PROGRESS", 2_000));
    for (int round = 0; round < 20; round++) {
      for (String message : messages) {
        LongStream.range(0, 200).forEach(page -> queue.add(new BrowserText(page, message)));
      }
      assertFalse(queue.takeGap());
      List<BrowserText> batch = queue.takeBatch();
      assertEquals(messages, Lists.transform(batch, BrowserText::getText));
      batch.forEach(text -> assertEquals(200, TextQueue.browsers(text).size()));
      queue.done(batch);
    }
  }

  @Test
  public void theBrowsersOfOneMessageCanFillTheQueue() {
    TextQueue queue = new TextQueue(100, 5_000, 10, 1, new OutputBacklog());
    IntStream.range(0, 1_000).forEach(page -> queue.add(text(page, 1)));
    assertTrue(queue.takeGap());
  }

  /**
   * Batches arrive in random order. Each browser gets its messages once and in order, except for
   * those that a gap reports as lost.
   */
  @Test
  public void eachBrowserGetsItsMessagesInOrder() {
    for (int seed = 0; seed < 800; seed++) {
      Random random = new Random(seed);
      int maxLarge = 1 + random.nextInt(3);
      int maxWaiting = random.nextBoolean() ? 6 : 10_000;
      TextQueue queue =
          new TextQueue(maxWaiting, Long.MAX_VALUE, 12, maxLarge, new OutputBacklog());
      List<List<BrowserText>> sent = new ArrayList<>();
      ListMultimap<Long, Integer> added = ArrayListMultimap.create();
      ListMultimap<Long, Integer> arrived = ArrayListMultimap.create();
      boolean gap = false;
      int count = 0;
      for (int step = 0; step < 3_000; step++) {
        int choice = step < 200 ? random.nextInt(4) : 2 + random.nextInt(2);
        if (choice < 2) {
          String text = ++count + ":" + "x".repeat(random.nextInt(4) == 0 ? 20 : random.nextInt(5));
          for (long browser : random.longs(1 + random.nextInt(4), 0, 4).distinct().toArray()) {
            added.put(browser, count);
            queue.add(new BrowserText(browser, text));
          }
        } else if (choice == 2) {
          List<BrowserText> batch = queue.takeBatch();
          if (!batch.isEmpty()) {
            gap |= queue.takeGap();
            sent.add(batch);
          }
        } else if (!sent.isEmpty()) {
          List<BrowserText> batch = sent.remove(random.nextInt(sent.size()));
          for (BrowserText text : batch) {
            int got = Integer.parseInt(text.getText().split(":")[0]);
            for (long browser : TextQueue.browsers(text)) {
              assertTrue("seed " + seed, got > Iterables.getLast(arrived.get(browser), 0));
              assertTrue("seed " + seed, added.containsEntry(browser, got));
              arrived.put(browser, got);
            }
          }
          queue.done(batch);
        }
        assertTrue("seed " + seed, sent.size() <= maxLarge + 1);
      }
      assertEquals("seed " + seed, List.of(), sent);
      if (!gap) {
        assertEquals("seed " + seed, added, arrived);
      }
    }
  }

  @Test
  public void aMessageForManyBrowsersIsSentOnceButOvertakesNoneOfTheirMessages() {
    for (int length : List.of(8, 50)) {
      TextQueue queue = new TextQueue(100, Long.MAX_VALUE, 10, 2, new OutputBacklog());
      queue.add(text(2, 60));
      List<BrowserText> earlier = queue.takeBatch();
      for (int page = 0; page < 4; page++) {
        queue.add(text(page, length));
      }
      List<BrowserText> shared = queue.takeBatch();
      assertEquals(List.of(text(0, length).setOthers(List.of(1L, 3L))), shared);
      assertFalse(queue.isDelivered(3));
      queue.done(shared);
      assertTrue(queue.isDelivered(3));
      assertEquals(List.of(), queue.takeBatch());
      queue.done(earlier);
      assertEquals(List.of(text(2, length)), queue.takeBatch());
    }
  }

  private static String message(String operation, int length) {
    return "{\n  \"op\": \""
        + operation
        + "\", \"data\": {\"data\": \""
        + "x".repeat(length)
        + "\"}}";
  }

  @Test
  public void noticesReplaceAFloodOfOutputButNoOtherMessage() {
    TextQueue queue = new TextQueue(100, Long.MAX_VALUE, 1_000_000, 1, new OutputBacklog(10_000));
    String flood = message("PARAGRAPH_APPEND_OUTPUT", 30_000);
    String line = message("PARAGRAPH_APPEND_OUTPUT", 80);
    String result = message("PARAGRAPH", 30_000);
    for (int round = 0; round < 2; round++) {
      List.of(result, flood, flood, flood, line, result)
          .forEach(text -> queue.add(new BrowserText(1, text)));
      List<BrowserText> batch = queue.takeBatch();
      queue.done(batch);
      List<String> sent = new ArrayList<>();
      batch.forEach(text -> TextQueue.browsers(text).forEach(page -> sent.add(text.getText())));
      assertTrue(sent.remove(3).contains("left out"));
      assertEquals(List.of(result, flood, flood, line, result), sent);
      assertFalse(queue.takeGap());
    }
  }

  @Test
  public void aMessageIsDeliveredWhenItsBatchIsDone() {
    TextQueue queue = new TextQueue(100, Long.MAX_VALUE, 10, 1, new OutputBacklog());
    queue.add(text(1, 4));
    assertFalse(queue.isDelivered(1));
    assertTrue(queue.isDelivered(2));
    List<BrowserText> batch = queue.takeBatch();
    assertFalse(queue.isDelivered(1));
    queue.done(batch);
    assertTrue(queue.isDelivered(1));
    queue.lost();
    assertFalse(queue.isDelivered(1));
  }

  @Test
  public void aFewLargeMessagesFillTheQueue() {
    TextQueue queue = new TextQueue(100, 5_000, 10, 1, new OutputBacklog());
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 4; i++) {
        assertFalse(queue.takeGap());
        queue.add(text(i, 1_000 + i));
      }
      assertTrue(queue.takeGap());
      List<BrowserText> batch = queue.takeBatch();
      assertEquals(List.of(3L), numbers(batch));
      queue.done(batch);
    }
  }

  @Test
  public void aNoteOfAnySizeReachesAllItsPagesAndWaitsOnlyOnce() {
    TextQueue queue = new TextQueue(100, 5_000, 10, 1, new OutputBacklog());
    for (int page = 0; page < 20; page++) {
      queue.add(text(page, 50_000));
    }
    queue.add(text(0, 1));
    List<BrowserText> batch = queue.takeBatch();
    assertEquals(1, batch.size());
    assertEquals(
        LongStream.range(0, 20).boxed().collect(Collectors.toList()),
        TextQueue.browsers(batch.get(0)));
    assertFalse(queue.takeGap());
  }
}
