// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.health.Operations.Kind;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.junit.Test;

/** Tests both directions: lasting failures are reported, and accidents are not. */
public class OperationsTest {

  private long seconds;
  private final Operations operations = new Operations(() -> TimeUnit.SECONDS.toNanos(seconds));

  private void save(long at, String note, boolean succeeds) {
    seconds = at;
    operations
        .begin(Kind.SAVE, note)
        .ended(succeeds ? Optional.empty() : Optional.of("disk " + at));
  }

  private List<String> failingAt(long at) {
    seconds = at;
    return operations.failing().stream()
        .map(FailingOperation::getSubject)
        .collect(Collectors.toList());
  }

  @Test
  public void aStepThatHangsOnAThreadOfItsOwnIsNamed() {
    long limit = TimeUnit.MILLISECONDS.toNanos(Operations.STEP_HANGS_MILLIS);
    operations.watchSchedulers(() -> Map.of("ticks", limit, "slow", limit - 1));
    assertEquals(
        List.of(new FailingOperation("background", "ticks", 1, 300_000, "The operation hangs")),
        operations.failing());
  }

  @Test
  public void failuresOfOneNoteShowAmongSuccessesOfOthers() {
    for (int at = 0; at <= 30; at++) {
      save(at, at % 15 == 0 ? "broken" : "good", at % 15 != 0);
    }
    assertEquals(
        List.of(new FailingOperation("save", "broken", 3, 30_000, "disk 30")),
        operations.failing());
  }

  @Test
  public void failuresOfDifferentNotesAddUp() {
    save(0, "a", false);
    save(20, "b", false);
    assertEquals(List.of("b"), failingAt(20));
  }

  @Test
  public void aReportEndsAfterASuccessOrWhenNobodyTriesAgain() {
    save(0, "a", false);
    save(10, "a", false);
    assertEquals(List.of("a"), failingAt(55));
    assertEquals(List.of(), failingAt(56));
    save(300, "a", false);
    assertEquals("rare attempts leave no gap", List.of("a"), failingAt(600));
    save(601, "a", true);
    assertEquals(List.of(), failingAt(601));
  }

  @Test
  public void anAttemptThatHangsCountsUntilItEnds() {
    operations.count(
        Kind.SAVE,
        "a",
        () -> {
          save(24, "b", true);
          assertEquals(List.of(), failingAt(24));
          assertEquals(List.of("a"), failingAt(25));
          return null;
        },
        failure -> Optional.empty());
    assertEquals(List.of(), failingAt(25));
  }

  @Test
  public void theTimeOfAKnownOutageDoesNotCount() {
    save(0, "a", false);
    Operations.Attempt waiting = operations.begin(Kind.FORWARD, "host2");
    seconds = 40;
    operations.forget();
    waiting.failed("no answer");
    save(41, "a", false);
    assertEquals(List.of(), failingAt(41));
  }

  @Test
  public void aCauseHasItsRootAndIsOneLine() {
    Operations.Attempt attempt = operations.begin(Kind.START, "md");
    seconds = 25;
    attempt.failed(new IOException("Not\nstarted", new AccessDeniedException("/opt")));
    assertEquals(
        "Not started (java.nio.file.AccessDeniedException: /opt)",
        operations.failing().get(0).getCause());
  }

  @Test
  public void shortOutagesAreNeverReportedAndLongOnesAlways() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      boolean lasting = random.nextBoolean();
      long from = seconds + 1_000;
      long until = from + (lasting ? 30 + random.nextInt(100) : random.nextInt(10));
      for (long at = from; at <= until + 40; at += 1 + random.nextInt(9)) {
        boolean broken = at <= until;
        save(at, "note" + seed, !broken);
        save(at, "other" + seed, !broken || random.nextBoolean());
        if (!lasting || at > until + 10) {
          assertEquals("seed " + seed, List.of(), failingAt(at));
        } else if (broken && at >= from + 10) {
          assertTrue("seed " + seed, failingAt(at).contains("note" + seed));
        }
      }
    }
  }

  @Test
  public void aWebPortWithoutAFreeThreadIsReportedUntilItHasOne() {
    List<Runnable> queue = new ArrayList<>();
    WebProbe probe = new WebProbe(operations, () -> queue::add);
    for (; seconds <= 15; seconds += 5) {
      probe.run();
    }
    assertEquals(List.of("any path"), failingAt(seconds));
    assertEquals(1, queue.size());

    for (; seconds <= 30; seconds += 5) {
      queue.remove(0).run();
      probe.run();
    }
    assertEquals(List.of(), failingAt(seconds));
  }

  @Test
  public void aQuickSecondAttemptDoesNotShortenTheReport() {
    for (int at : List.of(0, 1, 120, 121)) {
      save(at, "a", false);
    }
    assertEquals(List.of("a"), failingAt(239));
  }

  @Test
  public void hourlyFailuresAreReportedUnlessASuccessSeparatesThem() {
    save(0, "a", false);
    save(0, "b", false);
    save(1, "b", true);
    save(3_600, "a", false);
    save(3_600, "b", false);
    assertEquals(List.of("a"), failingAt(4_200));
    assertEquals(List.of(), failingAt(4_201));
  }

  @Test
  public void manyFormerFailuresHideNoNewOne() {
    for (int note = 0; note < 2_000; note++) {
      save(0, "note" + note, false);
    }
    for (int at = 100; at <= 120; at += 20) {
      save(at, "good", true);
      save(at, "broken", false);
    }
    assertEquals(List.of("broken"), failingAt(120));
  }

  @Test
  public void successesOnOneMachineHideNoFailuresOnAnother() {
    for (; seconds <= 30; seconds += 30) {
      operations.begin(Kind.SEND, "python", "host3").failed("no python");
      operations.begin(Kind.SEND, "python", "host1").succeeded();
    }
    assertEquals(List.of("python"), failingAt(60));
    operations.begin(Kind.SEND, "python", "host3").succeeded();
    assertEquals(List.of(), failingAt(60));
  }
}
