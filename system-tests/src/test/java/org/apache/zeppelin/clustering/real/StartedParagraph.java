// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.Map;

/** A run in a new note, for a test that acts while the paragraph waits or runs. Immutable. */
final class StartedParagraph {

  /** Enough for the start of Spark, and less than Zeppelin's limit for it, which is 600 s. */
  static final long RUN_SECONDS = 120;

  private static final long POLL_MILLIS = 400;

  private final ZeppelinClient user;
  private final int server;
  private final String note;
  private final String paragraph;

  /** Creates the note on the server, which becomes its owner, and starts the text there. */
  StartedParagraph(ZeppelinClient user, int server, String text)
      throws IOException, InterruptedException {
    this.user = user;
    this.server = server;
    // A new note is refused while the servers elect a leader.
    note = user.await("a new note", () -> user.note(server, "run" + System.nanoTime()), id -> true);
    paragraph = user.paragraph(server, note, text);
    user.start(server, note, paragraph);
  }

  private StartedParagraph(StartedParagraph run, int server, String note) {
    this.user = run.user;
    this.server = server;
    this.note = note;
    this.paragraph = run.paragraph;
  }

  /** The same run, with requests to another server. */
  StartedParagraph through(int other) {
    return new StartedParagraph(this, other, note);
  }

  /** Copies the note to another owner, and starts this text in the paragraph with the same id. */
  StartedParagraph startCopy(int owner, String text) throws IOException, InterruptedException {
    JsonElement exported =
        JsonParser.parseString(user.get(server, "/notebook/export/" + note).getAsString());
    String copy = user.post(owner, "/notebook/import?notePath=copy" + note, exported).getAsString();
    user.put(owner, "/notebook/" + copy + "/paragraph/" + paragraph, Map.of("text", text));
    user.start(owner, copy, paragraph);
    return new StartedParagraph(this, owner, copy);
  }

  /** What the process of this setting reports for the last job with the paragraph's id. */
  String statusIn(String setting) throws IOException, InterruptedException {
    return user.statusInProcess(server, setting, paragraph);
  }

  JsonObject read() throws IOException, InterruptedException {
    return user.paragraphOf(server, note, paragraph);
  }

  void cancel() throws IOException, InterruptedException {
    user.delete(server, "/notebook/job/" + note + "/" + paragraph);
  }

  /** Returns the trimmed output. Fails if the final status does not match the pattern. */
  String awaitEnd(String status) throws IOException, InterruptedException {
    JsonObject ended =
        user.await(
            "the end of the run",
            RUN_SECONDS,
            POLL_MILLIS,
            this::read,
            it -> it.get("status").getAsString().matches("FINISHED|ERROR|ABORT"));
    assertTrue(ended.toString(), ended.get("status").getAsString().matches(status));
    StringBuilder text = new StringBuilder();
    if (ended.has("results")) {
      ResultMessages.output(ended.getAsJsonObject("results"))
          .forEach(message -> text.append(message.getAsJsonObject().get("data").getAsString()));
    }
    return text.toString().trim();
  }
}
