// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import java.util.Collection;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;

/**
 * Follows the browser's message that the calling thread handles, and writes its line. The thread
 * calls {@link #begin}, and finally {@link #end} or {@link #discard}. On other threads, and if the
 * log is off, the methods in between do nothing.
 */
public final class MessageAudit {

  private final AuditLog log;
  private final ThreadLocal<Message> messages = new ThreadLocal<>();

  private static final class Message {
    private final AuditRule rule;
    private final AuditLine line;
    private final String text;
    private Outcome outcome;
    private boolean forwarding;

    private Message(AuditRule rule, AuditLine line, String text) {
      this.rule = rule;
      this.line = line;
      this.text = text;
      this.outcome = rule.success();
    }
  }

  public MessageAudit(AuditLog log) {
    this.log = log;
  }

  /**
   * @param user null if the sender is not logged in
   */
  public void begin(String operation, String user, String text) {
    messages.remove();
    if (log.isOn()) {
      AuditRule rule = AuditRule.ofMessage(operation);
      AuditLine line = rule.addRequest(log.begin(rule.action(), user), operation);
      messages.set(new Message(rule, line, text));
    }
  }

  /**
   * Writes the line of a message without a valid ticket.
   *
   * @param claimed the user's name in the message; null if there is none
   */
  public void notLoggedIn(String operation, String claimed, String noteId) {
    // An open page keeps sending this after its login has ended.
    if (!operation.equals("PING")) {
      begin(operation, null, "");
      change(message -> message.line.with("claimed", claimed).with("note", noteId));
      end(Outcome.REFUSED);
    }
  }

  /**
   * Called before the message may go to the note's owner, which then writes the line.
   *
   * @param noteId null if unknown
   */
  public void forwarding(String noteId) {
    change(
        message -> {
          message.forwarding = true;
          message.line.with("note", noteId);
        });
  }

  /** Called before this server handles a message about a note. */
  public void about(String noteId) {
    change(
        message -> {
          message.forwarding = false;
          log.locate(message.line.with("note", noteId));
        });
  }

  /** Called with the ids of the notes in the folders of the message. */
  public void about(Collection<String> noteIds) {
    change(
        message -> {
          if (message.rule.action().matches("folder.remove|trash.empty")) {
            message.line.with("notes", noteIds);
          }
        });
  }

  /** Called with the operation of each message that Zeppelin sends to a single browser. */
  public void answered(String operation) {
    if (operation.equals("AUTH_INFO") || operation.equals("SESSION_LOGOUT")) {
      outcome(Outcome.REFUSED);
    } else if (operation.equals("ERROR_INFO")) {
      outcome(Outcome.FAILED);
    }
  }

  /** Replaces the outcome. The first one is success. */
  public void outcome(Outcome outcome) {
    change(
        message ->
            message.outcome =
                outcome == Outcome.FAILED && message.forwarding ? Outcome.UNKNOWN : outcome);
  }

  public void end(Outcome outcome) {
    outcome(outcome);
    end();
  }

  /** Writes the line, if the message needs one. */
  public void end() {
    Message message = messages.get();
    messages.remove();
    if (message == null || !message.rule.logs(message.outcome)) {
      return;
    }
    message.rule.addFields(message.line, message.text, "data.");
    // For some operations, Zeppelin reports a missing note late or never.
    boolean missing = message.line.get("note") != null && !log.locate(message.line);
    boolean succeeded = message.outcome == message.rule.success();
    log.write(message.line, missing && succeeded ? Outcome.FAILED : message.outcome);
  }

  /** Ends the message without a line. */
  public void discard() {
    messages.remove();
  }

  private void change(Consumer<Message> change) {
    Message message = messages.get();
    if (message != null) {
      change.accept(message);
    }
  }
}
