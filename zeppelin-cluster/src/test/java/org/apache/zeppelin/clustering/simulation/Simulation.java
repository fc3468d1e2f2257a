// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.WovenClasses;

/** Runs a scenario with many seeds, several at a time. */
final class Simulation {

  static final long STEPS_OF_A_SEED = 50_000;

  /** Higher than the number of processors, because switches between threads leave these idle. */
  private static final int AT_ONCE = 2 * Runtime.getRuntime().availableProcessors();

  private final Constructor<?> scenario;
  private final long faultSteps;

  /**
   * @param faultSteps the faults of each seed end after this number of steps
   * @param without methods of production classes to disable, see {@link WovenClasses}
   */
  Simulation(Class<? extends LongConsumer> type, long faultSteps, String... without)
      throws ReflectiveOperationException {
    scenario = new WovenClasses(without).loadClass(type.getName()).getConstructor();
    this.faultSteps = faultSteps;
  }

  /** Result of one seed. Immutable. */
  static final class Outcome {
    final long seed;
    final long steps;

    /** Equal for two runs only if all their random decisions were the same. */
    final long fingerprint;

    final Optional<Throwable> failure;
    final Map<String, Long> counts;

    private Outcome(long seed, Scheduler scheduler, Throwable failure) {
      this.seed = seed;
      this.counts = scheduler.counts();
      this.steps = scheduler.steps();
      this.fingerprint = 31 * scheduler.nowNanos() + scheduler.randomLong();
      this.failure = Optional.ofNullable(failure);
    }

    @Override
    public String toString() {
      return "seed "
          + seed
          + ", "
          + steps
          + " steps: "
          + failure.map(Throwable::toString).orElse("all guarantees hold");
    }
  }

  /**
   * Runs this number of seeds, or fewer if a guarantee is broken.
   *
   * @return the results in the order of the seeds
   */
  List<Outcome> run(long firstSeed, long seeds) throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      List<Future<Outcome>> running = new ArrayList<>();
      for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
        long next = seed;
        running.add(threads.submit(() -> run(next)));
      }
      List<Outcome> outcomes = new ArrayList<>();
      for (Future<Outcome> each : running) {
        outcomes.add(each.get());
        if (each.get().failure.isPresent()) {
          break;
        }
      }
      return outcomes;
    } finally {
      threads.shutdownNow();
    }
  }

  Outcome run(long seed) throws InterruptedException {
    // Which faults a run can find depends on these two values, so they differ between seeds.
    Random random = new Random(seed);
    int switchPercent = 1 + random.nextInt(50);
    int stepNanos = 1 << 10 + random.nextInt(12);
    Scheduler scheduler = new Scheduler(seed, switchPercent, stepNanos);
    Throwable failure = scheduler.run(scheduler.machine("world"), this::play);
    return new Outcome(seed, scheduler, failure);
  }

  private void play() {
    try {
      ((LongConsumer) scenario.newInstance()).accept(faultSteps);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
