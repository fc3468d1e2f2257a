// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.cron.CronCoordinator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ScheduleEntry;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.CronCalls;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.ScheduleClock;
import org.apache.zeppelin.clustering.servers.ScheduleZone;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.apache.zeppelin.clustering.zeppelin.notes.NoteImport;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each firing of a scheduled note on one server of the cluster, although the schedulers of all
 * servers fire.
 */
@TouchesZeppelin("run a scheduled note once in the cluster")
public final class ScheduledNotes implements NoteImport.Schedules, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(ScheduledNotes.class);

  private static final long PERMISSIONS_MILLIS = 2_000;

  private final Task exposure;
  private final Metadata metadata;
  private final Servers servers;
  private final ZeppelinRelease zeppelin;
  private final NoteManager notes;
  private final NoteOwners owners;
  private final QuartzJobs jobs;
  private final ZeppelinCron local;
  private final CronCoordinator firings;
  private final ScheduleZone zone;
  private final boolean enabled;
  private final boolean logins;
  private final StricterSettings stricter;

  /** Keeps the publications in the order of the changes. */
  private final Object publishing = new Object();

  /** Notes whose next save publishes the schedule in any case, with a token for the last change. */
  private final Map<String, Object> unpublished = new ConcurrentHashMap<>();

  /** Its own thread, because a firing must not wait for one. Only it uses the next two fields. */
  private final ScheduledExecutorService ticks = DaemonThreads.scheduler("cluster-cron-ticks");

  private final Timetable timetable;

  /** Omitted firings are recorded up to this time; null before the first tick. */
  private Instant checked;

  public ScheduledNotes(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      NoteManager notes,
      NotebookRepo storage,
      OpenNotes open,
      QuartzJobs jobs,
      ZeppelinRuns runs) {
    this.metadata = services.metadata();
    this.servers = services.servers();
    this.zeppelin = zeppelin;
    this.notes = notes;
    this.owners = open.owners();
    this.jobs = jobs;
    this.enabled = services.settings().zeppelin().isZeppelinNotebookCronEnable();
    this.logins = !services.settings().zeppelin().getShiroPath().isBlank();
    this.stricter = services.stricter();
    this.zone = services.servers().scheduleZone();
    this.local = new ZeppelinCron(zeppelin, services, notes, storage, open, jobs, runs);
    this.exposure = servers.reconciler().action("schedule-permissions", this::followPermissions);
    this.firings =
        new CronCoordinator(
            services.metadata(),
            services.servers(),
            new Peers(services.metadata(), services.clients()),
            local,
            services.retries()::submit,
            services.config().get(Settings.CRON_WAIT_MS),
            services.config().get(Settings.CRON_RUNS_MAX));
    this.timetable = new Timetable(firings::onWatched);
  }

  /** Starts to follow the log. Call before this server's session is opened. */
  public void start() {
    firings.start();
    if (enabled) {
      DaemonThreads.offer(ticks, this::tick);
    }
    exposure.every(PERMISSIONS_MILLIS);
    local.stored().start();
  }

  private void followPermissions() throws IOException {
    local.hidePrivateNames();
    if (logins && servers.session().isPresent()) {
      local.listExposed();
    }
  }

  /** Has this server schedule the notes that were imported. Does not block. */
  @Override
  public void readNew() {
    local.scheduleAll();
  }

  /** Schedules a note on all servers that was imported after they have read the schedules. */
  @Override
  public void importedLater(String noteId) throws IOException {
    String cron = jobs.isStarted() ? local.read(noteId) : null;
    if (cron != null) {
      local.schedule(noteId, cron);
      firings.scheduleChanged(noteId, cron);
    }
  }

  /** The calls that other servers make. */
  public CronCalls rpc() {
    return firings::asked;
  }

  /** The schedules of the notes that are not in the trash. */
  public List<Schedule> schedules() {
    return local.schedules();
  }

  /** The user of each schedule, also in the trash, by note id. Blocks. */
  public Map<String, String> users() {
    return local.users();
  }

  /** Like {@link #users}, as of a few seconds ago; empty without logins. Does not block. */
  public Map<String, String> knownUsers() {
    return local.knownUsers();
  }

  /** Runs at the beginning of each second of the cluster's time. */
  private void tick() {
    ScheduleClock clock = servers.scheduleClock();
    long rest = Timetable.STEP_MILLIS - clock.estimate() % Timetable.STEP_MILLIS;
    DaemonThreads.offer(ticks, this::tick, rest, TimeUnit.MILLISECONDS);
    clock.now().ifPresent(this::fireUntil);
  }

  private void fireUntil(long nowMillis) {
    if (!local.isFiring() && !beginToFire(nowMillis)) {
      return;
    }
    Instant now = Instant.ofEpochMilli(nowMillis);
    if (Rehearsal.isOn(metadata.local())) {
      // The time passes, so that these firings are neither run nor missed afterwards.
      timetable.advance(jobs.expressions(), zone.present(), nowMillis, (noteId, time) -> {});
      checked = now;
      return;
    }
    timetable.advance(jobs.expressions(), zone.present(), nowMillis, firings::onFiring);
    if (servers.session().isPresent()) {
      local.recordOmitted(checked == null ? now : checked, now);
      checked = now;
    }
  }

  /** Returns false while this server's copy may lack decisions from before its start. */
  private boolean beginToFire(long nowMillis) {
    MetadataView view = metadata.local();
    if (servers.session().flatMap(view::session).isEmpty()) {
      return false;
    }
    for (Row<ScheduleEntry> row : view.rows(Schema.ACTIVE_SCHEDULES)) {
      // The scheduler refuses a schedule whose last firing has passed.
      if (!QuartzJobs.willFire(row.value().getCron())) {
        firings.onWatched(row.id(), row.value().getCron(), nowMillis);
      }
    }
    local.beginsToFire();
    return true;
  }

  /** Called before a paragraph is sent to an interpreter. */
  public void begins(InterpreterContext context) throws InterpreterException {
    try {
      firings.begins(context.getNoteId());
    } catch (IOException e) {
      throw new InterpreterException(e.getMessage(), e);
    }
  }

  /**
   * Called on the owner before Zeppelin sets the schedule of a note. Treats an expression on which
   * Quartz would hang as Zeppelin treats an invalid one.
   *
   * @return true if Zeppelin must not see the schedule
   */
  public boolean refuses(String noteId) throws IOException {
    boolean endless =
        notes.getNotesInfo().containsKey(noteId)
            && zeppelin.withNote(
                notes,
                noteId,
                false,
                note -> {
                  Optional<String> reason =
                      Optional.ofNullable(ZeppelinCron.cron(note))
                          .flatMap(CronExpressions::whyEndless);
                  // The page shows it below the expression.
                  reason.ifPresent(text -> note.getInfo().put("cron", text));
                  return reason.isPresent();
                });
    if (endless) {
      refreshed(noteId);
    }
    return endless;
  }

  /**
   * Called when Zeppelin or an import has set the schedule of a note. Only the note's owner saves
   * and publishes the schedule, also if its lease has to be renewed first. On other servers,
   * Zeppelin has just read it from the storage.
   */
  public void refreshed(String noteId) throws IOException {
    if (!owners.owned().contains(noteId)) {
      return;
    }
    // Zeppelin has changed this server's scheduler, so the save would find no difference.
    unpublished.put(noteId, new Object());
    zeppelin.withNote(
        notes,
        noteId,
        false,
        note -> {
          notes.saveNote(note);
          return null;
        });
  }

  /**
   * Call this before each save of a note.
   *
   * @return must be run when the note is written; gives all servers its schedule if it has changed
   */
  public OwnerAction saveBegins(Note note) {
    String noteId = note.getId();
    Object change = unpublished.get(noteId);
    String cron = ZeppelinCron.cron(note);
    return () -> {
      if (change == null && !jobs.differs(noteId, cron)) {
        return;
      }
      synchronized (publishing) {
        // A newer schedule has its own save.
        if (Objects.equals(cron, ZeppelinCron.cron(note))) {
          Object token = change == null ? new Object() : change;
          unpublished.putIfAbsent(noteId, token);
          local.schedule(noteId, cron);
          firings.scheduleChanged(noteId, cron);
          unpublished.remove(noteId, token);
        }
      }
    };
  }

  /**
   * True if this server owns the note, and must save it to publish its schedule. The file may have
   * changed from outside, or the former owner was lost between a save and its publication.
   */
  public boolean needsSave(String noteId) {
    try {
      return jobs.isStarted()
          && owners.owns(noteId)
          && jobs.differs(noteId, zeppelin.withNote(notes, noteId, false, ZeppelinCron::cron));
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Schedule not compared note={}", noteId, e);
      return false;
    }
  }

  /**
   * Sets the user of the schedule in a configuration, before a request gives it to a note. A clone
   * gets no schedule: it would repeat the side effects of its original. A restored revision gets
   * the present one.
   *
   * @param config is changed
   * @param present the note that the request names, as it is in memory; empty if it is damaged
   * @return true if a login sets or changes the schedule
   */
  @SuppressWarnings("ReferenceEquality") // Revisions and personalised copies equal their note.
  public boolean configures(
      Note note, Map<String, Object> config, Optional<Note> present, Requester login) {
    if (!login.noteId().equals(note.getId())) {
      if (login.change() == Change.NEW_NOTE) {
        ScheduleUser.removeSchedule(config);
      }
      return false;
    }
    Map<String, Object> before = present.map(Note::getConfig).orElse(Map.of());
    if (login.change() == Change.RESTORE) {
      ScheduleUser.copySchedule(before, config);
      return false;
    }
    if (!logins) {
      return false;
    }
    // The REST calls for schedules change the note's own map. A personalised copy only shares it.
    boolean sets =
        config == before ? note == present.orElse(null) : !ScheduleUser.same(before, config);
    if (!sets) {
      return false;
    }
    // Plain Zeppelin's REST API removes a schedule, but leaves its user in the note.
    boolean hadSchedule =
        config == before
            ? jobs.differs(note.getId(), null)
            : present.map(ZeppelinCron::cron).isPresent();
    if (!hadSchedule && ScheduleUser.of(before).equals(ScheduleUser.of(config))) {
      ScheduleUser.assign(config, login);
    } else {
      ScheduleUser.assignUnlessNamed(config, login, stricter.adminRoles());
    }
    unpublished.put(note.getId(), new Object());
    return ScheduleUser.hasSchedule(config);
  }

  /** Changes the note in memory if its schedule runs as the first user. Returns whether it did. */
  public boolean renameUser(Note note, String from, String to, Set<String> roles) {
    return ScheduleUser.rename(note.getConfig(), from, to, roles);
  }

  /** Called on each server when a note has left its list. */
  public void unschedule(String noteId) {
    unpublished.remove(noteId);
    jobs.unschedule(noteId);
  }

  @Override
  public void close() {
    ticks.shutdownNow();
    exposure.close();
    local.close();
    firings.close();
  }
}
