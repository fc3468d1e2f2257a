// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

/**
 * Members of Zeppelin that the module uses inside interpreter processes. They are the same in all
 * releases.
 */
final class ProcessServer {

  /** Zeppelin's class, which extends {@code Thread}. */
  static final String TYPE = "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer";

  static final NamedMember GROUP = member("getInterpreterGroup");
  static final NamedMember POOL = member("getResourcePool");
  static final NamedMember CLIENT = member("getIntpEventClient");

  static final String RESEND = "have a process send the output of a running paragraph again";
  static final String JOB = TYPE + "$InterpretJob";
  static final NamedMember MESSAGES =
      NamedMember.field(
          RESEND, "org.apache.zeppelin.interpreter.InterpreterOutput", "resultMessageOutputs");
  static final NamedMember PARTS =
      NamedMember.field(
          RESEND, "org.apache.zeppelin.interpreter.InterpreterResultMessageOutput", "outList");

  static final String PERSONAL = "name the user in the output of a personalised note";
  static final NamedMember OUTPUT_LISTENERS =
      NamedMember.field(
          PERSONAL, "org.apache.zeppelin.interpreter.InterpreterOutput", "outputListeners");

  static final String RECEIVED = "ask a process whether it has received a paragraph";
  static final NamedMember JOBS = NamedMember.field(RECEIVED, TYPE, "runningJobs");
  static final NamedMember JOB_CONTEXT = NamedMember.field(RECEIVED, JOB, "context");
  static final NamedMember JOB_INTERPRETER = NamedMember.field(RECEIVED, JOB, "interpreter");
  static final NamedMember PROGRESS = NamedMember.field(RECEIVED, TYPE, "progressMap");
  static final NamedMember CONTEXT_PROGRESS =
      NamedMember.field(
          RECEIVED, "org.apache.zeppelin.interpreter.InterpreterContext", "progressMap");
  static final NamedMember ABORTED =
      NamedMember.field(RECEIVED, "org.apache.zeppelin.scheduler.Job", "aborted");
  static final NamedMember SCHEDULED =
      NamedMember.field(RECEIVED, "org.apache.zeppelin.scheduler.AbstractScheduler", "jobs");

  private static final String REPORT = "ask a process for its launch and its manager";
  static final NamedMember NAME = NamedMember.field(REPORT, TYPE, "interpreterGroupId");
  static final NamedMember EVENT_HOST = NamedMember.field(REPORT, TYPE, "intpEventServerHost");
  static final NamedMember EVENT_PORT = NamedMember.field(REPORT, TYPE, "intpEventServerPort");

  private static final String REMOTE = "org.apache.zeppelin.interpreter.remote.";
  private static final String HANG_UP = "end the calls of a process to its lost manager";
  static final NamedMember CALLS =
      NamedMember.field(HANG_UP, REMOTE + "RemoteInterpreterEventClient", "remoteClient");
  static final NamedMember IDLE =
      NamedMember.field(HANG_UP, REMOTE + "PooledRemoteClient", "clientPool");
  static final NamedMember CONNECTIONS =
      NamedMember.field(HANG_UP, REMOTE + "PooledRemoteClient", "remoteClientFactory");
  static final NamedMember OPENER =
      NamedMember.field(HANG_UP, REMOTE + "RemoteClientFactory", "supplier");

  static final NamedMember CONNECTOR =
      NamedMember.field(
          "let z.get wait for the next manager of its process",
          "org.apache.zeppelin.resource.DistributedResourcePool",
          "connector");

  private ProcessServer() {}

  /** Returns the thread that is Zeppelin's server for calls to this process. */
  static Thread find() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getClass().getName().equals(TYPE))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("This JVM is not an interpreter process"));
  }

  private static NamedMember member(String name) {
    return new NamedMember(
        "keep the values of a process that another server manages from now on", TYPE, name);
  }
}
