// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Scheduled notes that append a line to a file in each run. */
final class CronNotes extends Workload {

  private static final String SCHEDULE = "0/8 * * * * ?";
  private static final int NOTES = 2;

  private final List<String> notes = new ArrayList<>();

  CronNotes(TestServers servers, Api api, Findings findings) {
    super(servers, api, findings);
  }

  /** Creates the notes. All servers must be online. */
  void make() throws IOException, InterruptedException {
    for (int i = 1; i <= NOTES; i++) {
      String note = api.note(1 + i % servers.count(), "cron-" + System.nanoTime());
      if (note == null) {
        throw new IOException("cannot create a scheduled note");
      }
      api.paragraph(1, note, "%sample append " + file(note) + " ran");
      Api.Answer set =
          api.call(
              1,
              "POST",
              "/notebook/cron/" + note,
              Map.of("cron", SCHEDULE, "releaseResource", false),
              20);
      if (!set.ok()) {
        throw new IOException("cannot set a schedule: " + set);
      }
      notes.add(note);
    }
  }

  private Path file(String note) {
    return servers.shared().resolve("ran-" + note);
  }

  /** Removes the schedules, so that no note runs during the checks. */
  void stop() throws InterruptedException {
    for (String note : notes) {
      Api.Answer answer = api.call(1, "DELETE", "/notebook/cron/" + note, null, 20);
      if (!answer.ok()) {
        findings.say("the schedule of " + note + " was not removed: " + answer);
      }
    }
  }

  void check(ChangeLog changes) throws IOException {
    for (String note : notes) {
      int runs = Files.exists(file(note)) ? Files.readAllLines(file(note)).size() : 0;
      int begun = changes.firingsBegun(note);
      findings.count("scheduled runs", runs);
      findings.count("firings begun", begun);
      if (runs > begun) {
        findings.violation(
            "a scheduled run starts at most once",
            "note " + note + " ran " + runs + " times for " + begun + " firings");
      }
    }
  }
}
