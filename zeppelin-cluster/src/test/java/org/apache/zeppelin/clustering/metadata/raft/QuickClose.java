// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Saves a second for each stop of a server. Ratis waits that long for its idle log writer, after it
 * has ended the thread that applies the log.
 */
public final class QuickClose {

  private QuickClose() {}

  public static void of(MetadataServer server) {
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    String member = RaftOptions.peerId(server.metadata().serverId()) + "@";
    Optional<Thread> applier = find(threads, member, "StateMachineUpdater");
    Optional<Thread> writer = find(threads, member, "SegmentedRaftLogWorker");
    if (applier.isPresent() && writer.isPresent()) {
      DaemonThreads.start(
          "quick-close",
          () -> {
            Uninterruptibles.joinUninterruptibly(applier.get());
            if (writer.get().getState() == Thread.State.TIMED_WAITING) {
              writer.get().interrupt();
            }
          });
    }
    server.close();
  }

  private static Optional<Thread> find(Set<Thread> threads, String member, String task) {
    return threads.stream()
        .filter(thread -> thread.getName().startsWith(member) && thread.getName().endsWith(task))
        .findAny();
  }
}
