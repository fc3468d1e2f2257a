// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.thrift.InterpreterCompletion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of servers inside an interpreter process. {@code ProcessRequest} is the
 * other end. Thread-safe.
 *
 * <p>Zeppelin creates this class like any interpreter, in a session of its own. Requests arrive as
 * calls of {@link #completion}, because that call needs no scheduler, changes no output, and does
 * not count as a use of the process. Its text is the {@link Operation}, its local properties are
 * the arguments, and each completion is a field of the answer.
 *
 * <p>Processes outlive an upgrade, so the names of this class, of the operations and of the fields
 * never change. The small jar has this class and all that it uses, compiled for Java 8.
 */
@TouchesZeppelin("answer the requests of servers inside a process")
public final class ProcessChannel extends Interpreter {

  /** {@code ProcessRequest} describes each one. */
  enum Operation {
    HELLO,
    REPORT,
    RECONNECTED,
    RESEND_OUTPUT,
    HAS_JOB,
    OPEN_FAILURE,
    CANCEL,
    LAST_CALL,
    FIND_DEAD_PYTHON,
    REPLACE_DEAD_PYTHON,
    BACKGROUND_WORK
  }

  // Arguments.
  static final String HOST = "host";
  static final String PORT = "port";
  static final String LOST = "lost";
  static final String NOTE = "note";
  static final String ADDRESS = "address";
  static final String JOB = "job";
  static final String SESSION = "session";
  static final String CLASS = "class";

  // Fields of answers.
  static final String VALUE = "value";
  static final String NAME = "name";
  static final String PIDS = "pids";
  static final String MANAGER = "manager";
  static final String ERROR = "error";

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessChannel.class);

  private final Thread server = ProcessServer.find();
  private final ReceivedParagraphs jobs;

  /**
   * From here on, the process knows its jobs by their ids.
   *
   * @throws InvocationTargetException with the exception of a method of Zeppelin
   */
  public ProcessChannel(Properties properties) throws InvocationTargetException {
    super(properties);
    jobs = ReceivedParagraphs.install(server);
  }

  @Override
  public List<InterpreterCompletion> completion(
      String operation, int cursor, InterpreterContext request) {
    // Zeppelin has made the request the context of this thread, as if a paragraph ran in it.
    InterpreterContext.remove();
    Map<String, String> answer;
    try {
      answer = answer(Operation.valueOf(operation), request.getLocalProperties());
    } catch (IOException
        | InterpreterException
        | ReflectiveOperationException
        | RuntimeException
        | LinkageError e) {
      LOGGER.warn("Request of a server failed operation={}", operation, e);
      answer = Collections.singletonMap(ERROR, e.toString());
    }
    return answer.entrySet().stream()
        .map(field -> new InterpreterCompletion(field.getKey(), field.getValue(), ""))
        .collect(Collectors.toList());
  }

  private Map<String, String> answer(Operation operation, Map<String, String> arguments)
      throws IOException, InterpreterException, ReflectiveOperationException {
    switch (operation) {
      case HELLO:
        return value(true);
      case REPORT:
        Map<String, String> report = new HashMap<>();
        report.put(NAME, String.valueOf(ProcessServer.NAME.read(server)));
        report.put(PIDS, LaunchReport.pids());
        report.put(MANAGER, LaunchReport.manager(server, arguments.get(HOST), arguments.get(PORT)));
        return report;
      case RECONNECTED:
        ReconnectedProcess.complete(server, Boolean.parseBoolean(arguments.get(LOST)));
        return value(true);
      case RESEND_OUTPUT:
        ResentOutput.send(server, arguments.get(NOTE), arguments.get(ADDRESS));
        return value(true);
      case HAS_JOB:
        return value(jobs.find(arguments.get(JOB)) != null);
      case OPEN_FAILURE:
        return value(jobs.openFailure(arguments.get(JOB)));
      case CANCEL:
        return value(jobs.cancel(arguments.get(JOB)));
      case LAST_CALL:
        return value(jobs.accept(arguments.get(JOB)));
      case FIND_DEAD_PYTHON:
        return value(
            DeadPython.find(getInterpreterGroup(), arguments.get(SESSION), arguments.get(CLASS)));
      case REPLACE_DEAD_PYTHON:
        DeadPython.replace(getInterpreterGroup(), arguments.get(SESSION), arguments.get(CLASS));
        return value(true);
      case BACKGROUND_WORK:
        return value(BackgroundWork.describe());
      default:
        throw new IllegalArgumentException(operation.name());
    }
  }

  private static Map<String, String> value(Object value) {
    return Collections.singletonMap(VALUE, value.toString());
  }

  @Override
  public InterpreterResult interpret(String code, InterpreterContext context) {
    return new InterpreterResult(InterpreterResult.Code.ERROR, "This interpreter runs no code");
  }

  @Override
  public void open() {}

  @Override
  public void close() {}

  @Override
  public void cancel(InterpreterContext context) {}

  @Override
  public FormType getFormType() {
    return FormType.NONE;
  }

  @Override
  public int getProgress(InterpreterContext context) {
    return 0;
  }
}
