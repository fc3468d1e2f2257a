// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Measures how long three servers run many notes that are scheduled for the same second. Then
 * checks that each has run once, has its result and is recorded as succeeded, and that no
 * interpreter process is left.
 */
public final class SchedulesBench {

  private static final int SERVERS = 3;
  private static final int NOTES_IN_FOLDER = 100;
  private static final int SHOWN = 10;

  /** The schedule is in the files, so it must leave time for the start and the import. */
  private static final Duration START = Duration.ofSeconds(40);

  private static final Duration IMPORT_OF_NOTE = Duration.ofMillis(40);

  /** The list of all runs costs the servers time, so it is not requested often. */
  private static final long POLL_MILLIS = 3_000;

  private static final Duration STANDSTILL = Duration.ofMinutes(3);
  private static final DateTimeFormatter CRON =
      DateTimeFormatter.ofPattern("s m H d M ?").withZone(ZoneId.systemDefault());

  private final Path dir;
  private final int notes;
  private final int percent;
  private final Report report;
  private final Instant due;
  private int endedRuns;
  private Instant progress;

  /**
   * @param percent share of the notes that start a process; the others have a {@code %conf}
   */
  public SchedulesBench(Path dir, int notes, int percent, Report report) {
    this.dir = dir.resolve("cluster");
    this.notes = notes;
    this.percent = percent;
    this.report = report;
    this.due =
        Instant.now()
            .plus(START)
            .plus(IMPORT_OF_NOTE.multipliedBy(notes))
            .truncatedTo(ChronoUnit.SECONDS);
    this.progress = due;
  }

  /** Writes the notes, starts the servers, measures, checks, and stops the servers. */
  public void run() throws Exception {
    for (int note = 0; note < notes; note++) {
      write(note);
    }
    String[] ids = IntStream.range(0, notes).mapToObj(SchedulesBench::id).toArray(String[]::new);
    for (int server = 1; server <= SERVERS; server++) {
      OldNotes.writePublic(dir.resolve("n" + server + "/conf"), ids);
    }
    // Without a login, Zeppelin 0.12 does not run scheduled notes.
    Path shiro = dir.resolve("shiro.ini");
    Logins.write(shiro);
    String[] options = {"--shiro", shiro.toString(), "--set", "zeppelin.notebook.cron.enable=true"};
    try (RealCluster cluster = Launcher.USUAL.up(dir, SERVERS, options)) {
      RealCluster ann = cluster.as(SERVERS, "ann", "spring");
      awaitSchedules(ann);
      List<JsonObject> ended = awaitRuns(ann);
      List<String> wrong = new ArrayList<>();
      Map<String, Integer> numbers = new HashMap<>();
      for (int server = 1; server <= SERVERS; server++) {
        numbers.put(ann.server(1, server).get("id").getAsString(), server);
      }
      for (JsonObject note : ended) {
        check(ann, numbers, note, wrong);
      }
      if (!wrong.isEmpty()) {
        throw new IOException(
            wrong.size() + " mistakes: " + wrong.subList(0, Math.min(SHOWN, wrong.size())));
      }
      ann.await("no listed process", () -> ann.processes(1), List::isEmpty);
      ann.await("no running process", this::processes, List::isEmpty);
      measure(ended);
    }
  }

  private static String id(int note) {
    return String.format("2CRON%05d", note);
  }

  /** Spreads these notes evenly. */
  private boolean startsProcess(int note) {
    return note * percent % 100 < percent;
  }

  private Path trace(String noteId) {
    return dir.resolve("ran").resolve(noteId);
  }

  private void write(int note) throws IOException {
    String id = id(note);
    String text =
        startsProcess(note)
            ? "%sample\nappend " + trace(id) + " ran\necho " + id
            : "%sample.conf\ncolour red";
    Map<String, Object> content =
        Map.of(
            "id",
            id,
            "name",
            "note-" + note,
            "config",
            Map.of(
                "cron", CRON.format(due), "cronExecutingUser", "ann", "cronExecutingRoles", "[]"),
            "paragraphs",
            List.of(Map.of("id", "paragraph_" + note, "text", text)));
    Path folder = dir.resolve("n1/notebook/folder-" + note / NOTES_IN_FOLDER);
    Files.createDirectories(trace(id).getParent());
    Files.writeString(
        Files.createDirectories(folder).resolve("note-" + note + "_" + id + ".zpln"),
        new Gson().toJson(content));
  }

