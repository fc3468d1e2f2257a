// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares one search among the threads of this server that need the same process. The first thread
 * searches; the others get its result or its error.
 */
final class SingleFlight {

  private static final Logger LOGGER = LoggerFactory.getLogger(SingleFlight.class);

  private final ProcessFinder finder;
  private final ProcessStarts starts;
  private final Map<String, Flight> byGroup = new ConcurrentHashMap<>();

  SingleFlight(ProcessFinder finder, ProcessStarts starts) {
    this.finder = finder;
    this.starts = starts;
  }

  RunningProcess find(GroupRequest request, WaitListener listener) throws IOException {
    Flight mine = new Flight(false);
    Flight flight = byGroup.putIfAbsent(request.interpreterGroupId(), mine);
    if (flight != null && flight.warm) {
      flight.process.join();
      return find(request, listener);
    }
    if (flight != null) {
      flight.join(listener);
      return result(flight);
    }
    mine.join(listener);
    try {
      mine.process.complete(finder.find(request, mine::tell));
    } catch (IOException | RuntimeException | Error e) {
      mine.process.completeExceptionally(e);
    } finally {
      byGroup.remove(request.interpreterGroupId(), mine);
    }
    return result(mine);
  }

  /**
   * Starts a warm process, unless a thread searches for the process. Threads that come later search
   * after this start, so they get its process, but never its error.
   */
  Optional<RunningProcess> startWarm(GroupRequest request, String server, long keepMillis)
      throws IOException {
    Flight mine = new Flight(true);
    if (byGroup.putIfAbsent(request.interpreterGroupId(), mine) != null) {
      return Optional.empty();
    }
    try {
      return starts.claimWarm(request, server, keepMillis);
    } finally {
      byGroup.remove(request.interpreterGroupId(), mine);
      mine.process.complete(null);
    }
  }

  private static RunningProcess result(Flight flight) throws IOException {
    try {
      return flight.process.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException) {
        throw (IOException) e.getCause();
      }
      if (e.getCause() instanceof RuntimeException) {
        throw (RuntimeException) e.getCause();
      }
      throw e;
    }
  }

  private static final class Flight {
    private final CompletableFuture<RunningProcess> process = new CompletableFuture<>();
    private final List<WaitListener> listeners = new CopyOnWriteArrayList<>();
    private final boolean warm;
    private volatile String reason;

    Flight(boolean warm) {
      this.warm = warm;
    }

    void join(WaitListener listener) {
      listeners.add(listener);
      String waitingFor = reason;
      if (waitingFor != null) {
        tell(listener, waitingFor);
      }
    }

    void tell(String waitingFor) {
      reason = waitingFor;
      listeners.forEach(l -> tell(l, waitingFor));
    }

    /** A paragraph that was removed meanwhile must not end the search for the others. */
    private static void tell(WaitListener listener, String waitingFor) {
      try {
        listener.waiting(waitingFor);
      } catch (RuntimeException e) {
        LOGGER.info("Reason for waiting not shown in a paragraph", e);
      }
    }
  }
}
