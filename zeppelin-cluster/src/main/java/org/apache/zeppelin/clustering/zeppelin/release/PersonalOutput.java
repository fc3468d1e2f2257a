// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterOutput;
import org.apache.zeppelin.interpreter.InterpreterOutputListener;
import org.apache.zeppelin.interpreter.InterpreterResultMessageOutput;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the output of a job in a personalised note with the name of its user. Zeppelin's events
 * name only the paragraph, which several users can run at once. Their field for it gets an
 * <em>address</em> instead. Instances are in the interpreter process.
 *
 * <p>Links to Spark jobs are missing while two users run the paragraph in one process.
 */
@TouchesZeppelin(ProcessServer.PERSONAL)
public final class PersonalOutput implements InterpreterOutputListener {

  /** The start of the {@linkplain ReceivedParagraphs#id id} of such a job. */
  public static final String JOB = "personal-";

  private static final Logger LOGGER = LoggerFactory.getLogger(PersonalOutput.class);
  private static final char SEPARATOR = '\0';

  private final OutputEvents events;
  private final String noteId;

  private PersonalOutput(RemoteInterpreterEventClient client, InterpreterContext job) {
    this.noteId = job.getNoteId();
    this.events = new OutputEvents(client, noteId, address(job));
  }

  /** Replaces Zeppelin's listener, before the job begins. */
  @SuppressWarnings("unchecked") // The type of Zeppelin's field.
  static void install(RemoteInterpreterEventClient events, InterpreterContext job) {
    ((List<InterpreterOutputListener>) ProcessServer.OUTPUT_LISTENERS.read(job.out))
        .set(0, new PersonalOutput(events, job));
  }

  static String address(InterpreterContext job) {
    AuthenticationInfo user = job.getAuthenticationInfo();
    return address(
        job.getParagraphId(), user == null || user.getUser() == null ? "" : user.getUser());
  }

  public static String address(String paragraphId, String user) {
    return paragraphId + SEPARATOR + user;
  }

  /** Also takes the id of a paragraph, or null, and returns it. */
  public static String paragraphOf(String address) {
    return userOf(address) == null ? address : address.substring(0, address.indexOf(SEPARATOR));
  }

  /** Returns null for the id of a paragraph, and for null. */
  public static String userOf(String address) {
    int at = address == null ? -1 : address.indexOf(SEPARATOR);
    return at < 0 ? null : address.substring(at + 1);
  }

  @Override
  public void onUpdateAll(InterpreterOutput out) {
    try {
      events.replace(out.toInterpreterResultMessage());
    } catch (IOException e) {
      LOGGER.warn("Output not sent note={}", noteId, e);
    }
  }

  @Override
  public void onAppend(int index, InterpreterResultMessageOutput out, byte[] line) {
    events.append(index, text(line));
  }

  @Override
  public void onUpdate(int index, InterpreterResultMessageOutput out) {
    try {
      events.update(index, out.getType(), text(out.toByteArray()));
    } catch (IOException e) {
      LOGGER.warn("Output not sent note={}", noteId, e);
    }
  }

  private static String text(byte[] bytes) {
    return new String(bytes, Charset.defaultCharset());
  }
}
