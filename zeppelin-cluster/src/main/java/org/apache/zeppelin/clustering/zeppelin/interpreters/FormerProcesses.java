// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.interpreters.ProcessReport;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.threads.Pause;
import org.apache.zeppelin.clustering.zeppelin.release.ProcessRequest;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends or takes over interpreter processes whose manager was lost. */
@TouchesZeppelin("end a process whose manager is gone")
public final class FormerProcesses {

  private static final Logger LOGGER = LoggerFactory.getLogger(FormerProcesses.class);
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final int CALL_TIMEOUT_MILLIS = 5_000;
  private static final long END_MILLIS = 5_000;
  private static final long PROBE_PAUSE_MILLIS = 250;

  /** A session and a job that no process has. */
  private static final String UNKNOWN = "zeppelin-cluster";

  private final long closeMillis;

  /**
   * @param closeMillis how long the interpreters of a process may take to close
   */
  public FormerProcesses(long closeMillis) {
    this.closeMillis = closeMillis;
  }

  /** True when the host name or address belongs to this machine. */
  static boolean isThisHost(String host) {
    return Machine.resolve(host).filter(FormerProcesses::isThisHost).isPresent();
  }

  public static boolean isThisHost(InetAddress address) {
    try {
      return address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      LOGGER.debug("Network interfaces not readable address={}", address, e);
      return false;
    }
  }

  /**
   * Asks the process to stop, kills it if it is on this machine, and checks that it has ended. Does
   * nothing with a process that an administrator started.
   *
   * @throws IOException when the process still accepts connections
   */
  void end(ProcessEntry process) throws IOException {
    if (process.isExisting()) {
      return;
    }
    boolean here = isThisHost(process.getHost());
    if (answers(process)) {
      if (shutdown(process)) {
        // The process closes its interpreters, and then its port.
        closesPort(process, closeMillis);
      }
    } else if (!here) {
      return;
    }
    // A process that hangs while it stops may no longer accept connections, but still run.
    if (here && ProcessIdentity.mayBe(process.getPid(), process.getInterpreterGroupId())) {
      ProcessHandle.of(process.getPid()).ifPresent(ProcessTermination::afterShutdown);
    }
    if (closesPort(process, END_MILLIS)) {
      return;
    }
    throw new IOException(
        describe(process) + " has lost its server and does not stop. End " + remedy(process));
  }

  private static String describe(ProcessEntry process) {
    return "The interpreter process of "
        + process.getInterpreterGroupId()
        + " at "
        + address(process);
  }

  private static String address(ProcessEntry process) {
    return process.getHost() + ":" + process.getPort();
  }

  private static String remedy(ProcessEntry process) {
    return (process.getPid() > 0 ? "process " + process.getPid() : "the process at that port")
        + " on that machine, then run the paragraph again";
  }

  private static TSocket connect(ProcessEntry process) throws TException {
    TSocket socket = new TSocket(process.getHost(), process.getPort(), CALL_TIMEOUT_MILLIS);
    socket.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
    socket.open();
    return socket;
  }

  /** A process that hangs would execute a waiting request later, perhaps under another manager. */
  private static RemoteInterpreterService.Client answering(TSocket socket) throws TException {
    RemoteInterpreterService.Client client =
        new RemoteInterpreterService.Client(new TBinaryProtocol(socket));
    client.getStatus(UNKNOWN, UNKNOWN);
    return client;
  }

  private boolean closesPort(ProcessEntry process, long millis) throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (answers(process)) {
      if (end - System.nanoTime() <= 0) {
        return false;
      }
      Pause.of(PROBE_PAUSE_MILLIS, "Interrupted while an interpreter process was being stopped");
    }
    return true;
  }

  /** Returns true if the process has confirmed the request. */
  private static boolean shutdown(ProcessEntry process) {
    try (TSocket socket = connect(process)) {
      new RemoteInterpreterService.Client(new TBinaryProtocol(socket)).shutdown();
      return true;
    } catch (TException e) {
      LOGGER.info(
          "Shutdown request failed process={} address={}:{}: {}",
          process.getInterpreterGroupId(),
          process.getHost(),
          process.getPort(),
          e.toString());
      return false;
    }
  }

  /** See {@link org.apache.zeppelin.clustering.interpreters.LocalInterpreters#report}. */
  Optional<ProcessReport> report(ProcessEntry process) throws IOException {
    return ask(process, "", "");
  }

  /** See {@link org.apache.zeppelin.clustering.interpreters.LocalInterpreters#callBack}. */
  Optional<ProcessReport> callBack(ProcessEntry process, String host, int port) throws IOException {
    return ask(process, host, String.valueOf(port));
  }

  private Optional<ProcessReport> ask(ProcessEntry process, String host, String port)
      throws IOException {
    try (TSocket socket = connect(process)) {
      return ProcessRequest.report(host, port).send(answering(socket));
    } catch (TException e) {
      throw new IOException(
          describe(process)
              + " does not answer ("
              + e.getMessage()
              + "). If it hangs, end "
              + remedy(process),
          e);
    }
  }

  /**
   * Makes the process send its events, and its requests for values of other processes, to another
   * event server. The process keeps its own values and variables.
   *
   * @param lost false if the former manager hands the process over, and still answers its calls
   * @return false if the process lacks the small jar, and so loses its shared values
   * @throws IOException when the process does not answer; a hung process never does
   */
  boolean reconnect(ProcessEntry process, String eventHost, int eventPort, boolean lost)
      throws IOException {
    try (TSocket socket = connect(process)) {
      RemoteInterpreterService.Client client = answering(socket);
      client.reconnect(eventHost, eventPort);
      return ProcessRequest.reconnected(lost).send(client).isPresent();
    } catch (InterpreterRPCException e) {
      // An error is an answer. A process with neither the jar nor an interpreter fails after it has
      // redirected its events, and has no values to keep.
      LOGGER.warn(
          "Process reconnected with an error process={}: {}",
          process.getInterpreterGroupId(),
          e.toString());
      return false;
    } catch (TException e) {
      throw new IOException(
          "its process at " + address(process) + " does not answer (" + e.getMessage() + ")", e);
    }
  }

  /**
   * True when something listens at the address of the process. On this machine, a connection that
   * is not accepted in time means that the process hangs or the machine is busy.
   */
  boolean answers(ProcessEntry process) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(process.getHost(), process.getPort()), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (SocketTimeoutException e) {
      return isThisHost(process.getHost());
    } catch (IOException e) {
      return false;
    }
  }

  Probe.Outcome probe(ProcessEntry process) {
    return new ConnectProbe(CONNECT_TIMEOUT_MILLIS).probe(process.getHost(), process.getPort());
  }
}
