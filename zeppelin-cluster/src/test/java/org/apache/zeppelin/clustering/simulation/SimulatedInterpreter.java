// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** An interpreter group that all runs share: its process, its one session, and its manager. */
final class SimulatedInterpreter {
  static final String SESSION = "session";
  private static final int LONGEST_NANOS = 600_000_000;

  final SimulatedProcess process = new SimulatedProcess(LONGEST_NANOS);
  final String group;

  /** By note and paragraph. Without an id, a process finds only this job. */
  final Map<String, String> lastJobs = new HashMap<>();

  /** The restarts of the session that have begun. Each one drops the jobs on their way. */
  int restarts;

  /** The restarts that have replaced the session. */
  int session;

  private final String className;
  private String managerSession = "";

  /** The server that restarts the session; null if none does. */
  private Machine closing;

  SimulatedInterpreter(String group, String className) {
    this.group = group;
    this.className = className;
  }

  /** Some processes cannot read the module's jar. */
  static boolean takesIds(long epoch) {
    return epoch % 4 != 0;
  }

  /** Every second process starts on the machine of the one before. */
  static String hostOf(long epoch) {
    return "host" + epoch / 2;
  }

  /** Waits for the end of a restart. The caller takes over from a lost manager. */
  Variables open(long epoch, Metadata metadata, String ownSession) {
    if (metadata.local().session(managerSession).isEmpty()) {
      managerSession = ownSession;
    }
    while (isClosing()) {
      Scheduler.current().await(() -> !isClosing(), TimeUnit.MINUTES.toNanos(1));
    }
    RunningProcess running =
        new RunningProcess(
            group, epoch, "manager", managerSession, hostOf(epoch), 1, PropertyDiffs.none());
    return new Variables(running, SESSION, className, false, any -> Optional.empty());
  }

  private boolean isClosing() {
    return closing != null && !closing.crashed();
  }

  void kill() {
    Trace.say("the process of " + group + " is killed");
    process.replace();
  }

  /** Does what {@code ProcessUse.closeSessionHere} does to a process with further sessions. */
  void restartSession(Metadata metadata) {
    if (isClosing()) {
      return;
    }
    Trace.say("the session of " + group + " is restarted");
    closing = Scheduler.here();
    restarts++;
    try {
      new ProcessEnds(metadata).sessionEnds(new ProcessRef(group, process.epoch()), SESSION);
      session++;
    } finally {
      closing = null;
    }
  }
}
