// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.effects.Batch;
import org.apache.zeppelin.clustering.effects.Effect;
import org.apache.zeppelin.clustering.effects.EffectRules;

/**
 * Users who run whole notes from a browser, over REST and by a schedule. The paragraphs write to a
 * file of their note, which {@link EffectRules} compare with the history of the cluster.
 *
 * <p>A note runs again only after a success. A paragraph of a failed run may still write, and its
 * lines would count for the next run.
 */
final class NoteRunClients extends Workload {

  private static final String PROMISE =
      "a run executes each paragraph once, and has a true outcome";
  private static final int PARAGRAPHS = 4;
  private static final int PARAGRAPH_MILLIS = 800;

  /** Fewer than the history keeps. */
  private static final int RUNS_PER_NOTE = 10;

  private static final long PAUSE_MILLIS = 700;

  /** After this time without a record, the user goes on with another note. */
  private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final int LEAD_SECONDS = 4;
  private static final int END_SECONDS = 60;
  private static final int CALL_SECONDS = 5;

  /**
   * A copy of the setting "sample". After a run over REST, Zeppelin executes all paragraphs of the
   * session one at a time, which would nearly stop the other clients.
   */
  private static final String SETTING = "whole";

  private static final String GROUP = SETTING + "-shared_process";

  /** The line that a user writes before each request. */
  private static final String REQUEST = "request\n";

  private static final DateTimeFormatter CRON =
      DateTimeFormatter.ofPattern("s m H d M ?").withZone(ZoneId.systemDefault());

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Note> notes = new CopyOnWriteArrayList<>();

  NoteRunClients(TestServers servers, Api api, Findings findings) {
    super(servers, api, findings);
  }

  private enum Way {
    BROWSER,
    REST,
    SCHEDULE
  }

  private static final class Request {
    final Way way;
    final long called = System.nanoTime();
    volatile boolean accepted;

    Request(Way way) {
      this.way = way;
    }
  }

  /** A run as the cluster reports it. */
  private static final class Recorded {
    final String outcome;
    final int done;
    final boolean continued;
    final String error;

    /** By {@link System#nanoTime}. */
    final long end;

    Recorded(JsonObject run) {
      outcome = run.get("outcome").getAsString();
      done = run.get("done").getAsInt();
      continued = run.get("continued").getAsBoolean();
      error = run.has("error") ? run.get("error").getAsString() : "";
      Instant now = Instant.now();
      Instant ended = run.has("end") ? Instant.parse(run.get("end").getAsString()) : now;
      end = System.nanoTime() - Duration.between(ended, now).toNanos();
    }

    boolean hasEnded() {
      return !outcome.equals("running");
    }

    boolean succeeded() {
      return outcome.equals("succeeded");
    }
  }

  private static final class Note {
    final String id;
    final Path file;

    /** The paragraphs as a browser sends them. */
    final List<Map<String, Object>> page = new ArrayList<>();

    final List<Request> requests = new CopyOnWriteArrayList<>();

    Note(String id, Path file) {
      this.id = id;
      this.file = file;
    }

    Request last() {
      return requests.get(requests.size() - 1);
    }
  }

  /** Creates the interpreter setting. All servers must be online. */
  void make() throws IOException, InterruptedException {
    Api.Answer answer = api.get(1, "/interpreter/setting/sample");
    if (answer.ok()) {
      JsonObject setting = answer.body().getAsJsonObject();
      setting.remove("id");
      setting.addProperty("name", SETTING);
      answer = api.call(1, "POST", "/interpreter/setting", setting, END_SECONDS);
    }
    for (int server : servers.all()) {
      if (!answer.ok()
          || !Health.await(
              END_SECONDS, () -> api.get(server, "/interpreter/setting/" + SETTING).ok())) {
        throw new IOException("server " + server + " lacks the setting " + SETTING + ": " + answer);
      }
    }
  }

  /** Starts a user for each server, and one with schedules, whose runs start processes. */
  void start(Work work, long seed) {
    for (int user = 0; user <= servers.count(); user++) {
      List<Way> ways = user == 0 ? List.of(Way.SCHEDULE) : List.of(Way.BROWSER, Way.REST);
      User each = new User("whole-" + seed + "-" + user, user, ways, new Random(seed * 137 + user));
      work.repeat("whole-notes-" + user, PAUSE_MILLIS, each::step);
    }
  }

