// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.Test;

/** Compares what pages show with what a paragraph has printed. */
public class ParagraphOutputTest {

  /** The pages of a note. Like Zeppelin's, they keep their messages when the output is cleared. */
  private static final class Pages implements ParagraphOutput.Pages {
    private final List<Map<Integer, String>> all = new ArrayList<>(List.of(new TreeMap<>()));
    private final List<String> calls = new ArrayList<>();

    @Override
    public void update(int index, String type, String text) {
      calls.add(index + " " + type + " " + text);
      all.forEach(page -> page.put(index, text));
    }

    @Override
    public void append(int index, String text) {
      calls.add(index + " + " + text);
      all.forEach(page -> page.merge(index, text, String::concat));
    }

    @Override
    public void clear() {
      calls.add("clear");
    }

    private void open(ParagraphOutput output) {
      Map<Integer, String> page = new TreeMap<>();
      output.showTo((index, type, text) -> page.put(index, text));
      all.add(page);
    }

    private Set<String> shown() {
      return all.stream().map(page -> String.join("", page.values())).collect(Collectors.toSet());
    }
  }

  private final Pages pages = new Pages();
  private final ParagraphOutput output = new ParagraphOutput(pages, true);

  /** Zeppelin's own limit of the output does not count the redraws of a progress bar. */
  @Test
  public void pageThatOpensLateGetsOnlyTheEndOfAFlood() {
    String redraws = "\r42 %".repeat(100_000);
    for (int i = 0; i < 20; i++) {
      output.append(0, redraws);
    }
    output.append(0, "done");
    output.send();
    pages.open(output);
    assertEquals(20 * redraws.length() + 4, pages.all.get(0).get(0).length());
    String late = pages.all.get(1).get(0);
    assertTrue("characters: " + late.length(), late.length() < 3_000_000);
    assertTrue(late.contains("left out") && late.endsWith("42 %done"));
  }

  @Test
  public void floodThatIsHeldBackHasTheSameBound() {
    output.hold();
    for (int i = 0; i < 20; i++) {
      output.append(0, "x".repeat(500_000));
    }
    output.release();
    String shown = pages.all.get(0).get(0);
    assertTrue("characters: " + shown.length(), shown.length() < 3_000_000);
    assertTrue(shown.contains("left out"));
  }

  @Test
  public void linesAreJoinedAndSentBeforeALaterUpdate() {
    output.append(0, "a");
    output.append(0, "b");
    assertEquals(List.of(), pages.calls);
    output.update(1, "HTML", "c");
    assertFalse(output.send());
    assertEquals(List.of("0 + ab", "1 HTML c"), pages.calls);
  }

  @Test
  public void clearThatHasArrivedWholeAddsNoMessages() {
    output.update(0, "TEXT", "a");
    output.update(0, "TEXT", "");
    output.replace("one", List.of());
    assertEquals(List.of("0 TEXT a", "0 TEXT ", "clear"), pages.calls);
  }

  @Test
  public void heldEventsAreShownIfTheWholeOutputDoesNotCome() {
    output.hold();
    output.update(0, "TEXT", "a");
    output.append(0, "b");
    assertFalse(output.send());
    output.release();
    assertEquals(List.of("0 TEXT a", "0 + b"), pages.calls);
  }

  @Test
  public void eventsThatAlternateBetweenServersCauseOneRequest() {
    assertFalse(output.arrivesThrough("one"));
    assertTrue(output.arrivesThrough("two"));
    output.replace("two", List.of(Map.entry("TEXT", "a")));
    assertFalse(output.arrivesThrough("one"));
    assertFalse(output.arrivesThrough("two"));
    output.append(0, "b");
    assertTrue(output.send());
  }

  @Test
  public void pageThatOpensGetsEachLineOnce() {
    output.update(0, "TEXT", "a");
    output.append(0, "b");
    output.send();
    output.append(0, "c");
    pages.open(output);
    assertEquals(Set.of("ab"), pages.shown());
    output.send();
    assertEquals(Set.of("abc"), pages.shown());
  }

  @Test
  public void nothingIsKeptAfterTheRun() {
    output.append(0, "last");
    output.end();
    output.hold();
    output.append(0, "late");
    assertTrue(output.send());
    pages.open(output);
    assertEquals(List.of("0 + last", "0 + late"), pages.calls);
    assertEquals(Map.of(), pages.all.get(1));
  }

  @Test
  public void pagesShowOnlyWhatTheProcessHasHadAndInTheEndAllOfIt() {
    for (int seed = 0; seed < 500; seed++) {
      new Trial(seed).run();
    }
  }

  /** A process that prints, and loses its manager at random moments. */
  private static final class Trial {
    private final int seed;
    private final Random random;
    private final Pages pages = new Pages();
    private final ParagraphOutput output = new ParagraphOutput(pages, true);
    private final List<String> printed = new ArrayList<>();
    private final Set<String> states = new HashSet<>(Set.of(""));
    private int manager;
    private boolean reachable = true;

    private Trial(int seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    private void run() {
      resend();
      for (int step = 0; step < 80; step++) {
        step(step + "\n");
        states.add(String.join("", printed));
        assertTrue("seed " + seed + ": " + pages.shown(), states.containsAll(pages.shown()));
      }
      resend();
      assertEquals("seed " + seed, Set.of(String.join("", printed)), pages.shown());
    }

    private void step(String line) {
      int last = printed.size() - 1;
      int choice = random.nextInt(14);
      if (choice == 0) {
        reachable = false;
        manager++;
      } else if (choice == 1) {
        reachable = true;
      } else if (choice == 2 && reachable) {
        resend();
      } else if (choice == 3) {
        pages.open(output);
      } else if (choice == 4) {
        output.send();
      } else if (choice == 5) {
        printed.clear();
        if (reachable) {
          resend();
        }
      } else if (choice == 6 || last < 0) {
        printed.add(line);
        event(() -> output.update(last + 1, "TEXT", line));
      } else if (choice == 7) {
        printed.set(last, line);
        event(() -> output.update(last, "TEXT", line));
      } else {
        printed.set(last, printed.get(last) + line);
        event(() -> output.append(last, line));
      }
    }

    private void event(Runnable handle) {
      if (reachable) {
        output.arrivesThrough("server" + manager);
        handle.run();
      }
    }

    private void resend() {
      output.replace(
          "server" + manager,
          printed.stream().map(text -> Map.entry("TEXT", text)).collect(Collectors.toList()));
    }
  }

  /** Zeppelin sends all text before the first line break again, as an update. */
  @Test
  public void pageThatOpensLateGetsOnlyTheEndOfALongUpdate() {
    output.update(0, "TEXT", "\r42 %".repeat(2_000_000) + "done");
    output.update(1, "IMG", "x".repeat(5_000_000));
    pages.open(output);
    assertEquals(10_000_004, pages.all.get(0).get(0).length());
    String late = pages.all.get(1).get(0);
    assertTrue("characters: " + late.length(), late.length() < 3_000_000);
    assertTrue(late.contains("left out") && late.endsWith("42 %done"));
    assertEquals(5_000_000, pages.all.get(1).get(1).length());
  }

  @Test
  public void floodInManyMessagesHasTheSameBound() {
    for (int index = 0; index < 20; index++) {
      output.append(index, "x".repeat(500_000));
    }
    output.send();
    pages.open(output);
    assertEquals(10_000_000, String.join("", pages.all.get(0).values()).length());
    assertTrue(String.join("", pages.all.get(1).values()).length() < 3_000_000);
    assertTrue(pages.all.get(1).get(0).contains("left out"));
    assertEquals(500_000, pages.all.get(1).get(19).length());
  }
}
