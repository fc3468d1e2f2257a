// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;

/**
 * Gives this server's Zeppelin access to a process that another server manages. This server never
 * initialises the process: a second {@code init} would replace the event client that reports to the
 * manager.
 */
@TouchesZeppelin("use a process that another server manages")
final class AttachedProcess extends UnownedProcess {

  private final RunningProcess process;
  private final Consumer<RemoteInterpreterProcess> disconnect;
  private final BooleanSupplier patient;
  private volatile String ended;

  /**
   * @param calls for a process on another machine; empty when Zeppelin's own connections are used
   * @param disconnect closes Zeppelin's connections to a process
   * @param patient true if the calling thread waits for a process that does not answer
   */
  AttachedProcess(
      Optional<ProcessCalls> calls,
      RunningProcess process,
      String settingName,
      int connectTimeoutMillis,
      int connectionPoolSize,
      String eventHost,
      int eventPort,
      Consumer<RemoteInterpreterProcess> disconnect,
      BooleanSupplier patient) {
    super(
        calls,
        settingName,
        process.interpreterGroupId(),
        connectTimeoutMillis,
        connectionPoolSize,
        eventHost,
        eventPort,
        process.host(),
        process.port(),
        false);
    this.process = process;
    this.disconnect = disconnect;
    this.patient = patient;
  }

  RunningProcess process() {
    return process;
  }

  /** Marks the process as ended and closes this server's connections to it. */
  void ended(String reason) {
    ended = reason;
    disconnect.accept(this);
    hangUp();
  }

  boolean hasEnded() {
    return ended != null;
  }

  @Override
  public boolean isRunning() {
    // Zeppelin's check opens a connection. A job finds out with its own call, a round trip earlier.
    return ended == null && (patient.getAsBoolean() || super.isRunning());
  }

  @Override
  public void init(ZeppelinConfiguration configuration) {
    throw new IllegalStateException("Only the manager can initialise process " + process);
  }

  @Override
  public boolean recover() {
    throw new IllegalStateException("Only the manager can recover process " + process);
  }

  /** Closes only the connections of this server. The manager stops the process itself. */
  @Override
  public void stop() {
    ended("stopped");
  }

  @Override
  public String getErrorMessage() {
    return ended == null ? "No answer from process " + process : process + ": " + ended;
  }
}
