// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Tells a person what a command is doing while it blocks: at once, and then every 5 s from its own
 * thread. Needs no logging library, because the command line has none.
 */
public final class ProgressLines implements AutoCloseable {

  private static final long PERIOD_MILLIS = 5_000;

  private final Thread thread;

  /** Finds out how far the work is. */
  @FunctionalInterface
  public interface Step {

    /** Returns an empty text if the step is unknown. The line then repeats the title. */
    String read() throws InterruptedException;
  }

  public ProgressLines(String title, Step step, Consumer<String> out) {
    this(title, step, out, PERIOD_MILLIS);
  }

  ProgressLines(String title, Step step, Consumer<String> out, long periodMillis) {
    out.accept(Words.printable(title + " ..."));
    thread = new Thread(() -> repeat(title, step, out, periodMillis), "progress");
    thread.start();
  }

  private static void repeat(String title, Step step, Consumer<String> out, long periodMillis) {
    long start = System.nanoTime();
    try {
      while (true) {
        TimeUnit.MILLISECONDS.sleep(periodMillis);
        String text = step.read();
        String time = Words.time(Duration.ofNanos(System.nanoTime() - start));
        out.accept(Words.printable((text.isEmpty() ? title : text) + " (" + time + ")"));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns after the last line. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
