// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.effects.Batch;
import org.apache.zeppelin.clustering.effects.Effect;
import org.apache.zeppelin.clustering.effects.EffectRules;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;
import org.junit.rules.TemporaryFolder;

/**
 * Users start, queue, call, edit and cancel paragraphs while servers fail. {@link EffectRules}
 * judges by what the paragraphs have written. The seed repeats actions and faults, but not their
 * timing.
 *
 * <p>A further user action goes into {@code TrialUser.Habit}, a fault into {@code
 * EffectCluster.Fault}, and a fixed case into {@code StartedCodeIT}. The journal is kept with the
 * logs of server 1.
 */
public class RunTrialIT {
  private static final long SEED = Long.getLong("trial.seed", 1);

  private static final int RUNS = Integer.getInteger("trial.runs", 100);
  private static final int FAULTS = Integer.getInteger("trial.faults", 2);
  private static final int USERS = 4;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final ErrorCollector errors = new ErrorCollector();

  private final Random random = new Random(SEED);
  private final List<TrialUser> users = new ArrayList<>();
  private final List<Future<?>> work = new ArrayList<>();
  private final AtomicInteger runs = new AtomicInteger();

  /** Users pause at this number of runs, so that each fault gets its share. */
  private volatile int allowed;

  private volatile boolean over;

  @Test
  public void startedCodeRunsOnceAndItsOutcomeIsTrue() throws Exception {
    assumeTrue("needs root, chromedriver, nginx and haproxy", Office.isPossible());
    ExecutorService threads = Executors.newCachedThreadPool();
    try (EffectCluster cluster = new EffectCluster(folder.getRoot().toPath())) {
      cluster.open(
          "zeppelin.notebook.cron.enable=true",
          "zeppelin.cluster.runs.history.count=1000",
          // All machines share the journal, so no run needs to wait for its home.
          "zeppelin.cluster.placement.policy=least-loaded",
          "zeppelin.cluster.note.move.ms=2000");
      addInterpreter(cluster, EffectCluster.SHELL);
      for (int i = 0; i < USERS; i++) {
        String name = i % 2 == 0 ? "ann" : "bob";
        addInterpreter(cluster, "queue" + i);
        users.add(
            new TrialUser(
                cluster, name, "queue" + i, i < 2 ? cluster.page(name) : null, random.nextLong()));
      }
      TrialSchedule schedule = new TrialSchedule(cluster);
      users.forEach(user -> work.add(threads.submit(() -> play(cluster, user))));
      // Whatever fails here, the effects are still judged.
      errors.checkSucceeds(
          () -> {
            try (HealthWitness health = new HealthWitness(cluster.ann, Office.SERVERS)) {
              return disturb(cluster, health);
            }
          });
      over = true;
      work.forEach(each -> errors.checkSucceeds(each::get));
      List<Batch> batches = new ArrayList<>();
      errors.checkSucceeds(() -> batches.addAll(schedule.end()));
      users.forEach(user -> batches.addAll(user.batches));
      List<Effect> journal =
          cluster.effects().stream().map(schedule::identify).collect(Collectors.toList());
      errors.checkSucceeds(() -> judge(batches, journal));
    } finally {
      threads.shutdownNow();
    }
  }

  /** No user restarts the interpreter, so all its processes must have this configuration. */
  private static void addInterpreter(EffectCluster cluster, String name) throws Exception {
    cluster.addInterpreter(name, "");
    cluster.ann.run(1, "%" + name + ".conf\nTARGET_DB staging").success();
  }

  private Void play(EffectCluster cluster, TrialUser user) throws Exception {
    user.prepare();
    runs.incrementAndGet();
    while (true) {
      cluster.ann.await("the next fault", 600, 50, runs::get, count -> over || count < allowed);
      if (over) {
        return null;
      }
      runs.addAndGet(user.play());
    }
  }

