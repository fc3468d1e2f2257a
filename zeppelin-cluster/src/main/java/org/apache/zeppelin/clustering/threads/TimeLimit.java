// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Asks a file system that may hang. No interrupt ends such a call, so its thread stays behind. */
public final class TimeLimit {

  private TimeLimit() {}

  /** Empty if there is no answer in time. */
  public static <T> Optional<T> ask(long seconds, Supplier<T> question) {
    FutureTask<T> answer = new FutureTask<>(question::get);
    DaemonThreads.start("cluster-file-question", answer);
    try {
      return Optional.of(Uninterruptibles.getUninterruptibly(answer, seconds, TimeUnit.SECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      throw new UncheckedExecutionException(e.getCause());
    }
  }
}
