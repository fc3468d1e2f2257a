// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.clustering.probe.Probe;

/** An interpreter process that this server started or took over. Thread-safe. */
public interface LocalProcess {

  String host();

  int port();

  /**
   * Process id on this machine. It is 0 if the process runs elsewhere, such as in a container, or
   * was started by an administrator. Such a process is checked at intervals.
   */
  long pid();

  /** True if an administrator started the process and the setting only names its address. */
  boolean existing();

  /** True if this server has launched the process so that it cannot reach the server's files. */
  default boolean isConfined() {
    return false;
  }

  /** True if the module's small jar is not on the class path of the process. */
  default boolean lacksJar() {
    return false;
  }

  /** Checks whether the process lives. Without a pid, this can block for a second. */
  Probe.Outcome probe();

  /** Differences between the properties at the launch and those of the interpreter setting. */
  PropertyDiff properties();

  /** Completes when the process has ended for any reason; never completes without a pid. */
  CompletionStage<Void> exited();

  /**
   * Creates an interpreter in the process.
   *
   * @throws IllegalStateException with the message of the process
   */
  void createInterpreter(
      String sessionId, String className, String userName, Map<String, String> properties);

  /** Adds the mark to the properties of an interpreter that submits an application by itself. */
  default Map<String, String> tagged(
      String className, Map<String, String> properties, LaunchMark mark) {
    return properties;
  }

  /** False if the session has no such interpreter, or if the process does not answer. */
  boolean hasInterpreter(String sessionId, String className);

  void closeInterpreter(String sessionId, String className);

  /**
   * Stops the process and closes this server's connections to it. Returns when the process has
   * ended or could not be killed.
   */
  void stop();

  /** Closes this server's connections to a process that has ended without {@link #stop}. */
  void disconnect();
}
