// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks with the manager whether the process of an entry still runs. */
final class ProcessVerifier {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessVerifier.class);

  enum Verdict {
    ALIVE,
    /** The process has ended but its entry still exists. */
    GONE,
    /** The manager has an open session but does not answer. */
    UNKNOWN
  }

  private final String serverId;
  private final Peers peers;
  private final ManagedProcesses managed;
  private final Predicate<ProcessEntry> plausible;
  private final long callTimeoutMillis;

  /**
   * @param plausible false if the process should run on this host but its pid belongs to another
   *     process
   */
  ProcessVerifier(
      String serverId,
      Peers peers,
      ManagedProcesses managed,
      Predicate<ProcessEntry> plausible,
      long callTimeoutMillis) {
    this.serverId = serverId;
    this.peers = peers;
    this.managed = managed;
    this.plausible = plausible;
    this.callTimeoutMillis = callTimeoutMillis;
  }

  Verdict verify(Entry entry) {
    ProcessEntry process = entry.getValue().getProcess();
    ProcessRef ref = RunningProcess.of(entry).ref();
    try {
      if (process.getManager().equals(serverId)) {
        managed.require(ref);
      } else {
        peers.callIdempotent(
            process.getManager(),
            callTimeoutMillis,
            RpcCall.of(client -> client.checkProcess(ref)));
      }
    } catch (StaleException e) {
      LOGGER.info(
          "Interpreter process has ended, its entry still exists entry={}: {}",
          entry.getKey(),
          e.getMessage());
      return Verdict.GONE;
    } catch (TException e) {
      LOGGER.warn(
          "Process check failed manager={} entry={}", process.getManager(), entry.getKey(), e);
      return Verdict.UNKNOWN;
    }
    if (!plausible.test(process)) {
      LOGGER.warn(
          "Pid of the entry belongs to another process entry={} pid={}",
          entry.getKey(),
          process.getPid());
      return Verdict.GONE;
    }
    return Verdict.ALIVE;
  }
}
