// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.helium.Application;
import org.apache.zeppelin.helium.ApplicationContext;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterOutput;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.interpreter.InterpreterResultMessageOutput;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.resource.ResourceSet;

/**
 * Sends the whole output of a running paragraph as one event, between two of its other events.
 *
 * <p>This class runs in the interpreter process, as a Helium application of that paragraph. The
 * constructor does the work. It sends nothing if the paragraph does not run.
 */
@TouchesZeppelin(ProcessServer.RESEND)
public final class ResentOutput extends Application {

  /**
   * @param context names the paragraph
   * @throws InvocationTargetException with the exception of a method of Zeppelin
   */
  public ResentOutput(ApplicationContext context) throws IOException, InvocationTargetException {
    super(context);
    Thread server = ProcessServer.find();
    for (Map.Entry<Thread, InterpreterContext> each :
        InterpreterContext.getAllContexts().entrySet()) {
      InterpreterContext run = each.getValue();
      if (context.getNoteId().equals(run.getNoteId())
          && context.getParagraphId().equals(run.getParagraphId())
          && runsJob(each.getKey())) {
        resend(run, server);
      }
    }
  }

  /** Other threads, such as those of Python, keep the context of an earlier run. */
  private static boolean runsJob(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals(ProcessServer.JOB));
  }

  private static void resend(InterpreterContext run, Thread server)
      throws IOException, InvocationTargetException {
    InterpreterOutput out = run.out;
    // Zeppelin changes the output and sends the event under one or both of these locks.
    Object ofAll = ProcessServer.MESSAGES.read(out);
    synchronized (ofAll) {
      InterpreterResultMessageOutput current = out.getCurrentOutput();
      Object ofCurrent = current == null ? ofAll : ProcessServer.PARTS.read(current);
      synchronized (ofCurrent) {
        ((RemoteInterpreterEventClient) ProcessServer.CLIENT.call(server))
            .onInterpreterOutputUpdateAll(run.getNoteId(), run.getParagraphId(), messages(out));
      }
    }
  }

  /** Includes blank messages, unlike Zeppelin's own list, because later events count them. */
  private static List<InterpreterResultMessage> messages(InterpreterOutput out) throws IOException {
    List<InterpreterResultMessage> messages = new ArrayList<>();
    for (int i = 0; i < out.size(); i++) {
      messages.add(out.getOutputAt(i).toInterpreterResultMessage());
    }
    if (messages.isEmpty()) {
      // An empty list would also remove the links of the paragraph, such as those to Spark jobs.
      messages.add(new InterpreterResultMessage(InterpreterResult.Type.TEXT, ""));
    }
    return messages;
  }

  @Override
  public void run(ResourceSet resources) {
    // The constructor has done everything.
  }

  @Override
  public void unload() {
    // There is nothing to release.
  }
}
