// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends interpreter processes of this machine. A process gets time to close its interpreters, which
 * end their own processes, such as Python, and delete temporary files. If it does not end, it is
 * killed with SIGKILL. The methods that end a process return after 9 s at most.
 */
final class ProcessTermination {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessTermination.class);

  /**
   * With Zeppelin's own 2.5 s, all waits together are shorter than the timeout of a call between
   * servers.
   */
  static final long WAIT_SECONDS = 3;

  private ProcessTermination() {}

  /** Ends a process that has already received a shutdown request. */
  static void afterShutdown(ProcessHandle process) {
    if (!ends(process)) {
      terminate(process);
    }
  }

  /** Ends a process that has received no shutdown request, with SIGTERM first, and its children. */
  static void terminate(ProcessHandle process) {
    List<ProcessHandle> children = descendants(process);
    process.destroy();
    if (!ends(process)) {
      LOGGER.warn("Kill interpreter process pid={}", process.pid());
      kill(process);
      if (!ends(process)) {
        LOGGER.error("Interpreter process cannot be killed pid={}", process.pid());
      }
    }
    children.stream().filter(ProcessHandle::isAlive).forEach(ProcessTermination::kill);
  }

  /** Sends SIGTERM to all at once, and SIGKILL to those that do not end. */
  static void terminateAll(Collection<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroy);
    completes(
        CompletableFuture.allOf(
            processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new)));
    processes.forEach(ProcessTermination::kill);
  }

  /** Sends SIGKILL to a process and its children. Does not wait. */
  static void kill(ProcessHandle process) {
    List<ProcessHandle> children = descendants(process);
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /** Call before the process ends, because its children then get another parent. */
  private static List<ProcessHandle> descendants(ProcessHandle process) {
    return process.isAlive() ? process.descendants().collect(Collectors.toList()) : List.of();
  }

  /**
   * Waits for the process to end; false when it still runs afterwards. An interrupt does not
   * shorten the wait, because a server that stops interrupts its threads.
   */
  private static boolean ends(ProcessHandle process) {
    return completes(process.onExit());
  }

  /**
   * Calls a process that may hang, on another thread.
   *
   * @return false if the call has not returned within 3 s
   */
  static boolean returns(String threadName, Runnable call) {
    CompletableFuture<Void> returned = new CompletableFuture<>();
    DaemonThreads.start(
        threadName,
        () -> {
          try {
            call.run();
          } catch (RuntimeException e) {
            LOGGER.warn("Call to interpreter process failed", e);
          } finally {
            returned.complete(null);
          }
        });
    return completes(returned);
  }

  private static boolean completes(Future<?> event) {
    try {
      Uninterruptibles.getUninterruptibly(event, WAIT_SECONDS, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException | ExecutionException e) {
      return false;
    }
  }
}
