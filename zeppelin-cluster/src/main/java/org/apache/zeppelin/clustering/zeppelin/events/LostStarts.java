// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;

/**
 * Finds out whether a {@code z.run} or {@code z.runNote} of a job may have failed. A process
 * without the module's jar only logs that. Thread-safe.
 *
 * <p>No answer of a server can make such code fail, so the job keeps its success and gets a
 * warning. If a call has failed at a server, the warning is in the result and the run. If the job
 * has only lost its manager, owner or connection, the result stays unchanged. A warning can be
 * needless, because the code may have made no call. A call that fails after the end of its job is
 * only in the log of the process.
 */
public final class LostStarts {
  private static final int REMEMBERED_PARAGRAPHS = 1_000;

  private final InterpreterCluster cluster;
  private final EventCalls calls;

  /** By the ids of the calling note and paragraph. Guarded by this. */
  private final Map<List<String>, Integer> failures =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED_PARAGRAPHS)
          .<List<String>, Integer>build()
          .asMap();

  LostStarts(InterpreterCluster cluster, EventCalls calls) {
    this.cluster = cluster;
    this.calls = calls;
  }

  /** Notifies the server of the calling job. A call does not name its note, so clones count too. */
  void failed(String group, String paragraphId) {
    for (String noteId : cluster.runs().ofProcesses().notesOf(group, paragraphId)) {
      cluster
          .runs()
          .otherServerOf(noteId, paragraphId)
          .ifPresentOrElse(
              server -> reaches(server, noteId, paragraphId), () -> add(noteId, paragraphId));
    }
  }

  synchronized void add(String noteId, String paragraphId) {
    failures.put(List.of(noteId, paragraphId), count(noteId, paragraphId) + 1);
  }

  /** How many calls of the paragraph have failed at a server. */
  public synchronized int count(String noteId, String paragraphId) {
    return failures.getOrDefault(List.of(noteId, paragraphId), 0);
  }

  /**
   * Call this before a job is sent, and the result after its answer. That call can block. It is
   * true if the process has lost its manager, to which it sends all its calls.
   */
  public BooleanSupplier watchManager(RunningProcess process) {
    String group = process.interpreterGroupId();
    // The local state may lack a new process.
    String before = managerSession(group).orElse(process.managerSession());
    return () -> isUnreachable(group) || !managerSession(group).orElse(before).equals(before);
  }

  /** A short job ends before the cluster has replaced a lost manager. */
  private boolean isUnreachable(String group) {
    Optional<String> manager = cluster.processes().otherManagerOf(group);
    return manager.isPresent() && !reaches(manager.get(), group, "");
  }

  private Optional<String> managerSession(String group) {
    return cluster.processes().running(group).map(ProcessEntry::getManagerSession);
  }

  private boolean reaches(String server, String about, String paragraphId) {
    try {
      calls.signal(server, about, paragraphId);
      return true;
    } catch (TException e) {
      return false;
    }
  }
}
