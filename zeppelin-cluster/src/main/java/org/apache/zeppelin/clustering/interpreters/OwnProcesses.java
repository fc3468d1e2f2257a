// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/**
 * The running processes that this server manages, for the checks of idle processes. Thread-safe.
 */
public final class OwnProcesses {

  private final ManagedProcesses managed;
  private final ProcessManager manager;

  OwnProcesses(ManagedProcesses managed, ProcessManager manager) {
    this.managed = managed;
    this.manager = manager;
  }

  /** Without those that are being stopped. */
  public List<Entry> entries() {
    return managed.all().stream()
        .filter(process -> !process.stopping())
        .map(ManagedProcess::entry)
        .collect(Collectors.toList());
  }

  /** Changes before any server sends a run to the process; -1 if it is not managed here. */
  public long uses(ProcessRef ref) {
    return get(ref).map(ManagedProcess::runsBegun).orElse(-1L);
  }

  /** Counts a use without a run. Returns false if it is too late. */
  public boolean touch(ProcessRef ref) {
    Optional<ManagedProcess> process = get(ref);
    process.ifPresent(ManagedProcess::runBegins);
    return process.filter(p -> !p.stopping()).isPresent();
  }

  /**
   * Refuses all further runs, unless one has begun. The caller must then let all servers forget the
   * process, and run the result, which blocks until the process has ended.
   *
   * @param usesBefore what {@link #uses} returned when the process was idle
   * @param with is committed together with the announcement of the stop
   */
  public Optional<Runnable> beginStop(
      ProcessRef ref, long usesBefore, String why, List<Command> with) {
    return get(ref)
        .filter(process -> process.beginStop(usesBefore))
        .map(process -> () -> manager.endForgotten(process, why, with));
  }

  private Optional<ManagedProcess> get(ProcessRef ref) {
    return managed.get(ref.getInterpreterGroupId()).filter(p -> p.epoch() == ref.getEpoch());
  }
}
