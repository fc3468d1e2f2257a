// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.AlreadyRunningException;
import org.apache.zeppelin.clustering.runs.Repetition;
import org.apache.zeppelin.clustering.runs.Runs;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.runs.report.RunJson;

/**
 * Answers the calls below {@code /api/cluster/runs}. Thread safe; methods block.
 *
 * <p>The permissions of a note decide who sees, starts and cancels its runs. Only administrators
 * see the servers of a run.
 */
public final class RunRequests {

  private static final String TRASH = "/~Trash/";
  private static final String EARLIER =
      "The error is only for the users whom the note's permissions named at the start of the run";
  private static final int OUTCOMES = 10;

  private static final Map<String, Predicate<Note>> KINDS =
      Map.of(
          "failed", note -> note.failure.isPresent(),
          "running", note -> !note.running.isEmpty(),
          "scheduled", note -> note.schedule.isPresent());

  /** Notes with a schedule keep their places while nothing fails or starts. */
  private static final Comparator<Note> FAILURES_FIRST =
      Comparator.<Note, Boolean>comparing(note -> note.failure.isEmpty())
          .thenComparing(note -> note.failure.isPresent() && note.schedule.isEmpty())
          .thenComparing(note -> note.overdue.isEmpty() && note.waiting.isEmpty())
          .thenComparing(note -> note.running.isEmpty())
          .thenComparing(note -> note.schedule.isEmpty())
          .thenComparingLong(
              note ->
                  note.schedule.isPresent() || note.history.isEmpty()
                      ? 0
                      : -note.history.get(0).endMillis())
          .thenComparing(note -> note.path);

  private final Supplier<Runs> runs;
  private final Permitted permitted;
  private final Predicate<Set<String>> ownsAll;
  private final Function<String, List<String>> owners;
  private final Function<String, Optional<String>> paths;
  private final Function<String, Optional<String>> ids;

  /**
   * @param runs waits until this server has joined the cluster
   * @param ownsAll whether a user with this name and these roles owns every note
   * @param owners returns the users and roles that own a note; must not block
   * @param paths returns the path of a note; must not block
   * @param ids finds the id of a note by its path
   */
  public RunRequests(
      Supplier<Runs> runs,
      Permitted permitted,
      Predicate<Set<String>> ownsAll,
      Function<String, List<String>> owners,
      Function<String, Optional<String>> paths,
      Function<String, Optional<String>> ids) {
    this.runs = runs;
    this.permitted = permitted;
    this.ownsAll = ownsAll;
    this.owners = owners;
    this.paths = paths;
    this.ids = ids;
  }

  Outcome list(Request request) throws IOException {
    return new Call(request).list(request);
  }

  Outcome history(Request request) throws IOException {
    return ofNote(request, Right.READ, (call, note) -> call.history(note));
  }

  Outcome run(Request request) throws IOException {
    return ofNote(request, Right.READ, (call, note) -> call.run(note, request.part(1)));
  }

  Outcome start(Request request) throws IOException {
    return ofNote(request, Right.RUN, (call, note) -> call.start(note, request.body()));
  }

  Outcome cancel(Request request) throws IOException {
    return ofNote(request, Right.RUN, (call, note) -> call.cancel(note, request.part(1)));
  }

  private Outcome ofNote(Request request, Right right, Action action) throws IOException {
    return new Call(request).note(request.part(0), right, action);
  }

  /** Other fields are refused, because the note would run without the values in them. */
  private static Map<String, Object> parameters(JsonBody body) {
    if (!Set.of("params", "repeat").containsAll(body.values().keySet())) {
      throw new IllegalArgumentException(
          "The request body must be empty, or {\"params\":{\"name\":\"value\"}}");
    }
    return body.object("params").map(JsonBody::values).orElse(Map.of());
  }

  static int limit(Request query) {
    Optional<String> limit = query.parameter("limit");
    if (limit.isPresent() && !limit.get().matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException(
          "Invalid value of limit: '" + limit.get() + "'. Use a number of notes");
    }
    return limit.map(Integer::valueOf).orElse(Integer.MAX_VALUE);
  }

  private static Predicate<Note> selection(Request query) {
    String only = query.parameter("only").orElse("");
    if (!only.isEmpty() && !KINDS.containsKey(only)) {
      throw new IllegalArgumentException(
          "Invalid value of only: '" + only + "'. Use failed, running or scheduled");
    }
    String text = query.parameter("filter").orElse("").toLowerCase(Locale.ROOT);
    return KINDS
        .getOrDefault(only, any -> true)
        .and(note -> (note.path + "\n" + note.id).toLowerCase(Locale.ROOT).contains(text));
  }