  private void awaitSchedules(RealCluster ann) throws IOException, InterruptedException {
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      ann.await("the notes of server " + server, () -> ann.get(asked, "/notebook"), list -> true);
    }
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      ann.await(
          "the schedules of server " + server + " before they are due",
          Duration.between(Instant.now(), due).toSeconds(),
          POLL_MILLIS,
          () -> scheduled(ann, asked),
          count -> count == notes);
    }
    long left = Duration.between(Instant.now(), due).toSeconds();
    System.err.println("All servers have the schedules, which are due in " + left + " s");
  }

  private static int scheduled(RealCluster ann, int server)
      throws IOException, InterruptedException {
    JsonObject list = ann.get(server, "/cluster/runs?limit=0").getAsJsonObject();
    return list.getAsJsonObject("counts").get("scheduled").getAsInt();
  }

  /** Returns the runs of each note, when all have an ended one. */
  private List<JsonObject> awaitRuns(RealCluster ann) throws IOException, InterruptedException {
    long limit =
        Duration.between(Instant.now(), due).plus(STANDSTILL.multipliedBy(notes)).toSeconds();
    return ann.await(
        "the end of all runs",
        limit,
        POLL_MILLIS,
        () -> {
          if (Instant.now().isAfter(progress.plus(STANDSTILL))) {
            throw new AssertionError((notes - endedRuns) + " notes have no ended run: see " + dir);
          }
          return ended(ann);
        },
        this::areAll);
  }

  private boolean areAll(List<JsonObject> ended) {
    if (ended.size() > endedRuns) {
      endedRuns = ended.size();
      progress = Instant.now();
      System.err.printf("%4.0f s: %d runs have ended%n", seconds(progress), endedRuns);
    }
    return endedRuns == notes;
  }

  private static List<JsonObject> ended(RealCluster ann) throws IOException, InterruptedException {
    List<JsonObject> ended = new ArrayList<>();
    for (JsonElement note : ann.get(1, "/cluster/runs").getAsJsonObject().getAsJsonArray("notes")) {
      if (note.getAsJsonObject().has("last")) {
        ended.add(note.getAsJsonObject());
      }
    }
    return ended;
  }

  private void check(
      RealCluster ann, Map<String, Integer> numbers, JsonObject runs, List<String> wrong)
      throws IOException, InterruptedException {
    String id = runs.get("id").getAsString();
    int note = Integer.parseInt(id.substring("2CRON".length()));
    JsonObject last = runs.getAsJsonObject("last");
    if (!runs.get("outcomes").toString().equals("[\"succeeded\"]")
        || runs.getAsJsonArray("running").size() > 0
        || !time(last, "due").equals(due)) {
      wrong.add("not one successful run: " + runs);
      return;
    }
    int owner = numbers.get(last.get("server").getAsString());
    JsonObject paragraph = ann.paragraphOf(owner, id, "paragraph_" + note);
    String result = String.valueOf(paragraph.get("results"));
    if (!paragraph.get("status").getAsString().equals("FINISHED")
        || !result.contains(startsProcess(note) ? id : "SUCCESS")) {
      wrong.add("note " + id + " has no result: " + paragraph);
    }
    List<String> lines = Files.exists(trace(id)) ? Files.readAllLines(trace(id)) : List.of();
    if (startsProcess(note) && lines.size() != 1) {
      wrong.add("note " + id + " has run " + lines.size() + " times");
    }
  }

  /** The interpreter processes of this cluster on the machine, whether it lists them or not. */
  private List<Long> processes() throws IOException {
    List<Long> found = new ArrayList<>();
    for (ProcessHandle process : ProcessHandle.allProcesses().collect(Collectors.toList())) {
      // The JDK cuts long command lines. If a process ends meanwhile, the caller asks again.
      Path file = Path.of("/proc", String.valueOf(process.pid()), "cmdline");
      String command = Files.readString(file, StandardCharsets.ISO_8859_1);
      if (command.contains("-Dzeppelin.cluster.dev=" + dir)
          && command.contains("RemoteInterpreterServer")) {
        found.add(process.pid());
      }
    }
    return found;
  }

  private void measure(List<JsonObject> ended) {
    List<JsonObject> runs =
        ended.stream().map(note -> note.getAsJsonObject("last")).collect(Collectors.toList());
    report.add(
        "notes with a process",
        "notes",
        IntStream.range(0, notes).filter(this::startsProcess).count());
    runs.forEach(
        run -> report.add("wait for the start of a run", "s", seconds(time(run, "start"))));
    runs.stream()
        .collect(Collectors.groupingBy(run -> run.get("server"), Collectors.counting()))
        .values()
        .forEach(count -> report.add("runs of a server", "runs", count));
    Instant end = runs.stream().map(run -> time(run, "end")).max(Instant::compareTo).orElseThrow();
    report.add("until the last of " + notes + " runs has ended", "s", seconds(end));
  }

  private static Instant time(JsonObject run, String field) {
    return Instant.parse(run.get(field).getAsString());
  }

  private double seconds(Instant time) {
    return Duration.between(due, time).toMillis() / 1_000.0;
  }
}
