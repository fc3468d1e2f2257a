// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/** Starts and stops interpreter processes through this server's Zeppelin. Thread-safe. */
public interface LocalInterpreters {

  /** The groups that use the processes. */
  LocalGroups groups();

  /**
   * Starts the group's process with Zeppelin's launcher and waits until the process has registered.
   *
   * @throws IOException with the output of the process if it failed; no process is left behind
   */
  LocalProcess start(GroupRequest request, long epoch) throws IOException;

  /**
   * True if the setting has not changed between the creation of the request and the claim.
   *
   * @param epoch epoch of the claim
   * @throws IOException when this server does not apply the log up to the claim in time
   */
  boolean upToDate(GroupRequest request, long epoch) throws IOException;

  /**
   * Takes over a process whose manager is lost. The process then reports to this server.
   *
   * @param lost false if the manager hands the process over instead
   * @throws IOException when the process has ended or does not answer
   */
  LocalProcess adopt(ProcessEntry process, boolean lost) throws IOException;

  /**
   * Asks the process at the address of the entry who it is. Changes nothing in it.
   *
   * @return empty if it cannot tell, because it lacks the module's jar or has no interpreter
   * @throws IOException when it does not answer
   */
  Optional<ProcessReport> report(ProcessEntry process) throws IOException;

  /**
   * Like {@link #report}, but the process asks at this server's event port instead of its
   * manager's.
   *
   * @param host as the process resolves it; empty for the host to which it sends its events
   */
  Optional<ProcessReport> callBack(ProcessEntry process, String host) throws IOException;

  /** False if the process should run on this host but its pid belongs to another process. */
  boolean plausible(ProcessEntry process);

  /** Checks the pid and the address of a process that this server does not manage. Blocks. */
  Probe.Outcome probe(ProcessEntry process);

  /** False if this machine has no such process under its pid, whatever its address is. */
  boolean runsHere(ProcessEntry process);

  /**
   * Checks that this server can connect to a process that another server manages.
   *
   * @param managerHost host of the manager
   * @throws IOException when the address cannot be used from here; the message names the settings
   *     to change
   */
  void requireReachable(ProcessEntry process, String managerHost) throws IOException;

  /** Running processes on this machine that this server launched, including before a restart. */
  List<LaunchedProcess> launched();

  /** Terminates such a process immediately. */
  void end(LaunchedProcess process);

  /**
   * Ends a process whose manager is lost: sends it a shutdown request and, if it runs on this
   * machine, kills it by its pid. Returns when the process no longer accepts connections.
   *
   * @throws IOException with the reason when the process may still run
   */
  void retire(ProcessEntry process) throws IOException;

  /**
   * True if the process would be an application of a resource manager. Its {@link #start} must then
   * end at an interrupt.
   */
  default boolean isApplication(GroupRequest request) {
    return false;
  }

  /** Empty if this server has no client for it. */
  default Optional<ResourceManager> resourceManager() {
    return Optional.empty();
  }

  /** True if this server has started the process, and a local dependency has changed since. */
  default boolean hasOldLibraries(ProcessRef process) {
    return false;
  }
}
