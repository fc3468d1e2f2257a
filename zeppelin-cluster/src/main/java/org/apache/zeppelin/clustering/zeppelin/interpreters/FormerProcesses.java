// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.primitives.Longs;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import org.apache.zeppelin.clustering.zeppelin.release.BackgroundWork;
import org.apache.zeppelin.clustering.zeppelin.release.DeadPython;
import org.apache.zeppelin.clustering.zeppelin.release.LaunchReport;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs.Reply;
import org.apache.zeppelin.clustering.zeppelin.release.ReconnectedProcess;
import org.apache.zeppelin.clustering.zeppelin.release.ResentOutput;
import org.apache.zeppelin.helium.HeliumType;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteApplicationResult;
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
  private static final int REPORT_LINES = 4;

  /** Id and name under which a process loads a class of this module as a Helium application. */
  private static final String APPLICATION = "zeppelin-cluster";

  private final List<String> jars = new ArrayList<>(ProcessJars.present());
  private final long closeMillis;

  /**
   * @param closeMillis how long the interpreters of a process may take to close
   */
  public FormerProcesses(long closeMillis) {
    this(closeMillis, false);
  }

  /**
   * @param inPods true if processes have a {@link PodJar}. On a shared machine, any user could
   *     write it
   */
  public FormerProcesses(long closeMillis, boolean inPods) {
    this.closeMillis = closeMillis;
    if (inPods) {
      jars.add(0, PodJar.IN_POD.toString());
    }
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
    client.getStatus(APPLICATION, APPLICATION);
    return client;
  }

  /** A process does not load an id that is loaded, and requests can overlap. */
  private static String newId() {
    return APPLICATION + "-" + UUID.randomUUID();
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
      RemoteInterpreterService.Client client = answering(socket);
      StringBuilder answer = new StringBuilder();
      load(client, LaunchReport.class, newId(), host, port, answer::append);
      String[] lines = answer.toString().split("\n", REPORT_LINES);
      if (lines.length < REPORT_LINES || !lines[0].equals(LaunchReport.HEAD)) {
        // The question has no answer over a broken connection either.
        client.getStatus(APPLICATION, APPLICATION);
        return Optional.empty();
      }
      return Optional.of(
          new ProcessReport(
              lines[3],
              Stream.of(lines[2].split(" ", -1))
                  .map(Longs::tryParse)
                  .filter(Objects::nonNull)
                  .collect(Collectors.toSet()),
              lines[1]));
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
   * @throws IOException when the process does not answer; a hung process never does
   */
  void reconnect(ProcessEntry process, String eventHost, int eventPort, boolean lost)
      throws IOException {
    try (TSocket socket = connect(process)) {
      RemoteInterpreterService.Client client = answering(socket);
      client.reconnect(eventHost, eventPort);
      keepValues(process, client, lost);
    } catch (InterpreterRPCException e) {
      // An error is an answer. A process without an interpreter fails after it has redirected its
      // events, and has no values to keep.
      LOGGER.info(
          "Process reconnected with an error process={}: {}",
          process.getInterpreterGroupId(),
          e.toString());
    } catch (TException e) {
      throw new IOException(
          "its process at " + address(process) + " does not answer (" + e.getMessage() + ")", e);
    }
  }

  private void keepValues(
      ProcessEntry process, RemoteInterpreterService.Client client, boolean lost) {
    String cause = lost ? ReconnectedProcess.LOST : "";
    Map<String, String> failures =
        load(client, ReconnectedProcess.class, APPLICATION, "", cause, answer -> {});
    if (!failures.isEmpty()) {
      LOGGER.warn(
          "Shared values of a process lost process={}: the process cannot load the module ({})."
              + " Install the module under the same path on all machines",
          process.getInterpreterGroupId(),
          failures);
    }
  }

  /**
   * Makes the process send the whole output of a running paragraph as an event.
   *
   * @return the reason for each jar that the process cannot load; empty after a success
   */
  Map<String, String> resendOutput(
      RemoteInterpreterService.Client client, String noteId, String paragraphId) {
    return load(client, ResentOutput.class, newId(), noteId, paragraphId, answer -> {});
  }

  /**
   * See {@link ParagraphSends.Preparation}.
   *
   * @throws TException if the connection is broken
   */
  Optional<Reply> prepare(RemoteInterpreterService.Client client) throws TException {
    String id = ReceivedParagraphs.RUN_ID + "-" + UUID.randomUUID();
    StringBuilder answer = new StringBuilder();
    load(client, ReceivedParagraphs.class, id, "", APPLICATION, answer::append);
    Optional<Reply> reply =
        Stream.of(Reply.values()).filter(each -> each.is(answer.toString())).findAny();
    if (reply.isEmpty()) {
      // The question has no answer over a broken connection either.
      client.getStatus(APPLICATION, APPLICATION);
    }
    return reply;
  }

  /** Returns the answer of {@link DeadPython}. Changes nothing in the process. */
  String findDeadPython(
      RemoteInterpreterService.Client client, String sessionId, String className) {
    return deadPython(client, sessionId, className, DeadPython.LOOK);
  }

  void replaceDeadPython(
      RemoteInterpreterService.Client client, String sessionId, String className) {
    deadPython(client, sessionId, className, "");
  }

  private String deadPython(
      RemoteInterpreterService.Client client, String sessionId, String className, String mode) {
    StringBuilder answer = new StringBuilder();
    load(client, DeadPython.class, newId() + mode, sessionId, className, answer::append);
    return answer.toString();
  }

  /**
   * Asks a process for Spark's jobs and streaming queries.
   *
   * @return what it has answered, or why it has not; empty if it has none
   */
  Map<String, String> backgroundWork(RemoteInterpreterService.Client client) {
    return load(client, BackgroundWork.class, newId(), "", "", answer -> {});
  }

  /**
   * Loads a Helium application in the process, from the first of {@link ProcessJars} that it has.
   *
   * @param unloaded gets the message with which the application was unloaded
   * @return the reason for each jar that was tried; empty after a success
   */
  private Map<String, String> load(
      RemoteInterpreterService.Client client,
      Class<?> type,
      String id,
      String noteId,
      String paragraphId,
      Consumer<String> unloaded) {
    Map<String, String> failures = new LinkedHashMap<>();
    for (String module : jars) {
      try {
        RemoteApplicationResult result =
            client.loadApplication(id, application(module, type), noteId, paragraphId);
        if (result.isSuccess()) {
          RemoteApplicationResult end = client.unloadApplication(id);
          unloaded.accept(end.getMsg());
          return end.isSuccess() ? Map.of() : Map.of(module, String.valueOf(end.getMsg()));
        }
        failures.put(module, result.getMsg());
      } catch (TException e) {
        failures.put(module, e.toString());
      }
    }
    return failures;
  }

  private static String application(String module, Class<?> type) {
    JsonObject application = new JsonObject();
    application.addProperty("type", HeliumType.APPLICATION.name());
    application.addProperty("name", APPLICATION);
    application.addProperty("artifact", module);
    application.addProperty("className", type.getName());
    return application.toString();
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
