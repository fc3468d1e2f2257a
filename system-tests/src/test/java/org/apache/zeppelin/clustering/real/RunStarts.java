// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.real.ZeppelinClient.Question;

/** Starts runs of whole notes in the ways that need more than one plain request. */
final class RunStarts {

  private RunStarts() {}

  /**
   * Lets the note fire once. A time that has passed during the request may never fire.
   *
   * @param started whether such a time has fired after all
   */
  static void schedule(RealCluster user, int server, String noteId, Question<Boolean> started)
      throws IOException, InterruptedException {
    String path = "/notebook/cron/" + noteId;
    for (int seconds = 3; !started.ask(); seconds *= 2) {
      ZonedDateTime due =
          ZonedDateTime.now(ZoneId.systemDefault()).plusSeconds(seconds).withNano(0);
      String cron = due.getSecond() + " " + due.getMinute() + " " + due.getHour() + " * * ?";
      user.post(server, path, Map.of("cron", cron, "releaseResource", false));
      if (Instant.now().isBefore(due.toInstant())) {
        return;
      }
      // The owner runs no firing of a schedule that was changed.
      user.delete(server, path);
    }
  }

  /**
   * Presses "Run all paragraphs".
   *
   * @param paragraphs each with its {@code id}, and its text as {@code paragraph}
   */
  static void runAll(Browser browser, String noteId, List<Map<String, String>> paragraphs) {
    browser.say(
        "RUN_ALL_PARAGRAPHS",
        Map.of("noteId", noteId, "paragraphs", new Gson().toJson(paragraphs)));
  }
}
