// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.ADDRESS;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.CLASS;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.ERROR;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.HOST;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.JOB;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.LOST;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.MANAGER;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.NAME;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.NOTE;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.PIDS;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.PORT;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.SESSION;
import static org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.VALUE;

import com.google.common.primitives.Longs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessReport;
import org.apache.zeppelin.clustering.zeppelin.release.ProcessChannel.Operation;
import org.apache.zeppelin.interpreter.thrift.InterpreterCompletion;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;

/**
 * What a server can ask of the {@link ProcessChannel} in an interpreter process. Immutable.
 *
 * @param <A> the type of the answer
 */
@TouchesZeppelin("send a request to the small jar in a process")
public final class ProcessRequest<A> {

  private static final String CHANNEL_SESSION = "zeppelin-cluster-channel";

  private final Operation operation;
  private final Map<String, String> arguments;
  private final Function<Map<String, String>, A> reader;

  private ProcessRequest(
      Operation operation, Map<String, String> arguments, Function<Map<String, String>, A> reader) {
    this.operation = operation;
    this.arguments = arguments;
    this.reader = reader;
  }

  /**
   * Creates the channel unless the process has it.
   *
   * @param properties those of the first interpreter, from which Zeppelin configures the process
   * @throws InterpreterRPCException if the small jar is not on the class path of the process
   */
  public static void open(Client client, String group, Map<String, String> properties)
      throws TException {
    if (!isOpen(client)) {
      client.createInterpreter(
          group, CHANNEL_SESSION, ProcessChannel.class.getName(), properties, "");
    }
  }

  /** True if the process has the channel, and so knows its jobs by their ids. */
  public static boolean isOpen(Client client) throws TException {
    return flag(Operation.HELLO, Map.of()).send(client).isPresent();
  }

  /**
   * Asks which launch the process is, and whether a server answers its calls.
   *
   * @param host of that server; empty for the host to which the process sends its events
   * @param port likewise
   */
  public static ProcessRequest<ProcessReport> report(String host, String port) {
    return new ProcessRequest<>(
        Operation.REPORT,
        Map.of(HOST, host, PORT, port),
        fields ->
            new ProcessReport(
                fields.getOrDefault(NAME, ""),
                Stream.of(fields.getOrDefault(PIDS, "").split(" ", -1))
                    .map(Longs::tryParse)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toSet()),
                fields.getOrDefault(MANAGER, "")));
  }

  /**
   * Keeps the values of the process after Zeppelin's {@code reconnect}.
   *
   * @param lost false if the former manager still answers the calls of the process
   */
  public static ProcessRequest<?> reconnected(boolean lost) {
    return flag(Operation.RECONNECTED, Map.of(LOST, String.valueOf(lost)));
  }

  /**
   * Has the whole output of a running paragraph sent as an event, before the answer.
   *
   * @param address the id of the paragraph, or the address of a {@link PersonalOutput}
   */
  public static ProcessRequest<?> resendOutput(String noteId, String address) {
    return flag(Operation.RESEND_OUTPUT, Map.of(NOTE, noteId, ADDRESS, address));
  }

  /** Asks whether the job has arrived, and the process still has it. */
  public static ProcessRequest<Boolean> hasJob(String id) {
    return flag(Operation.HAS_JOB, Map.of(JOB, id));
  }

  /** Asks why the interpreter of the job has not opened. The answer is empty if it has. */
  public static ProcessRequest<String> openFailure(String id) {
    return text(Operation.OPEN_FAILURE, Map.of(JOB, id));
  }

  /** Cancels the job, also before it arrives. The answer is false if its code has ended before. */
  public static ProcessRequest<Boolean> cancel(String id) {
    return flag(Operation.CANCEL, Map.of(JOB, id));
  }

  /** Refuses the job from now on. The answer is true if it had not arrived, and so never runs. */
  public static ProcessRequest<Boolean> lastCall(String id) {
    return flag(Operation.LAST_CALL, Map.of(JOB, id));
  }

  /** Asks how the Python of an interpreter has ended. The answer is empty if it has not. */
  public static ProcessRequest<String> findDeadPython(String sessionId, String className) {
    return text(Operation.FIND_DEAD_PYTHON, Map.of(SESSION, sessionId, CLASS, className));
  }

  /** Replaces the interpreters of the session that have used the Python which has ended. */
  public static ProcessRequest<?> replaceDeadPython(String sessionId, String className) {
    return flag(Operation.REPLACE_DEAD_PYTHON, Map.of(SESSION, sessionId, CLASS, className));
  }

  /** Asks what Spark does without a paragraph. The answer is empty if it does nothing. */
  public static ProcessRequest<String> backgroundWork() {
    return text(Operation.BACKGROUND_WORK, Map.of());
  }

  private static ProcessRequest<Boolean> flag(Operation operation, Map<String, String> arguments) {
    return new ProcessRequest<>(
        operation, arguments, fields -> Boolean.parseBoolean(fields.get(VALUE)));
  }

  private static ProcessRequest<String> text(Operation operation, Map<String, String> arguments) {
    return new ProcessRequest<>(operation, arguments, fields -> fields.getOrDefault(VALUE, ""));
  }

  /**
   * Waits for the answer. Returns empty if the process has no channel.
   *
   * @throws InterpreterRPCException if the request has failed in the process
   * @throws TException if the connection is broken
   */
  public Optional<A> send(Client client) throws TException {
    RemoteInterpreterContext context =
        new RemoteInterpreterContext("", "", "", "", "", "", "{}", "{}", "{}", "{}", arguments);
    List<InterpreterCompletion> answer;
    try {
      answer =
          client.completion(
              CHANNEL_SESSION, ProcessChannel.class.getName(), operation.name(), 0, context);
    } catch (InterpreterRPCException noSuchInterpreter) {
      return Optional.empty();
    }
    Map<String, String> fields = new HashMap<>();
    answer.forEach(field -> fields.put(field.getName(), Objects.toString(field.getValue(), "")));
    if (fields.containsKey(ERROR)) {
      throw new InterpreterRPCException(operation + " has failed: " + fields.get(ERROR));
    }
    return Optional.of(reader.apply(fields));
  }
}