  @FunctionalInterface
  private interface Action {
    Outcome run(Call call, String noteId) throws IOException;
  }

  /** One request of one user. */
  private final class Call {
    private final Runs all = runs.get();
    private final String user;
    private final Set<String> names;
    private final boolean admin;
    private Set<String> readable = Set.of();
    private Set<String> runnable = Set.of();

    Call(Request request) {
      this.user = request.asker.name();
      this.names = Rights.names(request.asker);
      this.admin = request.admin;
    }

    /** Call this before runs are read, so that no server shows an older state than another. */
    private Set<String> allowed(Right right, Collection<String> noteIds) throws IOException {
      return new HashSet<>(permitted.allowed(right, noteIds, names));
    }

    private boolean sees(String noteId) {
      return readable.contains(noteId) && paths.apply(noteId).isPresent();
    }

    Outcome list(Request query) throws IOException {
      int limit = limit(query);
      Predicate<Note> selection = selection(query);
      Optional<String> path = query.parameter("path");
      List<Schedule> schedules = all.schedules();
      Set<String> noteIds = new HashSet<>();
      if (path.isPresent()) {
        path.flatMap(ids).ifPresent(noteIds::add);
      } else {
        noteIds.addAll(all.notesWithHistory());
        noteIds.removeIf(id -> paths.apply(id).orElse(TRASH).startsWith(TRASH));
        all.running().forEach(run -> noteIds.add(run.noteId()));
        schedules.forEach(schedule -> noteIds.add(schedule.noteId()));
      }
      readable = allowed(Right.READ, noteIds);
      List<Note> notes = notes(noteIds.stream().filter(this::sees), schedules);
      JsonObject counts = new JsonObject();
      counts.addProperty("all", notes.size());
      KINDS.forEach((kind, is) -> counts.addProperty(kind, notes.stream().filter(is).count()));
      notes.removeIf(selection.negate());
      notes.sort(FAILURES_FIRST);
      List<Note> shown = notes.subList(0, Math.min(limit, notes.size()));
      if (!shown.isEmpty()) {
        runnable =
            allowed(Right.RUN, shown.stream().map(note -> note.id).collect(Collectors.toList()));
      }
      JsonObject body = new JsonObject();
      body.add("counts", counts);
      body.addProperty("matching", notes.size());
      body.add("notes", array(shown, this::json));
      return Outcome.done("", body);
    }

    private List<Note> notes(Stream<String> noteIds, List<Schedule> schedules) {
      Map<String, Schedule> scheduled = new HashMap<>();
      schedules.forEach(schedule -> scheduled.put(schedule.noteId(), schedule));
      // Before the history: a run that ends meanwhile is then in both, and not in neither.
      Map<String, List<Run>> running =
          all.running().stream().collect(Collectors.groupingBy(Run::noteId));
      Map<String, Run> waiting = new HashMap<>();
      all.waiting().forEach(run -> waiting.put(run.noteId(), run));
      Map<String, Run> overdue = new HashMap<>();
      for (Run run : all.late()) {
        (run.outcome() == Run.Outcome.WAITING ? waiting : overdue).put(run.noteId(), run);
      }
      return noteIds
          .map(
              id ->
                  new Note(
                      id,
                      paths.apply(id).orElse(""),
                      Optional.ofNullable(scheduled.get(id)),
                      running.getOrDefault(id, List.of()),
                      all.history(id),
                      Optional.ofNullable(waiting.get(id)),
                      Optional.ofNullable(overdue.get(id))))
          .collect(Collectors.toCollection(ArrayList::new));
    }

    /** The answer is the same for a note that does not exist and one that the user may not see. */
    Outcome note(String name, Right right, Action action) throws IOException {
      // A note outside of all folders can also be named by its path.
      String noteId = paths.apply(name).isPresent() ? name : ids.apply("/" + name).orElse(name);
      readable = allowed(Right.READ, List.of(noteId));
      if (!sees(noteId)) {
        return Outcome.missing("There is no note " + name + " that user " + user + " may read");
      }
      if (right == Right.RUN && allowed(right, List.of(noteId)).isEmpty()) {
        return Outcome.forbidden(
            "User " + user + " may not run note " + noteId + ". Its owner can permit this");
      }
      return action.run(this, noteId);
    }

    Outcome history(String noteId) throws IOException {
      runnable = allowed(Right.RUN, List.of(noteId));
      Note note = notes(Stream.of(noteId), all.schedules()).get(0);
      JsonObject body = json(note);
      body.add("history", array(note.history, this::json));
      return Outcome.done("", body);
    }

