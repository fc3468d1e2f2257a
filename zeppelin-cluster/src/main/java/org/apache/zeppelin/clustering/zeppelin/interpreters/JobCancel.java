// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Map;
import java.util.Optional;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs.Reply;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;

/**
 * The call that cancels one job in its process. Zeppelin's own call names only the paragraph, whose
 * id the clones of a note share.
 */
@TouchesZeppelin("cancel one job in its process")
public final class JobCancel {
  private final Optional<String> id;
  private final String sessionId;
  private final String className;

  /** The process needs the session and the class of any interpreter that it has. */
  public JobCancel(Optional<String> id, String sessionId, String className) {
    this.id = id;
    this.sessionId = sessionId;
    this.className = className;
  }

  /** Returns {@code WANTED}, and has no effect, if the process lacks the jar of 0.2.0 or later. */
  public Cancel send(Client client) throws TException {
    if (id.isEmpty()) {
      return Cancel.WANTED;
    }
    String request = ReceivedParagraphs.Question.CANCEL.about(id.get());
    Map<String, String> recover = Map.of(ParagraphSends.RECOVER, "true");
    client.send_interpret(
        sessionId,
        className,
        "",
        new RemoteInterpreterContext("", "", request, "", "", "", "{}", "{}", "{}", "{}", recover));
    RemoteInterpreterResult reply = client.recv_interpret();
    if (ParagraphSends.says(reply, InterpreterResult.Code.SUCCESS, Reply.ENDED)) {
      return Cancel.MISSED;
    }
    return InterpreterResult.Code.SUCCESS.name().equals(reply.getCode())
        ? Cancel.DELIVERED
        : Cancel.WANTED;
  }
}
