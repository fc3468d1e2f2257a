// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.thrift.TException;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.service.ServiceCallback;
import org.apache.zeppelin.service.ServiceContext;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Calls from the hooks about runs of paragraphs. Any thread may call. */
@TouchesZeppelin("name what woven code passes on about runs")
public interface ClusterRuns {

  /** Runs a whole note instead of Zeppelin's {@code Note.runAll}. */
  void runAll(
      Note note,
      AuthenticationInfo user,
      boolean blocking,
      boolean isolated,
      Map<String, Object> parameters)
      throws IOException;

  /**
   * Saves and commits a browser's run of a whole note, on the thread of its message.
   *
   * @param paragraphs a JSON array; {@code "null"} to run the saved ones
   */
  void startPage(String noteId, String paragraphs, ServiceContext context) throws IOException;

  /**
   * Executes the run that was started with this context, instead of Zeppelin.
   *
   * @return false if the run has stopped early; null if there is none
   */
  Boolean runPage(ServiceContext context, ServiceCallback<Paragraph> callback) throws IOException;

  /**
   * Starts what a paragraph has requested: the given paragraphs, or else the whole note.
   *
   * @return false if Zeppelin must report a mistake in the request
   */
  boolean runCalled(String noteId, List<Integer> indices, List<String> ids, String caller)
      throws IOException;

  /**
   * Called before Zeppelin aborts a paragraph.
   *
   * @return true if Zeppelin must do nothing
   */
  boolean aborts(Paragraph paragraph);

  /** Called before Zeppelin's "Cancel all", which would miss a run between two paragraphs. */
  void cancelsAll(String noteId);

  /** True if the process of the paragraph does not answer. A waiting run can hold its lock. */
  boolean isSilent(Paragraph paragraph);

  /**
   * The calling thread asks for a completion, which can start a process. Run the result after it.
   */
  Runnable completes(Paragraph paragraph);

  /**
   * Called when a user's request to run a paragraph begins.
   *
   * @param session the interpreter group of a client session; null for any other request
   * @return must be closed at its end
   */
  Closeable requests(
      String paragraphId,
      String text,
      Map<String, Object> values,
      String session,
      AuthenticationInfo user);

  /** Returns what the REST API must show in place of a note or a paragraph. */
  Object answer(Object noteOrParagraph);

  /** Lets a request for the progress name the job, because clones share the paragraph's id. */
  void asksProgress(InterpreterContext context);

  /** Replaces {@code Paragraph.execute}. */
  boolean execute(Paragraph paragraph, String session, boolean blocking);

  /** True if the request of the calling thread starts a paragraph. */
  boolean handlesStart();

  /**
   * Replaces forms in a job's code by the angular variables of its start, and removes their names.
   */
  String fillIn(Paragraph started, String script, Set<String> forms);

  /**
   * Called before a paragraph is sent to the interpreter.
   *
   * @return the value to pass to {@link #answered}
   */
  boolean reaches(RemoteInterpreter interpreter, InterpreterContext context)
      throws InterpreterException;

  /**
   * Called before Zeppelin replaces all angular variables in the interpreter's process by those of
   * this server.
   *
   * @param client connection to the process
   * @return true when Zeppelin must not replace them, because other servers use the process too
   */
  boolean keepsVariables(RemoteInterpreter interpreter, RemoteInterpreterService.Client client);

  /**
   * Called when a browser has changed a variable of the process. Zeppelin has already updated the
   * process.
   */
  void variableChanged(ManagedInterpreterGroup group, AngularObject<?> variable);

  /** Called before the calling thread sends a request to a process. */
  void sends(RemoteInterpreterContext context);

  /**
   * Replaces {@code client.interpret}, which Zeppelin repeats if the connection breaks. The
   * paragraph runs at most once. Blocks until the run has ended.
   */
  RemoteInterpreterResult interpret(
      RemoteInterpreterService.Client client,
      String sessionId,
      String className,
      String code,
      RemoteInterpreterContext context)
      throws TException;

  /**
   * Called when the interpreter has answered or the call has failed.
   *
   * @param reached the result of {@link #reaches}; false if that failed
   * @param result null when the call failed
   * @param failure null when the call succeeded
   * @return the result to show instead; null to keep Zeppelin's own result
   */
  InterpreterResult answered(
      RemoteInterpreter interpreter, boolean reached, InterpreterResult result, Throwable failure);

  /** Called before a {@code %conf} paragraph changes the properties of a process or session. */
  void configures(ConfInterpreter interpreter) throws InterpreterException;

  /**
   * Called when a {@code %conf} paragraph has changed the properties on this server.
   *
   * @return the result to show instead; null when the properties apply to all servers
   */
  InterpreterResult configured(ConfInterpreter interpreter) throws InterpreterException;

  /**
   * Called when a note is removed, before Zeppelin restarts the interpreters that it has used.
   *
   * @return true when the module cleans up instead
   */
  boolean noteRemoved(InterpreterSettingManager interpreters, Note note, AuthenticationInfo user);
}
