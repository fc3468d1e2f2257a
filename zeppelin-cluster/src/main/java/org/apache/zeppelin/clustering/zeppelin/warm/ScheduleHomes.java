// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.HomeWaits;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.notebook.Note;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells an administrator which scheduled notes wait while a server is drained. Thread-safe. */
@TouchesZeppelin("know which processes a note will need")
public final class ScheduleHomes {

  private static final Logger LOGGER = LoggerFactory.getLogger(ScheduleHomes.class);

  /** The request of the drain waits for the answer, and a site can have many large notes. */
  private static final long READ_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final HomeWaits waits;
  private final Forecast forecast;
  private final WarmNotes notes;
  private final ZeppelinRuns runs;

  ScheduleHomes(HomeWaits waits, Forecast forecast, WarmNotes notes, ZeppelinRuns runs) {
    this.waits = waits;
    this.forecast = forecast;
    this.notes = notes;
    this.runs = runs;
  }

  /** Names the notes, the next one first, without a final period. Empty if none waits. Blocks. */
  public String warning(String server) {
    if (!waits.apply()) {
      return "";
    }
    List<Schedule> schedules = new ArrayList<>(runs.coordinator().schedules());
    schedules.removeIf(schedule -> schedule.nextMillis() == 0);
    schedules.sort(Comparator.comparingLong(Schedule::nextMillis));
    List<String> named = new ArrayList<>();
    int unread = 0;
    long begin = System.nanoTime();
    for (Schedule schedule : schedules) {
      try {
        if (System.nanoTime() - begin < READ_NANOS) {
          waiting(schedule, server).ifPresent(named::add);
        } else {
          unread++;
        }
      } catch (IOException | RuntimeException e) {
        LOGGER.info("Scheduled note not read note={}: {}", schedule.noteId(), e.toString());
        unread++;
      }
    }
    if (unread > 0) {
      named.add("perhaps " + Words.count(unread, "unchecked note"));
    }
    return named.isEmpty()
        ? ""
        : "These schedules wait for their home "
            + Membership.host(server)
            + ", and fail if it is not back in time: "
            + String.join(", ", named);
  }

  private Optional<String> waiting(Schedule schedule, String server) throws IOException {
    String start = runs.startTime(schedule.nextMillis());
    return notes
        .scheduled(schedule.noteId())
        .filter(note -> dependsOn(server, note, start))
        .map(note -> Words.printable(notes.path(note.getId())));
  }

  private boolean dependsOn(String server, Note note, String startTime) {
    return forecast
        .withLocalFiles(note, ZeppelinRuns.userOfSchedule(note).getUser(), startTime)
        .stream()
        .anyMatch(request -> waits.dependsOn(server, request));
  }
}
