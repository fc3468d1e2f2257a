// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the clients on threads of their own, round after round, until {@link #stop}. */
final class Work {

  private final Findings findings;
  private final int pauseFactor;
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final List<Thread> threads = new ArrayList<>();

  /**
   * @param pauseFactor multiplies the pauses of all clients
   */
  Work(Findings findings, int pauseFactor) {
    this.findings = findings;
    this.pauseFactor = pauseFactor;
  }

  /** One round of a client. If it fails, the client continues with the next one. */
  interface Round {
    void run() throws Exception;
  }

  void repeat(String name, long pauseMillis, Round round) {
    Thread thread =
        new Thread(
            () -> {
              try {
                while (!stopped.get()) {
                  once(name, round);
                  TimeUnit.MILLISECONDS.sleep(pauseFactor * pauseMillis);
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              } catch (Error e) {
                // The guarantees that this client checks are no longer checked.
                findings.violation("all clients run to the end", name + " failed: " + e);
                throw e;
              }
            },
            name);
    threads.add(thread);
    thread.start();
  }

  private void once(String name, Round round) throws InterruptedException {
    try {
      round.run();
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception | AssertionError e) {
      // Calls can fail during faults. That violates no guarantee.
      findings.count("rounds that failed: " + name.replaceAll("-[0-9]+$", ""));
      if (findings.figure("rounds that failed: " + name.replaceAll("-[0-9]+$", "")) == 1) {
        findings.say("first failure of " + name + ": " + e);
        e.printStackTrace();
      }
    }
  }

  /**
   * Ends all clients after their current round. Interrupts the rounds that exceed the time limit.
   */
  void stop(int seconds) throws InterruptedException {
    stopped.set(true);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (Thread each : threads) {
      each.join(Math.max(1, (end - System.nanoTime()) / 1_000_000));
      each.interrupt();
    }
  }
}
