// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.Servers;

/**
 * Adds processes to the metadata that ran before this server was in a cluster. Their entries name
 * no open session, so they are taken over like those of a lost manager. Thread-safe.
 */
public final class ProcessImport {

  private final Metadata metadata;
  private final Servers servers;
  private final Supervisor supervisor;
  private final long waitMillis;
  private final Map<String, CompletableFuture<Void>> pending = new ConcurrentHashMap<>();

  ProcessImport(Metadata metadata, Servers servers, Supervisor supervisor, long waitMillis) {
    this.metadata = metadata;
    this.servers = servers;
    this.supervisor = supervisor;
    this.waitMillis = waitMillis;
  }

  /** Until {@link #end}, this server starts no process for the group and gives up no run in it. */
  public void begin(String interpreterGroupId) {
    pending.putIfAbsent(interpreterGroupId, new CompletableFuture<>());
  }

  public void end(String interpreterGroupId) {
    Optional.ofNullable(pending.remove(interpreterGroupId)).ifPresent(done -> done.complete(null));
  }

  void await(String interpreterGroupId) throws IOException {
    CompletableFuture<Void> done = pending.get(interpreterGroupId);
    if (done != null) {
      ProcessFinder.await(done, waitMillis);
    }
  }

  /**
   * Commits the process and begins its takeover. Can be repeated after a timeout.
   *
   * @param process needs its group, setting, address and pid
   * @return false if the group has another process, or another group has this address
   */
  public boolean add(ProcessEntry process) {
    String group = process.getInterpreterGroupId();
    Optional<Row<ProcessEntry>> present =
        Blocking.await(metadata.rows(Schema.PROCESSES)).stream()
            .filter(entry -> hasAddress(entry, process))
            .findFirst();
    if (present.isPresent()) {
      return present.get().id().equals(group);
    }
    ProcessEntry unmanaged =
        process
            .deepCopy()
            .setUserName("")
            .setNoteId("")
            .setState(ProcessState.RUNNING)
            .setManager(servers.id())
            .setManagerSession("");
    Blocking.await(metadata.commit(List.of(Schema.PROCESSES.set(group, 0, unmanaged))));
    Optional<Row<ProcessEntry>> added =
        Blocking.await(metadata.row(Schema.PROCESSES, group))
            .filter(entry -> hasAddress(entry, process));
    supervisor.tick();
    return added.isPresent();
  }

  private static boolean hasAddress(Row<ProcessEntry> entry, ProcessEntry process) {
    ProcessEntry other = entry.value();
    return process.getHost().equals(other.getHost()) && process.getPort() == other.getPort();
  }
}
