// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which changes of pages one note accepts, so that each is executed once.
 *
 * <p>The number of each page's last change is saved in the note, together with that change. A page
 * gets it when it begins a round, and repeats only later changes. Rounds are only in memory: a new
 * owner accepts no change until the page has got the number from it. Only an owner that has saved
 * all changes may pass its rounds on.
 *
 * <p>Thread-safe. Has no clock.
 */
final class PageLedger {
  /**
   * The note keeps the numbers of so many pages: those that have changed it last. The same limit is
   * in exchange.js.
   */
  static final int SAVED_PAGES = 16;

  private static final int OPEN_PAGES = 10_000;
  private static final Pattern ENTRY = Pattern.compile("(\\w{1,16}):(\\d{1,15})");

  /** Both maps have the oldest entry first. */
  private final Map<String, Long> numbers = new LinkedHashMap<>();

  private final Map<String, Long> rounds = new LinkedHashMap<>();
  private final Set<String> changing = new HashSet<>();

  /** The pages whose round has begun after the last {@link #overtake} of another page. */
  private final Set<String> current = new HashSet<>();

  /**
   * @param saved an earlier result of {@link #text}; anything else is ignored
   */
  PageLedger(String saved) {
    ENTRY
        .matcher(saved)
        .results()
        .forEach(e -> put(numbers, e.group(1), Long.parseLong(e.group(2))));
  }

  /**
   * Begins a round, which ends all earlier ones.
   *
   * @return false if there is a later round, or a change of the page is in progress
   */
  synchronized boolean open(String page, long round) {
    if (round < rounds.getOrDefault(page, 0L)) {
      return false;
    }
    put(rounds, page, round);
    current.add(page);
    if (current.size() > OPEN_PAGES) {
      current.retainAll(rounds.keySet());
    }
    return !changing.contains(page);
  }

  synchronized boolean isOpen(String page, long round) {
    return rounds.getOrDefault(page, -1L) == round;
  }

  /** Returns true if the change may be executed. {@link #end} must follow. */
  synchronized boolean begin(String page, long round, long number) {
    return isOpen(page, round) && number > last(page) && changing.add(page);
  }

  /** This page makes a change that the requests of the others may not allow for. */
  synchronized void overtake(String page) {
    current.retainAll(Set.of(page));
  }

  synchronized boolean isOvertaken(String page) {
    return !current.contains(page);
  }

  synchronized void end(String page) {
    changing.remove(page);
  }

  /** The number of the page's last change in the note; 0 if there is none. */
  synchronized long last(String page) {
    return numbers.getOrDefault(page, 0L);
  }

  /** Also true after a first change that has failed halfway. */
  synchronized boolean hasChanged(String page) {
    return numbers.containsKey(page);
  }

  /** Passes the new {@link #text} to the note, so that no older one can replace it there. */
  synchronized void record(String page, long number, Consumer<String> note) {
    put(numbers, page, number);
    note.accept(text());
  }

  /** What the note saves. */
  synchronized String text() {
    return newest(numbers, SAVED_PAGES);
  }

  synchronized String rounds() {
    return newest(rounds, OPEN_PAGES);
  }

  /** Continues the {@link #rounds()} of the previous owner. */
  synchronized void continueRounds(String text) {
    ENTRY.matcher(text).results().forEach(e -> open(e.group(1), Long.parseLong(e.group(2))));
  }

  private static String newest(Map<String, Long> map, int pages) {
    return map.entrySet().stream()
        .skip(Math.max(0, map.size() - pages))
        .map(entry -> entry.getKey() + ":" + entry.getValue())
        .collect(Collectors.joining(" "));
  }

  private static void put(Map<String, Long> map, String page, long value) {
    map.remove(page);
    map.put(page, value);
    if (map.size() > OPEN_PAGES) {
      map.remove(map.keySet().iterator().next());
    }
  }
}