    Outcome run(String noteId, String runId) {
      Optional<Run> run = all.find(noteId, runId);
      if (run.isEmpty()) {
        return unknown(noteId, runId);
      }
      JsonObject body = json(run.get());
      run.filter(ended -> ended.outcome() == Run.Outcome.FAILED)
          .flatMap(this::nextAttempt)
          .ifPresent(next -> body.addProperty("nextAttempt", next.id()));
      return Outcome.done("", body);
    }

    /** The run that has started the note again from its top. */
    private Optional<Run> nextAttempt(Run failed) {
      return Stream.concat(all.running().stream(), all.history(failed.noteId()).stream())
          .filter(run -> run.noteId().equals(failed.noteId()))
          .filter(run -> run.dueMillis() == failed.dueMillis())
          .filter(run -> run.attempt() == failed.attempt() + 1)
          .findFirst();
    }

    private Outcome unknown(String noteId, String runId) {
      return Outcome.missing("Note " + noteId + " has no run " + runId + " among its last runs");
    }

    Outcome start(String noteId, JsonBody body) throws IOException {
      Map<String, Object> parameters = parameters(body);
      if (body.fieldNames().contains("repeat")) {
        String earlierId = body.text("repeat", "");
        Optional<Run> earlier = all.find(noteId, earlierId);
        if (earlier.isEmpty()) {
          return unknown(noteId, earlierId);
        }
        parameters = Repetition.parameters(visible(earlier.get()), parameters);
      }
      try {
        String runId = all.start(noteId, user, names, parameters);
        all.awaitTaken(noteId, runId);
        return run(noteId, runId);
      } catch (AlreadyRunningException e) {
        return Outcome.conflict(e.getMessage());
      }
    }

    Outcome cancel(String noteId, String runId) throws IOException {
      if (all.cancel(noteId, runId)) {
        return run(noteId, runId);
      }
      return all.find(noteId, runId).isPresent()
          ? Outcome.conflict("Run " + runId + " has already ended")
          : unknown(noteId, runId);
    }

    private JsonObject json(Note note) {
      JsonObject json = new JsonObject();
      json.addProperty("id", note.id);
      json.addProperty("path", note.path);
      json.addProperty("mayRun", runnable.contains(note.id));
      note.schedule.ifPresent(
          schedule -> {
            json.addProperty("cron", schedule.expression());
            RunJson.addTime(json, "next", schedule.nextMillis());
          });
      json.add("running", array(note.running, this::json));
      note.waiting.ifPresent(run -> json.add("waiting", json(run)));
      note.overdue.ifPresent(run -> json.add("overdue", json(run)));
      note.failure.ifPresent(run -> json.add("failure", json(run)));
      note.history.stream().findFirst().ifPresent(run -> json.add("last", json(run)));
      JsonArray outcomes = new JsonArray();
      note.history.stream().limit(OUTCOMES).forEach(r -> outcomes.add(RunJson.word(r.outcome())));
      json.add("outcomes", outcomes);
      return json;
    }

    private JsonObject json(Run run) {
      return RunJson.forReader(visible(run), admin);
    }

    private Run visible(Run run) {
      boolean whole =
          VersionReaders.sees(run, owners.apply(run.noteId()), names) || ownsAll.test(names);
      return whole ? run : run.withoutTexts(EARLIER);
    }

    private <T> JsonArray array(List<T> items, Function<T, JsonElement> json) {
      JsonArray array = new JsonArray();
      items.forEach(item -> array.add(json.apply(item)));
      return array;
    }
  }

  /** A note with its schedule and its runs. */
  private static final class Note {
    final String id;
    final String path;
    final Optional<Schedule> schedule;
    final List<Run> running;
    final List<Run> history;
    final Optional<Run> failure;
    final Optional<Run> waiting;
    final Optional<Run> overdue;

    Note(
        String id,
        String path,
        Optional<Schedule> schedule,
        List<Run> running,
        List<Run> history,
        Optional<Run> waiting,
        Optional<Run> overdue) {
      this.id = id;
      this.path = path;
      this.schedule = schedule;
      this.running =
          running.stream()
              .filter(run -> history.stream().noneMatch(ended -> ended.id().equals(run.id())))
              .collect(Collectors.toList());
      this.history = history;
      this.waiting = waiting;
      Set<String> present = this.running.stream().map(Run::id).collect(Collectors.toSet());
      this.overdue = overdue.filter(run -> present.contains(run.id()));
      this.failure = Run.failures(history).findFirst();
    }
  }
}
