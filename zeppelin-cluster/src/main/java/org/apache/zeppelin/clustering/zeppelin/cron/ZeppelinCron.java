// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import com.google.common.primitives.Bytes;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.cron.ExposedSchedules;
import org.apache.zeppelin.clustering.cron.FiringChange;
import org.apache.zeppelin.clustering.cron.LocalCron;
import org.apache.zeppelin.clustering.cron.StoredSchedules;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.servers.ScheduleZone;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.apache.zeppelin.clustering.zeppelin.notes.BackgroundReads;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.quartz.CronExpression;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the cluster access to the scheduled notes of this server's Zeppelin. */
@TouchesZeppelin("run scheduled notes as Zeppelin does")
final class ZeppelinCron implements LocalCron, StoredSchedules.Notes {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinCron.class);
  private static final String SET_BACK =
      "The clocks were set back, so the note may have run for this scheduled time before";
  private static final String TRASH = "/~Trash";
  private static final String NOT_ALLOWED =
      "the settings of the servers do not let the note run on a schedule"
          + " (zeppelin.notebook.cron.enable, zeppelin.notebook.cron.folders)";

  private final ZeppelinRelease zeppelin;
  private final ZeppelinConfiguration configuration;
  private final NoteManager notes;
  private final NotebookRepo storage;
  private final OpenNotes open;
  private final QuartzJobs jobs;
  private final ScheduleZone zone;
  private final ZeppelinRuns runs;
  private final ClusterServices services;
  private final StoredSchedules stored;
  private final ExposedSchedules exposed;
  private volatile boolean firing;

  ZeppelinCron(
      ZeppelinRelease zeppelin,
      ClusterServices services,
      NoteManager notes,
      NotebookRepo storage,
      OpenNotes open,
      QuartzJobs jobs,
      ZeppelinRuns runs) {
    this.zeppelin = zeppelin;
    this.services = services;
    this.configuration = services.settings().zeppelin();
    this.notes = notes;
    this.storage = storage;
    this.open = open;
    this.jobs = jobs;
    this.zone = services.servers().scheduleZone();
    this.runs = runs;
    Reconciler reconciler = services.servers().reconciler();
    this.stored = new StoredSchedules(services.metadata(), reconciler, this);
    this.exposed =
        new ExposedSchedules(
            reconciler, (noteId, path) -> ScheduleUser.of(load(noteId, path).getConfig()));
  }

  @Override
  public boolean present(String noteId) {
    String path = notes.getNotesInfo().get(noteId);
    return path != null && !path.startsWith(TRASH);
  }

  @Override
  public Optional<String> use(String noteId, boolean certain) throws IOException {
    return open.beginRun(noteId, certain);
  }

  @Override
  public boolean owns(String noteId) {
    return open.owners().owns(noteId);
  }

  @Override
  public void end(String noteId) {
    open.endRun(noteId);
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
          return isAllowed(note) ? Optional.empty() : Optional.of(NOT_ALLOWED);
        });
  }

  @Override
  public boolean has(String cron, long scheduledMillis) {
    if (cron == null) {
      return false;
    }
    try {
      CronExpression schedule = CronExpressions.parse(cron);
      schedule.setTimeZone(zone.present());
      return schedule.isSatisfiedBy(new Date(scheduledMillis));
    } catch (ParseException e) {
      LOGGER.debug("Invalid schedule cron=\"{}\"", cron, e);
      return false;
    }
  }

  @Override
  public OptionalLong lastFiring(String cron, long afterMillis, long untilMillis) {
    return Timetable.last(cron, zone.present(), afterMillis, untilMillis);
  }

  /** Called when this server has begun to report firings. */
  void beginsToFire() {
    firing = true;
  }

  boolean isFiring() {
    return firing;
  }

  @Override
  public Optional<Map<String, String>> activeSchedules() {
    if (!firing && configuration.isZeppelinNotebookCronEnable()) {
      return Optional.empty();
    }
    Map<String, String> active = new HashMap<>(jobs.expressions());
    active.keySet().removeIf(noteId -> !mayFire(noteId));
    return Optional.of(active);
  }

  @Override
  public boolean hasStoredSchedule(String noteId) {
    try {
      String cron = mayFire(noteId) ? read(noteId) : null;
      return cron != null && QuartzJobs.willFire(cron);
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Schedule of a note cannot be read note={}", noteId, e);
      return true;
    }
  }

  /** Includes the rule of {@link Note#isCronSupported}, because the note may not be loaded. */
  private boolean mayFire(String noteId) {
    if (!configuration.isZeppelinNotebookCronEnable()
        || !present(noteId)
        || services.stricter().missingLogins().isPresent()
        || Rehearsal.isOn(services.metadata().local())) {
      return false;
    }
    return services.stricter().schedules(notes.getNotesInfo().getOrDefault(noteId, ""));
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

  @Override
  public boolean hasStarted(String noteId, long scheduledMillis) {
    return runs.coordinator().hasStarted(noteId, scheduledMillis);
  }

  @Override
  public boolean isStopping() {
    return runs.isStopping();
  }

  /** The firing may have waited for long, so the note may have changed since the decision. */
  @Override
  public void run(String noteId, long scheduledMillis) {
    if (!notes.getNotesInfo().containsKey(noteId)) {
      return;
    }
    boolean again = passesAgain(noteId, scheduledMillis);
    if (again && hasStarted(noteId, scheduledMillis)) {
      LOGGER.info("Firing is in the history already note={} scheduled={}", noteId, scheduledMillis);
      return;
    }
    try {
      if (!present(noteId) || !zeppelin.withNote(notes, noteId, false, this::isScheduled)) {
        LOGGER.info("Firing cancelled note={} scheduled={}", noteId, scheduledMillis);
        RunCoordinator coordinator = runs.coordinator();
        coordinator.notStarted(
            coordinator.newRun(noteId, Run.Trigger.SCHEDULE, "").dueMillis(scheduledMillis),
            Run.Outcome.CANCELLED,
            "While the run waited, the schedule was removed, or the note was moved to the trash or"
                + " to a folder without schedules");
        return;
      }
      String user = zeppelin.withNote(notes, noteId, false, it -> ScheduleUser.of(it.getConfig()));
      if (LockOuts.has(services.metadata().local(), user)) {
        RunCoordinator coordinator = runs.coordinator();
        coordinator.notStarted(
            coordinator.newRun(noteId, Run.Trigger.SCHEDULE, user).dueMillis(scheduledMillis),
            Run.Outcome.SKIPPED,
            "The schedule is paused: " + LockOuts.reason(user));
        return;
      }
      if (busy(noteId)) {
        skipped(noteId, scheduledMillis);
        return;
      }
    } catch (IOException | RuntimeException e) {
      // The run reads the note too, and records its failure.
      LOGGER.debug("Scheduled note not checked note={}", noteId, e);
    }
    long begin = System.nanoTime();
    String result = runs.runScheduled(noteId, scheduledMillis, again ? SET_BACK : "");
    LOGGER.info("Scheduled note has run note={} result={}", noteId, result);
    measure(noteId, result, System.nanoTime() - begin);
  }

  private boolean passesAgain(String noteId, long scheduledMillis) {
    return services
        .metadata()
        .local()
        .row(Schema.FIRINGS, noteId)
        .filter(entry -> FiringChange.passesAgain(entry.value(), scheduledMillis))
        .isPresent();
  }

  private boolean isScheduled(Note note) {
    return cron(note) != null && isAllowed(note);
  }

  private boolean isAllowed(Note note) {
    return note.isCronSupported(configuration) && services.stricter().schedules(note.getPath());
  }

  @Override
  public void skipped(String noteId, long scheduledMillis) {
    runs.coordinator().skipped(noteId, scheduledMillis);
    measure(noteId, "skipped", 0);
  }

  /**
   * Records Zeppelin's metric of scheduled jobs, with its spelling of the tags. The id replaces the
   * name of a private note, because metrics need no login.
   */
  private void measure(String noteId, String result, long nanos) {
    String path = notes.getNotesInfo().getOrDefault(noteId, "unknown");
    String name = isPublic(noteId) ? path.substring(path.lastIndexOf('/') + 1) : noteId;
    Metrics.timer("cronjob", "nodeid", noteId, "name", name, "result", result)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  private boolean isPublic(String noteId) {
    return services
        .metadata()
        .local()
        .row(Schema.PERMISSIONS, noteId)
        .map(entry -> entry.value().getReaders().isEmpty())
        .orElse(false);
  }

  /** Removes the series that have the name of a note that is not public any more. */
  void hidePrivateNames() {
    // Each registry has its own copy of a series, possibly with further tags.
    List<MeterRegistry> registries = new ArrayList<>(Metrics.globalRegistry.getRegistries());
    registries.add(0, Metrics.globalRegistry);
    for (MeterRegistry registry : registries) {
      for (Meter meter : registry.find("cronjob").meters()) {
        String noteId = meter.getId().getTag("nodeid");
        if (noteId != null && !noteId.equals(meter.getId().getTag("name")) && !isPublic(noteId)) {
          registry.remove(meter);
        }
      }
    }
  }

  /**
   * The user of each schedule, by note id. Reads the notes whose schedule has changed, and those in
   * the trash: the scheduler can lack them, but they run again after a restore.
   */
  Map<String, String> users() {
    Map<String, String> users = new HashMap<>(exposed.users(paths()));
    new HashMap<>(notes.getNotesInfo())
        .forEach(
            (noteId, path) -> {
              try {
                if (path.startsWith(TRASH) && read(noteId) != null) {
                  users.put(noteId, ScheduleUser.of(load(noteId, path).getConfig()));
                }
              } catch (IOException | RuntimeException e) {
                LOGGER.warn("Schedule of a note in the trash cannot be read note={}", noteId, e);
              }
            });
    return users;
  }

  /** Like {@link #users}, as of a few seconds ago, and without the trash. Does not block. */
  Map<String, String> knownUsers() {
    return exposed.knownUsers();
  }

  private Map<String, String> paths() {
    Map<String, String> paths = new HashMap<>();
    for (String noteId : scheduled()) {
      String path = notes.getNotesInfo().get(noteId);
      if (path != null && present(noteId)) {
        paths.put(noteId, path);
      }
    }
    return paths;
  }

  /** Updates the list for the command {@code doctor}. */
  void listExposed() throws IOException {
    exposed.update(services.config().get(Settings.DIR), paths(), services.metadata().local());
  }

  @Override
  public void missed(String noteId, long scheduledMillis) {
    runs.coordinator().missed(noteId, scheduledMillis);
  }

  /** The schedules of the notes that are not in the trash. */
  List<Schedule> schedules() {
    Instant now = Instant.ofEpochMilli(services.servers().scheduleClock().estimate());
    List<Schedule> schedules = new ArrayList<>();
    jobs.expressions()
        .forEach(
            (noteId, cron) -> {
              if (present(noteId)) {
                schedules.add(new Schedule(noteId, cron, next(cron, zone.present(), now)));
              }
            });
    schedules.removeIf(schedule -> schedule.nextMillis() == 0);
    return schedules;
  }

  /** Records the firings that daylight saving time has omitted in this period. Does not block. */
  void recordOmitted(Instant after, Instant until) {
    omitted(this::schedules, zone.present(), after, until)
        .forEach(run -> runs.coordinator().missed(run.noteId(), run.dueMillis(), run.error()));
  }

  /**
   * If the clocks were changed in this period, returns one run for each schedule of which Quartz
   * drops firings. The run has only its note, its time, and the reason.
   */
  static List<Run> omitted(
      Supplier<List<Schedule>> schedules, TimeZone timeZone, Instant after, Instant until) {
    List<Run> missed = new ArrayList<>();
    ZoneOffsetTransition change = timeZone.toZoneId().getRules().nextTransition(after);
    if (change == null || change.getInstant().isAfter(until)) {
      return missed;
    }
    for (Schedule schedule : schedules.get()) {
      Run.Builder run = Run.builder("", schedule.noteId());
      (change.isGap()
              ? inGap(schedule.expression(), timeZone, change, run)
              : inOverlap(schedule.expression(), timeZone, change, run))
          .ifPresent(missed::add);
    }
    return missed;
  }

  private static Optional<Run> inGap(
      String cron, TimeZone zone, ZoneOffsetTransition change, Run.Builder run) {
    long begin = change.getInstant().toEpochMilli();
    // An hourly schedule loses nothing: it fires at the same instant, as 03:30 instead of 02:30.
    return dropped(cron, zone, change, change.getInstant())
        .map(
            time ->
                "The change to daylight saving time has omitted "
                    + LocalTime.ofInstant(time, change.getOffsetBefore())
                    + " in "
                    + zone.getID()
                    + ". Run the note manually if you need this run")
        .map(reason -> run.dueMillis(begin).error(reason).build());
  }

  /** Quartz fires only when the repeated hour passes for the second time. */
  private static Optional<Run> inOverlap(
      String cron, TimeZone zone, ZoneOffsetTransition change, Run.Builder run) {
    Duration length = change.getDuration().abs();
    Instant begin = change.getInstant().minus(length);
    // A nightly run is only late. A schedule that also fires in the hours around has a pause.
    boolean frequent =
        Stream.of(begin.minus(Duration.ofHours(1)), change.getInstant())
            .allMatch(hour -> unchanged(cron, change, hour, Duration.ofHours(1)).isPresent());
    String reason =
        "The end of daylight saving time has repeated the time from "
            + change.getDateTimeAfter().toLocalTime()
            + " to "
            + change.getDateTimeBefore().toLocalTime()
            + " in "
            + zone.getID()
            + ". The note had no run when it passed for the first time";
    return dropped(cron, zone, change, begin)
        .filter(any -> frequent)
        .map(time -> run.dueMillis(time.toEpochMilli()).error(reason).build());
  }

  /** The first firing that Quartz drops, from this time on and for the length of the change. */
  private static Optional<Instant> dropped(
      String cron, TimeZone zone, ZoneOffsetTransition change, Instant from) {
    long actual = next(cron, zone, from.minusSeconds(1));
    return unchanged(cron, change, from, change.getDuration().abs())
        .filter(time -> actual == 0 || actual > time.toEpochMilli());
  }

  /** The first firing in this period if the clocks were not changed. */
  private static Optional<Instant> unchanged(
      String cron, ZoneOffsetTransition change, Instant from, Duration length) {
    long first = next(cron, TimeZone.getTimeZone(change.getOffsetBefore()), from.minusSeconds(1));
    return Optional.of(Instant.ofEpochMilli(first))
        .filter(time -> first != 0 && time.isBefore(from.plus(length)));
  }

  /** Returns 0 if the schedule has no further firing. */
  private static long next(String cron, TimeZone timeZone, Instant after) {
    try {
      CronExpression schedule = CronExpressions.parse(cron);
      schedule.setTimeZone(timeZone);
      Date next = schedule.getNextValidTimeAfter(Date.from(after));
      return next == null ? 0 : next.getTime();
    } catch (ParseException e) {
      return 0;
    }
  }

  @Override
  public void schedule(String noteId, String cron) {
    if (jobs.differs(noteId, cron)) {
      jobs.schedule(noteId, cron);
    }
    exposed.changed(noteId);
  }

  @Override
  public void scheduleAll() {
    stored.missed();
  }

  StoredSchedules stored() {
    return stored;
  }

  @Override
  public Set<String> scheduled() {
    return jobs.expressions().keySet();
  }

  @Override
  public String read(String noteId) throws IOException {

    // Most notes need not be parsed.
    if (!services.metadata().local().has(Schema.CONTENTS, noteId)
        || !mentionsCron(services.storage(), noteId)) {
      return null;
    }
    String path =
        services
            .metadata()
            .local()
            .row(Schema.PATHS, noteId)
            .map(entry -> entry.value().getPath())
            .orElseThrow(() -> new IOException("its import has not ended"));
    return cron(load(noteId, path));
  }

  private Note load(String noteId, String path) throws IOException {
    return BackgroundReads.withoutText(
        () -> storage.get(noteId, path, AuthenticationInfo.ANONYMOUS));
  }

  private static boolean mentionsCron(OwnStorage own, String noteId) throws IOException {
    byte[] key = "\"cron\"".getBytes(StandardCharsets.UTF_8);
    long bytes = own.length(noteId);
    // All servers search after an import, when users also open the note.
    return bytes > HeapRoom.OWN.maxCopiedBytes()
        ? own.stream(noteId).contains(key)
        : HeapRoom.OWN.load(bytes, () -> Bytes.indexOf(own.read(noteId), key) >= 0);
  }

  @Override
  public boolean isReady() {
    return jobs.isStarted() && services.servers().session().isPresent();
  }

  void close() {
    stored.close();
    exposed.close();
  }
}