  private final class User {
    private final String name;
    private final List<Way> ways;
    private final Random random;

    /** Chooses the server that creates the next note, and so owns it at first. */
    private int count;

    private Note note;

    /** Stays open during the run that it has requested. */
    private Browser browser;

    User(String name, int number, List<Way> ways, Random random) {
      this.name = name;
      this.count = number;
      this.ways = ways;
      this.random = random;
    }

    /** Does not wait for a run, so that the clients stop quickly. */
    void step() throws IOException, InterruptedException {
      int server = 1 + random.nextInt(servers.count());
      if (note != null && !note.requests.isEmpty() && !isOver(server)) {
        return;
      }
      if (browser != null) {
        browser.close();
        browser = null;
      }
      if (note == null) {
        note = create(1 + count % servers.count(), name + "-" + count++);
      }
      if (note != null) {
        request(server, ways.get(random.nextInt(ways.size())));
      }
    }

    /** Also gives up the note if it must not run again. */
    private boolean isOver(int server) throws InterruptedException {
      List<Recorded> history = history(server, note);
      int requests = note.requests.size();
      if (history == null || !history.stream().allMatch(Recorded::hasEnded)) {
        return false;
      }
      if (history.size() < requests && System.nanoTime() - note.last().called < LOST_NANOS) {
        return false;
      }
      if (history.size() != requests
          || !history.get(requests - 1).succeeded()
          || requests == RUNS_PER_NOTE) {
        note = null;
      }
      return true;
    }

    private void request(int server, Way way) throws IOException, InterruptedException {
      if (way == Way.BROWSER) {
        browser = Browser.open(http, api, server, note.id);
        if (browser == null) {
          // The note has no new request, so the next round finds the same history.
          return;
        }
      }
      Files.writeString(note.file, REQUEST, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      // On a machine, the interpreter process appends as another user.
      Files.setAttribute(note.file, "unix:mode", 0666);
      Request request = new Request(way);
      note.requests.add(request);
      if (way == Way.BROWSER) {
        JsonObject data = new JsonObject();
        data.addProperty("noteId", note.id);
        data.addProperty("paragraphs", new Gson().toJson(note.page));
        browser.say("RUN_ALL_PARAGRAPHS", data);
      } else if (way == Way.REST) {
        String path = "/notebook/job/" + note.id + "?blocking=false&isolated=false";
        request.accepted = api.call(server, "POST", path, null, CALL_SECONDS).ok();
      } else {
        // One firing. The answer promises no run: the servers may get the schedule too late.
        String cron = CRON.format(Instant.now().plusSeconds(LEAD_SECONDS));
        Map<String, Object> body = Map.of("cron", cron, "releaseResource", false);
        api.call(server, "POST", "/notebook/cron/" + note.id, body, CALL_SECONDS);
      }
    }
  }

  /** Returns null if a call fails. */
  private Note create(int server, String name) throws InterruptedException {
    Path file = servers.shared().resolve("ran-" + name);
    List<Map<String, String>> paragraphs = new ArrayList<>();
    for (int n = 0; n < PARAGRAPHS; n++) {
      String text =
          "%%" + SETTING + "\nappend %1$s start run.%2$d\nsleep %3$d\nappend %1$s end run.%2$d";
      paragraphs.add(Map.of("title", "", "text", String.format(text, file, n, PARAGRAPH_MILLIS)));
    }
    Map<String, Object> body =
        Map.of("name", name, "notePath", "/" + name, "paragraphs", paragraphs);
    Api.Answer made = api.call(server, "POST", "/notebook", body, CALL_SECONDS);
    if (!made.ok() || made.body() == null) {
      return null;
    }
    Note note = new Note(made.body().getAsString(), file);
    Api.Answer read = api.call(server, "GET", "/notebook/" + note.id, null, CALL_SECONDS);
    if (!read.ok() || read.body() == null) {
      return null;
    }
    for (JsonElement each : read.body().getAsJsonObject().getAsJsonArray("paragraphs")) {
      String id = each.getAsJsonObject().get("id").getAsString();
      String text = each.getAsJsonObject().get("text").getAsString();
      note.page.add(Browser.paragraph(id, "", text));
    }
    notes.add(note);
    return note;
  }

