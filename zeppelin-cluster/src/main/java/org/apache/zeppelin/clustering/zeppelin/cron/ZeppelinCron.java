// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.apache.zeppelin.clustering.cron.LocalCron;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.servers.ScheduleZone;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.quartz.CronExpression;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the cluster access to the scheduled notes of this server's Zeppelin. */
@TouchesZeppelin("run scheduled notes as Zeppelin does")
final class ZeppelinCron implements LocalCron {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinCron.class);
  private static final String TRASH = "/~Trash";
  private static final String NOT_ALLOWED =
      "the settings of this server do not let the note run on a schedule"
          + " (zeppelin.notebook.cron.enable, zeppelin.notebook.cron.folders)";

  private final ZeppelinRelease zeppelin;
  private final ZeppelinConfiguration configuration;
  private final Notebook notebook;
  private final NoteManager notes;
  private final NotebookRepo storage;
  private final QuartzJobs jobs;
  private final ScheduleZone zone;
  private final ZeppelinRuns runs;
  private final ToLongFunction<String> due;
  private final Consumer<String> begun;

  /**
   * @param due returns the scheduled time of the firing that this server has taken for a note
   * @param begun commits that the run of that firing has begun
   */
  ZeppelinCron(
      ZeppelinRelease zeppelin,
      ZeppelinConfiguration configuration,
      Notebook notebook,
      NoteManager notes,
      NotebookRepo storage,
      QuartzJobs jobs,
      ScheduleZone zone,
      ZeppelinRuns runs,
      ToLongFunction<String> due,
      Consumer<String> begun) {
    this.zeppelin = zeppelin;
    this.configuration = configuration;
    this.notebook = notebook;
    this.notes = notes;
    this.storage = storage;
    this.jobs = jobs;
    this.zone = zone;
    this.runs = runs;
    this.due = due;
    this.begun = begun;
  }

  @Override
  public boolean present(String noteId) {
    String path = notes.getNotesInfo().get(noteId);
    return path != null && !path.startsWith(TRASH);
  }

  @Override
  public Optional<String> refusal(String noteId, long scheduledMillis) throws IOException {
    return zeppelin.withNote(
        notes,
        noteId,
        false,
        note -> {
          if (!has(cron(note), scheduledMillis)) {
            return Optional.of("the schedule was changed");
          }
          return note.isCronSupported(configuration) ? Optional.empty() : Optional.of(NOT_ALLOWED);
        });
  }

  private boolean has(String cron, long scheduledMillis) {
    if (cron == null) {
      return false;
    }
    try {
      CronExpression schedule = new CronExpression(cron);
      schedule.setTimeZone(zone.present());
      return schedule.isSatisfiedBy(new Date(scheduledMillis));
    } catch (ParseException e) {
      LOGGER.debug("Invalid schedule cron=\"{}\"", cron, e);
      return false;
    }
  }

  /** The cron expression of the note; null when it has no schedule. */
  static String cron(Note note) {
    Object cron = note.getConfig() == null ? null : note.getConfig().get("cron");
    return cron == null || cron.toString().isBlank() ? null : cron.toString();
  }

  @Override
  public boolean busy(String noteId) throws IOException {
    return runs.coordinator().isRunning(noteId)
        || zeppelin.withNote(
            notes,
            noteId,
            false,
            note -> note.isRunning() || note.haveRunningOrPendingParagraphs());
  }

  /** The current data of the note that Zeppelin's job needs. */
  private Map<String, Object> data(String noteId) throws IOException {
    return zeppelin.cronData(notebook, noteId);
  }

  @Override
  public void run(String noteId) {
    LOGGER.info("Scheduled note has run note={} result={}", noteId, runWithResult(noteId));
  }

  /** Returns the result for Zeppelin's metric of scheduled jobs. */
  String runWithResult(String noteId) {
    return runs.runScheduled(noteId, due.applyAsLong(noteId), begun);
  }

  @Override
  public void skipped(String noteId, long scheduledMillis) {
    runs.skipped(noteId, scheduledMillis);
  }

  @Override
  public void missed(String noteId, long scheduledMillis) {
    runs.missed(noteId, scheduledMillis);
  }

  /** The schedules of the notes that are not in the trash. */
  List<Schedule> schedules() {
    List<Schedule> schedules = new ArrayList<>();
    jobs.expressions()
        .forEach(
            (noteId, cron) -> {
              if (present(noteId)) {
                schedules.add(new Schedule(noteId, cron, next(cron)));
              }
            });
    return schedules;
  }

  private long next(String cron) {
    try {
      CronExpression schedule = new CronExpression(cron);
      schedule.setTimeZone(zone.present());
      Date next = schedule.getNextValidTimeAfter(new Date());
      return next == null ? 0 : next.getTime();
    } catch (ParseException e) {
      return 0;
    }
  }

  @Override
  public void schedule(String noteId, String cron) {
    try {
      jobs.schedule(noteId, cron, cron == null ? Map.of() : data(noteId));
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Note not scheduled note={} cron=\"{}\"", noteId, cron, e);
    }
  }

  @Override
  public void scheduleAll() {
    Map.copyOf(notes.getNotesInfo()).forEach(this::scheduleStored);
  }

  /** The cron expression that the note has in the storage; null when it has no schedule. */
  String stored(String noteId, String path) throws IOException {
    return cron(storage.get(noteId, path, AuthenticationInfo.ANONYMOUS));
  }

  /** Sets the schedule that the note has in the storage. Returns false if it cannot be read. */
  boolean scheduleStored(String noteId, String path) {
    try {
      schedule(noteId, stored(noteId, path));
      return true;
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Schedule of a note cannot be read note={}", noteId, e);
      return false;
    }
  }
}
