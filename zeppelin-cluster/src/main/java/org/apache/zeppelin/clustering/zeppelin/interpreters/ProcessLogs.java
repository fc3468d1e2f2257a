// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;

/**
 * Finds the log files of interpreter processes on this machine. Zeppelin's start script gives each
 * process the path of its log file on the command line.
 */
public final class ProcessLogs {

  private static final String OPTION = "-Dzeppelin.log.file=";

  private final Function<String, Optional<ProcessEntry>> running;
  private final Machine machine;

  /**
   * @param running returns the running process of an interpreter group
   */
  public ProcessLogs(Function<String, Optional<ProcessEntry>> running, Machine machine) {
    this.running = running;
    this.machine = machine;
  }

  /**
   * Returns the path as the process names it, which is not trustworthy.
   *
   * @throws RefusedException if the log is not on this machine; the message says where it is
   */
  public Path file(String interpreterGroupId) throws RefusedException {
    ProcessEntry process =
        running
            .apply(interpreterGroupId)
            .orElseThrow(
                () -> new RefusedException("No process of " + interpreterGroupId + " is running"));
    if (process.isExisting()) {
      throw new RefusedException(
          "An administrator started the process of "
              + interpreterGroupId
              + ". Its log is where it was started, on host "
              + process.getHost());
    }
    if (process.getPid() == 0) {
      throw new RefusedException(
          "The process of "
              + interpreterGroupId
              + " runs in a container or in YARN, on host "
              + process.getHost()
              + ". Read its log there, for example with kubectl logs, docker logs or yarn logs");
    }
    if (!machine.has(process.getHost())
        || !ProcessIdentity.mayBe(process.getPid(), interpreterGroupId)) {
      throw new RefusedException(
          "The log of the process of " + interpreterGroupId + " is on host " + process.getHost());
    }
    return ProcessIdentity.option(process.getPid(), OPTION)
        .map(Path::of)
        .orElseThrow(
            () ->
                new RefusedException(
                    "The log file of the process of "
                        + interpreterGroupId
                        + " is unknown: pid "
                        + process.getPid()
                        + " has no visible option "
                        + OPTION));
  }
}