  /** Returns all runs of the note, oldest first; null if the call fails. */
  private List<Recorded> history(int server, Note note) throws InterruptedException {
    Api.Answer answer = api.call(server, "GET", "/cluster/runs/" + note.id, null, CALL_SECONDS);
    if (!answer.ok() || answer.body() == null) {
      return null;
    }
    List<Recorded> runs = new ArrayList<>();
    for (String field : List.of("running", "history")) {
      for (JsonElement run : answer.body().getAsJsonObject().getAsJsonArray(field)) {
        runs.add(new Recorded(run.getAsJsonObject()));
      }
    }
    Collections.reverse(runs);
    return runs;
  }

  /** Gives the runs time to end. To be called when the faults and the users have stopped. */
  void awaitEnds() throws InterruptedException {
    List<Note> open = new ArrayList<>(notes);
    Health.await(
        END_SECONDS,
        () -> {
          for (Note note : List.copyOf(open)) {
            List<Recorded> history = history(1, note);
            if (history != null
                && history.stream().allMatch(Recorded::hasEnded)
                && (history.size() >= note.requests.size()
                    || System.nanoTime() - note.last().called > LOST_NANOS)) {
              open.remove(note);
            }
          }
          return open.isEmpty();
        });
  }

  /** Checks all requests. To be called after {@link #awaitEnds}. */
  void check(ChangeLog changes) throws IOException, InterruptedException {
    for (Note note : notes) {
      List<Recorded> history = history(1, note);
      if (history == null) {
        findings.violation(PROMISE, "server 1 has no history of note " + note.id);
        continue;
      }
      int requests = note.requests.size();
      for (int i = 0; i < requests; i++) {
        Request request = note.requests.get(i);
        // Each request but the last has one run.
        int to = i == requests - 1 ? history.size() : Math.min(i + 1, history.size());
        List<Recorded> runs = history.subList(Math.min(i, to), to);
        String lines = Files.readString(note.file).split(REQUEST, -1)[i + 1];
        String what = "request " + (i + 1) + " (" + request.way + ") of note " + note.id + " ";
        Batch batch = new Batch("run", Batch.Order.STEPS, "", Collections.nCopies(PARAGRAPHS, ""));
        batch.setAll(request.accepted ? Batch.Verdict.NONE : Batch.Verdict.WITHDRAWN);
        for (Recorded run : runs) {
          batch.recorded(run.outcome, run.done, PARAGRAPHS, run.error);
          batch.mayFail = !run.succeeded() && isExplained(note, request, run, changes);
        }
        List<Effect> journal =
            lines.lines().map(line -> new Effect("0 " + line)).collect(Collectors.toList());
        EffectRules.check(List.of(batch), journal)
            .forEach((defect, cases) -> findings.violation(PROMISE, what + defect + ": " + cases));
        findings.count("requests to run a whole note");
        runs.forEach(run -> count(request, run, what));
      }
    }
  }

  private void count(Request request, Recorded run, String what) {
    findings.count("runs of whole notes");
    findings.count("runs of whole notes, started by " + request.way);
    findings.count("runs of whole notes, " + run.outcome);
    if (run.continued) {
      findings.count("runs of whole notes, continued on another server");
      findings.count("runs of whole notes, continued on another server, " + run.outcome);
    }
    if (!run.succeeded()) {
      findings.say(what + run.outcome + " after " + run.done + " paragraphs " + run.error);
    }
  }

  /** A scheduled run has processes of its own, whose groups are named after the note. */
  private static boolean isExplained(Note note, Request request, Recorded run, ChangeLog changes) {
    Stream<String> own = changes.processes().keySet().stream().filter(id -> id.contains(note.id));
    return Stream.concat(Stream.of(request.way == Way.SCHEDULE ? "" : GROUP), own)
        .anyMatch(group -> changes.reason(group, note.id, true, request.called, run.end));
  }
}
