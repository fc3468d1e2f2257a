// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the session listeners in order on one thread. If one throws an exception, the others are
 * still called.
 */
final class SessionEvents implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SessionEvents.class);

  private final List<SessionListener> listeners = new CopyOnWriteArrayList<>();
  // Its thread stays: without the end of an event, this server opens no other session.
  private final ExecutorService thread = DaemonThreads.scheduler("zeppelin-cluster-session-events");

  void add(SessionListener listener) {
    listeners.add(listener);
  }

  void tell(Consumer<SessionListener> event) {
    tell(event, () -> {});
  }

  /**
   * @param then runs after every listener has returned
   */
  void tell(Consumer<SessionListener> event, Runnable then) {
    DaemonThreads.offer(
        thread,
        () -> {
          listeners.forEach(listener -> tell(listener, event));
          then.run();
        });
  }

  private static void tell(SessionListener listener, Consumer<SessionListener> event) {
    try {
      event.accept(listener);
    } catch (RuntimeException | Error e) {
      LOG.error("Session listener failed", e);
    }
  }

  @Override
  public void close() {
    DaemonThreads.end(thread);
  }
}