  private Void disturb(EffectCluster cluster, HealthWitness health) throws Exception {
    List<EffectCluster.Fault> deck = Arrays.asList(EffectCluster.Fault.values());
    int share = RUNS / (FAULTS + 1);
    awaitRuns(cluster, USERS);
    for (int i = 0; i < FAULTS; i++) {
      if (i > 0 && i % deck.size() == 0) {
        Collections.shuffle(deck, random);
      }
      EffectCluster.Fault fault = deck.get(i % deck.size());
      // The first faults hit the process that all users need.
      int offset = i < 2 ? 0 : random.nextInt(Office.SERVERS);
      int server = 1 + (machineOfShell(cluster) - 1 + offset) % Office.SERVERS;
      int before = Math.max(runs.get(), i * share);
      allowed = before + Math.max(share, 40);
      awaitRuns(cluster, before + 1 + random.nextInt(12));
      // The fault hits cancels, long paragraphs with queues, or the starts and ends of short ones.
      CompletableFuture<Void> begun = new CompletableFuture<>();
      if (i % 3 == 0) {
        prepareCancels(cluster, begun);
      } else if (i % 3 == 1) {
        holdJobs(cluster);
      }
      System.out.println(
          Instant.now()
              + " fault "
              + (i + 1)
              + " after "
              + runs
              + " runs: "
              + fault
              + " "
              + server);
      long begin = System.nanoTime();
      try {
        cluster.begin(fault, server);
        begun.complete(null);
        if (fault == EffectCluster.Fault.UNPLUG) {
          cluster.awaitLoss(server);
        }
      } finally {
        begun.complete(null);
        cluster.openGate(EffectCluster.ALL);
        cluster.end(fault, server);
        health.fault(begin, server);
      }
    }
    allowed = RUNS;
    awaitRuns(cluster, RUNS);
    return null;
  }

  /** Waits until each user has jobs to cancel. Some may wait for the jobs of another one. */
  private void prepareCancels(EffectCluster cluster, CompletableFuture<Void> fault)
      throws Exception {
    users.forEach(user -> user.fault = fault);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
    cluster.ann.await(
        "jobs to cancel",
        () -> users.stream().allMatch(user -> user.awaitsFault),
        all -> all || System.nanoTime() - end > 0);
  }

  /** Waits until each user can be in the middle of a job. Some may pause, or wait for a process. */
  private static void holdJobs(EffectCluster cluster) throws Exception {
    int known = cluster.effects().size();
    cluster.closeGate(EffectCluster.ALL);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
    cluster.ann.await(
        "held jobs",
        () ->
            cluster.effects().stream()
                .skip(known)
                .filter(each -> each.kind.equals("start"))
                .count(),
        starts -> starts >= USERS || System.nanoTime() - end > 0);
  }

  private static int machineOfShell(EffectCluster cluster) throws IOException {
    return cluster.effects().stream()
        .filter(effect -> effect.interpreter.equals(EffectCluster.SHELL))
        .reduce((earlier, later) -> later)
        .map(effect -> Integer.parseInt(effect.machine.replace("machine", "")))
        .orElseThrow();
  }

  private void awaitRuns(EffectCluster cluster, int count) throws Exception {
    while (runs.get() < count) {
      assertFalse("a user has given up", work.stream().anyMatch(Future::isDone));
      int before = runs.get();
      cluster.ann.await("another run", 120, 50, runs::get, now -> now > before || now >= count);
    }
  }

  private Void judge(List<Batch> batches, List<Effect> journal) {
    Map<Batch.Verdict, Integer> verdicts = new TreeMap<>();
    batches.forEach(
        batch -> batch.jobs.forEach(job -> verdicts.merge(job.verdict, 1, Integer::sum)));
    String summary =
        "seed " + SEED + ", " + runs + " runs, " + FAULTS + " faults, jobs " + verdicts;
    System.out.println(summary);
    Map<EffectRules.Defect, Integer> counts = new TreeMap<>();
    // Often only the message is left of a run on another machine.
    StringBuilder message = new StringBuilder(summary);
    EffectRules.check(batches, journal)
        .forEach(
            (defect, cases) -> {
              counts.put(defect, cases.size());
              cases.stream().limit(20).forEach(each -> System.out.println(defect + ": " + each));
              message.append("\n").append(defect).append(": ").append(cases.get(0));
            });
    assertEquals(message + "\nThe output has all cases", Map.of(), counts);
    assertTrue(summary, verdicts.getOrDefault(Batch.Verdict.SUCCEEDED, 0) > RUNS / 2);
    return null;
  }
}
