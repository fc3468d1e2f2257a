// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterOutput;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.interpreter.InterpreterResultMessageOutput;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;

/**
 * Sends the whole output of a running paragraph as one event, between two of its other events.
 *
 * <p>This class runs in the interpreter process. It sends nothing if the paragraph does not run.
 */
@TouchesZeppelin(ProcessServer.RESEND)
public final class ResentOutput {

  /**
   * Live output keeps at least so many characters or bytes of a text, and at most twice as many.
   */
  public static final int KEPT = 1 << 20;

  /** Replaces the beginning of a longer text. */
  public static final String GAP = "\n[Earlier output is left out while the paragraph runs]\n";

  /** An older message keeps this much when newer ones have used all room. */
  private static final int SHORT_BYTES = 1_024;

  private ResentOutput() {}

  /**
   * @param address the id of the paragraph, or the address of a {@link PersonalOutput}
   * @throws InvocationTargetException with the exception of a method of Zeppelin
   */
  static void send(Thread server, String noteId, String address)
      throws IOException, InvocationTargetException {
    for (Map.Entry<Thread, InterpreterContext> each :
        InterpreterContext.getAllContexts().entrySet()) {
      InterpreterContext run = each.getValue();
      if (noteId.equals(run.getNoteId())
          && (address.equals(run.getParagraphId()) || address.equals(PersonalOutput.address(run)))
          && runsJob(each.getKey())) {
        resend(run, address, server);
      }
    }
  }

  /** Other threads, such as those of Python, keep the context of an earlier run. */
  private static boolean runsJob(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals(ProcessServer.JOB));
  }

  private static void resend(InterpreterContext run, String address, Thread server)
      throws IOException, InvocationTargetException {
    InterpreterOutput out = run.out;
    // Zeppelin changes the output and sends the event under one or both of these locks.
    Object ofAll = ProcessServer.MESSAGES.read(out);
    synchronized (ofAll) {
      InterpreterResultMessageOutput current = out.getCurrentOutput();
      Object ofCurrent = current == null ? ofAll : ProcessServer.PARTS.read(current);
      synchronized (ofCurrent) {
        Object client = ProcessServer.CLIENT.call(server);
        new OutputEvents((RemoteInterpreterEventClient) client, run.getNoteId(), address)
            .replace(messages(out));
      }
    }
  }

  /** Includes blank messages, unlike Zeppelin's own list, because later events count them. */
  static List<InterpreterResultMessage> messages(InterpreterOutput out) throws IOException {
    List<InterpreterResultMessage> messages = new ArrayList<>();
    int room = 2 * KEPT;
    for (int i = out.size() - 1; i >= 0; i--) {
      InterpreterResultMessage message = end(out.getOutputAt(i), Math.max(room, SHORT_BYTES));
      room -= message.getType() == InterpreterResult.Type.TEXT ? message.getData().length() : 0;
      messages.add(0, message);
    }
    if (messages.isEmpty()) {
      // An empty list would also remove the links of the paragraph, such as those to Spark jobs.
      messages.add(new InterpreterResultMessage(InterpreterResult.Type.TEXT, ""));
    }
    return messages;
  }

  /** Zeppelin's limit does not count redraws, so a copy of a whole text could exhaust the heap. */
  private static InterpreterResultMessage end(InterpreterResultMessageOutput message, int maxBytes)
      throws IOException {
    List<?> parts = (List<?>) ProcessServer.PARTS.read(message);
    synchronized (parts) {
      if (message.getType() != InterpreterResult.Type.TEXT
          || !parts.stream().allMatch(byte[].class::isInstance)
          || parts.stream().mapToLong(part -> ((byte[]) part).length).sum() <= maxBytes) {
        return message.toInterpreterResultMessage();
      }
      byte[] end = new byte[maxBytes];
      ListIterator<?> backwards = parts.listIterator(parts.size());
      int free = maxBytes;
      while (free > 0) {
        byte[] part = (byte[]) backwards.previous();
        int length = Math.min(free, part.length);
        free -= length;
        System.arraycopy(part, part.length - length, end, free, length);
      }
      return new InterpreterResultMessage(
          message.getType(), GAP + new String(end, Charset.defaultCharset()));
    }
  }
}
