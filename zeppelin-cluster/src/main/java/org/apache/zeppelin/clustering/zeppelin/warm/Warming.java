// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.text.ParseException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.threads.Action;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.warm.LastUsed;
import org.apache.zeppelin.clustering.warm.Wish;
import org.apache.zeppelin.clustering.warm.Wishes;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.quartz.CronExpression;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects wishes for warm processes. The owner of a note does so when a browser opens it. The
 * leader does so for logins, scheduled runs and set times. No note is claimed or changed. Life
 * cycle: new, {@link #start started}, {@link #close closed}. Thread-safe; no method blocks.
 */
@TouchesZeppelin("start interpreters before they are needed")
public final class Warming implements MetadataListener, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Warming.class);

  /** A program that reads one note after another leaves each sooner. */
  private static final long VIEW_MILLIS = 300;

  /** After this time, a user has run something or has gone. */
  private static final long WISH_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /** How long after a set time the users are expected. */
  private static final long SET_TIME_MILLIS = TimeUnit.HOURS.toMillis(1);

  /** A start that is later than this before its scheduled run gains nothing. */
  private static final long LATEST_MILLIS = 2_000;

  /** Bounds the reading when many schedules are due at once. */
  private static final int NOTES_PER_SCAN = 20;

  private static final long ROUND_MILLIS = 1_000;
  private static final int SCANS_PER_LEAD = 10;

  private final ClusterServices services;
  private final Metadata metadata;
  private final Config settings;
  private final Forecast forecast;
  private final WarmNotes notes;
  private final ZeppelinRuns runs;
  private final Function<String, Set<String>> roles;
  private final Wishes wishes = new Wishes();
  private final Warmer warmer;
  private final ScheduleHomes scheduleHomes;
  private final ScheduledExecutorService collecting = DaemonThreads.scheduler("cluster-wishes");
  private final Task warming;

  // Only for the thread that collects.
  private final Map<String, Expected> expected = new HashMap<>();
  private final Map<String, Long> dueRead = new HashMap<>();
  private final Set<String> invalidTimes = new HashSet<>();
  private long scannedMillis = System.currentTimeMillis();

  private Watch watch;

  /** A wish with its cause, to repeat it if the setting changes soon. */
  private static final class Expected {
    private final Forecast.Use use;
    private final Wish wish;
    private final long untilNanos;

    Expected(Forecast.Use use, Wish wish, long untilNanos) {
      this.use = use;
      this.wish = wish;
      this.untilNanos = untilNanos;
    }
  }

  /**
   * @param roles returns the current roles of a user
   */
  public Warming(
      ClusterServices services,
      InterpreterCluster cluster,
      Forecast forecast,
      WarmUp warmUp,
      WarmNotes notes,
      ZeppelinRuns runs,
      Function<String, Set<String>> roles) {
    this.services = services;
    this.metadata = services.metadata();
    this.settings = services.config();
    this.forecast = forecast;
    this.notes = notes;
    this.runs = runs;
    this.roles = roles;
    this.warmer = new Warmer(services, cluster, wishes, warmUp, forecast::bytes);
    this.scheduleHomes = new ScheduleHomes(cluster.homeWaits(), forecast, notes, runs);
    this.warming = services.servers().reconciler().action("warming", warmer::round).lengthy();
  }

  public void start() {
    if (settings.get(Settings.WARM)) {
      long scan =
          Math.max(
              ROUND_MILLIS, Math.min(settings.get(Settings.WARM_LEAD_MS) / SCANS_PER_LEAD, 10_000));
      watch = metadata.watch(this);
      DaemonThreads.repeat(collecting, this::scan, scan, scan, TimeUnit.MILLISECONDS);
      warming.every(ROUND_MILLIS).wake();
    }
  }

  /** The {@link Forecast#neighbours} in the note for which the process was started. Blocks. */
  public Map<String, String> neighbours(ProcessEntry process) {
    try {
      return notes
          .stored(process.getNoteId())
          .map(note -> forecast.groups(note, process.getUserName(), ""))
          .orElse(Map.of());
    } catch (IOException | RuntimeException e) {
      LOGGER.info("Interpreters of a note not read note={}: {}", process.getNoteId(), e.toString());
      return Map.of();
    }
  }

  public ScheduleHomes scheduleHomes() {
    return scheduleHomes;
  }

  /** Called when a browser has received a note. */
  public void opened(NotebookSocket browser) {
    Optional<String> noteId = notes.viewedBy(browser);
    later(
        VIEW_MILLIS,
        () -> {
          if (noteId.isPresent() && noteId.equals(notes.viewedBy(browser))) {
            notes.owned(noteId.get()).ifPresent(note -> viewed(note, browser.getUser()));
          }
        });
  }

  private void viewed(Note note, String name) {
    AuthenticationInfo user = user(name);
    if (!name.isEmpty() && !note.isTrash() && mayRun(user, note.getId())) {
      Map<String, String> groups = forecast.groups(note, name, "");
      forecast
          .named(note)
          .forEach(
              (setting, classes) ->
                  wish(
                      new Forecast.Use(setting, classes, user, note.getId(), "", groups),
                      WISH_MILLIS,
                      0));
    }
  }

  /** Called before a paragraph is sent. Records the interpreter for the next login of its user. */
  public void runs(Paragraph paragraph, RemoteInterpreter interpreter) {
    if (!settings.get(Settings.WARM)
        || paragraph == null
        || paragraph.getAuthenticationInfo() == null) {
      return;
    }
    Note note = paragraph.getNote();
    AuthenticationInfo user = paragraph.getAuthenticationInfo();
    ManagedInterpreterGroup group = interpreter.getInterpreterGroup();
    InterpreterSetting setting = group.getInterpreterSetting();
    String noteId = Forecast.isPerNote(setting) ? note.getId() : "";
    UsedInterpreter used = new UsedInterpreter(setting.getId(), interpreter.getClassName(), noteId);
    // Not for scheduled runs and client sessions, which have groups of their own.
    if (group.getId().equals(Forecast.groupId(setting, user.getUser(), noteId, ""))
        && !LastUsed.add(metadata.local(), user.getUser(), used).isEmpty()) {
      later(
          0,
          () -> {
            List<Command> commands = LastUsed.add(metadata.local(), user.getUser(), used);
            if (!commands.isEmpty()
                && forecast.wish(use(used, user), 0).isPresent()
                && forecast.named(note).containsKey(setting.getId())) {
              Blocking.await(metadata.commit(commands));
            }
          });
    }
  }

  @Override
  public void changed(RowChange change) {
    if (change.isIn(Schema.LOGINS) && metadata.status().leading()) {
      if (userOf(change.before(Schema.LOGINS)).isEmpty()) {
        userOf(change.after(Schema.LOGINS))
            .ifPresent(name -> later(0, () -> lastUsed(name, any -> true, WISH_MILLIS, 0)));
      }
    }
    change.id(Schema.SETTINGS).ifPresent(id -> later(0, () -> replace(id, change.index())));
  }

  /** Zeppelin's name of the user; empty while the login has only begun. */
  private Optional<String> userOf(Optional<Row<LoginEntry>> login) {
    boolean lowerCase = services.settings().zeppelin().isUsernameForceLowerCase();
    return login
        .flatMap(entry -> entry.value().getPrincipals().stream().findFirst())
        .filter(user -> !user.getName().equals(AuthenticationInfo.ANONYMOUS.getUser()))
        .map(user -> lowerCase ? user.getName().toLowerCase(Locale.getDefault()) : user.getName());
  }

  private void lastUsed(String name, Predicate<String> setting, long millis, long keepMillis) {
    for (UsedInterpreter used : LastUsed.of(metadata.local(), name)) {
      if (setting.test(used.getSettingId())) {
        AuthenticationInfo user = user(name);
        if (used.getNoteId().isEmpty() || mayRun(user, used.getNoteId())) {
          wish(use(used, user), millis, keepMillis);
        }
      }
    }
  }

  private static Forecast.Use use(UsedInterpreter used, AuthenticationInfo user) {
    return new Forecast.Use(
        used.getSettingId(), List.of(used.getClassName()), user, used.getNoteId(), "", Map.of());
  }

  /** Repeats the recent wishes for a setting that has changed, which ends its processes. */
  private void replace(String settingId, long version) throws IOException {
    forecast.await(settingId, version);
    for (Expected old : List.copyOf(expected.values())) {
      long rest = TimeUnit.NANOSECONDS.toMillis(old.untilNanos - System.nanoTime());
      if (old.use.settingId.equals(settingId) && old.wish.request().settingVersion() < version) {
        expected.remove(old.wish.group());
        wish(old.use, rest, old.wish.keepMillis());
      }
    }
  }

  private void scan() {
    long since = scannedMillis;
    scannedMillis = System.currentTimeMillis();
    expected.values().removeIf(old -> System.nanoTime() - old.untilNanos > 0);
    if (metadata.status().leading()) {
      forecast.settings().stream().filter(s -> isSetTime(s, since)).forEach(this::atSetTime);
      beforeSchedules();
    }
  }

  private boolean isSetTime(InterpreterSetting setting, long since) {
    String times = setting.getJavaProperties().getProperty(Settings.WARM_AT.key());
    if (times == null || invalidTimes.contains(times)) {
      return false;
    }
    try {
      CronExpression cron = CronExpressions.parse(times);
      cron.setTimeZone(services.servers().scheduleZone().present());
      Date next = cron.getNextValidTimeAfter(Date.from(Instant.ofEpochMilli(since)));
      return next != null && next.toInstant().toEpochMilli() <= scannedMillis;
    } catch (ParseException e) {
      invalidTimes.add(times);
      LOGGER.warn(
          "{} of interpreter {} has no effect: {}. Use a cron expression, such as 0 45 7 ? * MON-FRI",
          Settings.WARM_AT.key(),
          setting.getName(),
          e.getMessage());
      return false;
    }
  }

  private void atSetTime(InterpreterSetting setting) {
    String id = setting.getId();
    if (!Forecast.isPerUser(setting)) {
      AuthenticationInfo nobody = user(AuthenticationInfo.ANONYMOUS.getUser());
      Forecast.Use use = new Forecast.Use(id, List.of(), nobody, "", "", Map.of());
      wish(use, SET_TIME_MILLIS, SET_TIME_MILLIS);
    }
    if (Forecast.isPerUser(setting)
        || Forecast.isPerNote(setting)
        || setting.getOption().permissionIsSet()) {
      for (String name : LastUsed.users(metadata.local())) {
        lastUsed(name, id::equals, SET_TIME_MILLIS, SET_TIME_MILLIS);
      }
    }
  }

  private void beforeSchedules() {
    dueRead.values().removeIf(due -> due < scannedMillis);
    // The processes of a run that was skipped stay until they are idle. They must not pile up.
    Set<String> prepared =
        WarmProcesses.unused(metadata.local()).stream()
            .map(Row::value)
            .filter(process -> process.getInterpreterGroupId().contains("-isolated-"))
            .map(ProcessEntry::getNoteId)
            .collect(Collectors.toSet());
    runs.coordinator().schedules().stream()
        .filter(schedule -> schedule.nextMillis() - scannedMillis > LATEST_MILLIS)
        .filter(
            schedule ->
                schedule.nextMillis() - scannedMillis <= settings.get(Settings.WARM_LEAD_MS))
        .filter(schedule -> !dueRead.containsKey(schedule.noteId()))
        .filter(schedule -> !prepared.contains(schedule.noteId()))
        .sorted(Comparator.comparingLong(Schedule::nextMillis))
        .limit(NOTES_PER_SCAN)
        .collect(Collectors.toList())
        .forEach(this::beforeSchedule);
  }

  private void beforeSchedule(Schedule schedule) {
    String noteId = schedule.noteId();
    dueRead.put(noteId, schedule.nextMillis());
    try {
      Optional<Note> note = notes.scheduled(noteId);
      if (note.isPresent()) {
        AuthenticationInfo user = ZeppelinRuns.userOfSchedule(note.get());
        String start = runs.startTime(schedule.nextMillis());
        long rest = schedule.nextMillis() - services.servers().scheduleClock().estimate();
        Map<String, String> groups = forecast.groups(note.get(), user.getUser(), start);
        forecast
            .named(note.get())
            .forEach(
                (setting, classes) ->
                    wish(
                        new Forecast.Use(setting, classes, user, noteId, start, groups),
                        rest - LATEST_MILLIS,
                        rest));
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.info("Scheduled note not read for its warm-up note={}: {}", noteId, e.toString());
    }
  }

  /**
   * @param millis how long the start may wait for room
   */
  private void wish(Forecast.Use use, long millis, long keepMillis) {
    if (LockOuts.has(metadata.local(), use.user.getUser())) {
      return;
    }
    try {
      Optional<Wish> wish = forecast.wish(use, keepMillis);
      if (wish.isPresent()) {
        long now = System.nanoTime();
        long until = now + TimeUnit.MILLISECONDS.toNanos(millis);
        expected.put(wish.get().group(), new Expected(use, wish.get(), until));
        wishes.add(wish.get(), now, until);
        if (wishes.size() == 1) {
          // After the other wishes of the same note, of which a smaller one goes first.
          later(0, warming::wake);
        }
      }
    } catch (IOException e) {
      LOGGER.info("Interpreter not warmed setting={}: {}", use.settingId, e.getMessage());
    }
  }

  private AuthenticationInfo user(String name) {
    AuthenticationInfo user = new AuthenticationInfo(name);
    user.setRoles(roles.apply(name));
    return user;
  }

  private boolean mayRun(AuthenticationInfo user, String noteId) {
    return runs.listed(noteId)
        && runs.rights().mayRun(noteId, new HashSet<>(user.getUsersAndRoles()));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The task logs its failure.
  private void later(long millis, Action<IOException> task) {
    if (!settings.get(Settings.WARM)) {
      return;
    }
    Runnable quiet =
        () -> {
          try {
            task.run();
          } catch (IOException | RuntimeException e) {
            LOGGER.info("Wishes for warm processes not collected: {}", e.toString());
          }
        };
    DaemonThreads.offer(collecting, quiet, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    collecting.shutdownNow();
    warming.close();
  }
}
