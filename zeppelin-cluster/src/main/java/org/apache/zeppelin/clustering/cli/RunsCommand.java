// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows, starts, cancels and awaits runs of whole notes. */
@Command(
    name = "runs",
    description = {
      "Lists, starts, cancels or awaits runs of notes.",
      "Without NOTE, lists the schedules and runs of the notes that you may read, failures first.",
      "With NOTE, lists the last runs of this note, or starts, cancels or awaits one."
    })
final class RunsCommand extends ClusterCommand {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  /** The notes to list. */
  enum Only {
    FAILED,
    RUNNING,
    SCHEDULED
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NOTE",
      description = "id or path of a note")
  private String note;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "RUN",
      description =
          "id of a run (default: the running one; for --wait and --repeat, otherwise the last one)")
  private String runId;

  @Option(names = "--start", description = "run all paragraphs of the note as this user")
  private boolean start;

  @Option(names = "--repeat", description = "like --start, with the parameters of RUN")
  private boolean repeat;

  @Option(
      names = "--param",
      paramLabel = "NAME=VALUE",
      description = "with --start or --repeat: the value of a form for this run; can be repeated")
  private List<String> parameters = new ArrayList<>();

  @Option(names = "--cancel", description = "cancel the run")
  private boolean cancel;

  @Option(
      names = "--wait",
      description =
          "wait until the run ends, also if servers fail meanwhile, and exit with "
              + ExitStatus.RUN_FAILED
              + " unless it has succeeded")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Arguments.Seconds.class,
      defaultValue = "86400",
      description = "maximum time for --wait (default: ${DEFAULT-VALUE})")
  private long timeoutSeconds;

  @Option(
      names = "--only",
      paramLabel = "failed|running|scheduled",
      description = "without NOTE: list only these notes")
  private Only only;

  @Option(names = "--json", description = "print JSON, in the format of GET /api/cluster/runs")
  private boolean json;

  @Override
  void prepare(ConnectionOptions options) throws CommandException {
    if (note == null ? start || repeat || cancel || wait : note.isBlank()) {
      throw new CommandException(ExitStatus.USAGE, "Give NOTE: the id or the path of a note");
    }
    if (runId != null && runId.isBlank()) {
      throw new CommandException(ExitStatus.USAGE, "RUN is empty: give the id of a run");
    }
    if (start && (cancel || runId != null)) {
      throw new CommandException(ExitStatus.USAGE, "Give --start without --cancel and RUN");
    }
    if (repeat && (start || cancel)) {
      throw new CommandException(ExitStatus.USAGE, "Give --repeat without --start and --cancel");
    }
    if (note != null && only != null) {
      throw new CommandException(ExitStatus.USAGE, "Give either NOTE or --only");
    }
    if (!start && !repeat && !parameters.isEmpty()) {
      throw new CommandException(ExitStatus.USAGE, "Give --param only with --start or --repeat");
    }
    if (parameters.stream().anyMatch(parameter -> parameter.indexOf('=') < 1)) {
      throw new CommandException(ExitStatus.USAGE, "Give --param as NAME=VALUE");
    }
  }

  private Json startRequest() {
    Json values = Json.empty();
    for (String parameter : parameters) {
      String[] parts = parameter.split(" = |=", 2);
      values = values.with(parts[0], parts[1]);
    }
    return Json.empty().with("params", values);
  }

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    if (note == null) {
      String query = only == null ? "" : "?only=" + only.name().toLowerCase(Locale.ROOT);
      Json list = client.get("runs" + query).body();
      print(list, overview(list));
      return ExitStatus.OK;
    }
    String path = "runs/" + ClusterClient.encode(noteId(client, note));
    if (!start && !repeat && !cancel && !wait && runId == null) {
      Json one = client.get(path).body();
      print(one, history(one));
      return ExitStatus.OK;
    }
    Json run = start ? client.post(path, startRequest()).body() : chosen(client, path);
    if (repeat) {
      run = client.post(path, startRequest().with("repeat", run.get("id").text())).body();
    }
    if (cancel) {
      run = client.delete(path + "/" + ClusterClient.encode(run.get("id").text())).body();
    }
    String warned = warn(run, "");
    if (wait) {
      run = await(client, path, run);
      warn(run, warned);
    }
    String state = cancel && is(run, "running") ? title(run) + " is being cancelled" : state(run);
    print(run, Words.printable(state) + System.lineSeparator());
    return !wait || is(run, "succeeded") ? ExitStatus.OK : ExitStatus.RUN_FAILED;
  }

  /**
   * Prints the warning about the run's parameters unless it is the previous one, and returns it.
   */
  private String warn(Json run, String previous) {
    String warning = run.get("parameterWarning").text();
    if (!warning.isEmpty() && !warning.equals(previous)) {
      err().println("Warning: " + Words.printable(warning) + ".");
      err().flush();
    }
    return warning;
  }

  private void print(Json answer, String text) {
    out().print(json ? answer + System.lineSeparator() : text);
  }

  static String noteId(ClusterClient client, String note)
      throws CommandException, InterruptedException {
    if (!note.contains("/")) {
      return note;
    }
    String path = ("/" + note).replaceAll("/+", "/").replaceFirst("/$", "");
    return client
        .get("runs?path=" + ClusterClient.encode(path))
        .body()
        .get("notes")
        .items()
        .stream()
        .map(found -> found.get("id").text())
        .findFirst()
        .orElseThrow(
            () ->
                new CommandException(
                    ExitStatus.REFUSED, "There is no note " + note + " that the user may read"));
  }

  private Json chosen(ClusterClient client, String path)
      throws CommandException, InterruptedException {
    if (runId != null) {
      return client.get(path + "/" + ClusterClient.encode(runId)).body();
    }
    Json one = client.get(path).body();
    List<Json> runs = cancel ? one.get("running").items() : runs(one);
    if (runs.isEmpty()) {
      throw new CommandException(
          ExitStatus.REFUSED, "Note " + note + (cancel ? " is not running" : " has no runs"));
    }
    return runs.get(0);
  }

  /** The run goes on without its server, so the loss of servers or of the majority ends nothing. */
  private Json await(ClusterClient client, String path, Json first)
      throws CommandException, InterruptedException {
    Waiting waiting = new Waiting(err(), ticker(), timeoutSeconds);
    String advice =
        ". The run is not cancelled: wait longer with 'zeppelin-cluster runs "
            + first.get("noteId").text()
            + " "
            + first.get("id").text()
            + " --wait'";
    // Only administrators get the addresses of servers.
    boolean learn = !first.get("server").isAbsent();
    Json run = first;
    while (goesOn(run)) {
      String state;
      try {
        if (learn) {
          client.servers();
          learn = false;
        }
        Json id = run.get(is(run, "running") ? "id" : "nextAttempt");
        run = client.get(path + "/" + ClusterClient.encode(id.text())).body();
        state = state(run);
      } catch (CommandException e) {
        if (e.exitStatus() != ExitStatus.UNREACHABLE && e.exitStatus() != ExitStatus.PROBLEM) {
          throw e;
        }
        state = "The state of run " + run.get("id").text() + " is not known: " + e.getMessage();
      }
      if (goesOn(run)) {
        waiting.pause(state, advice);
      }
    }
    return run;
  }

  /** A note can ask to be started again after the loss of a machine. */
  private static boolean goesOn(Json run) {
    return is(run, "running") || !run.get("nextAttempt").isAbsent();
  }

  private static boolean is(Json run, String outcome) {
    return run.get("outcome").text().equals(outcome);
  }

  private static List<Json> runs(Json note) {
    List<Json> runs = new ArrayList<>(note.get("running").items());
    runs.addAll(note.get("history").items());
    return runs;
  }

  /** The running and waiting runs, with the reason of a delay. */
  private static Stream<Json> unfinished(Json note) {
    Json overdue = note.get("overdue");
    List<Json> running = overdue.isAbsent() ? note.get("running").items() : List.of(overdue);
    return Stream.concat(running.stream(), Stream.of(note.get("waiting")))
        .filter(run -> !run.isAbsent());
  }

  private static String title(Json run) {
    return "Run " + run.get("id").text() + " of note " + run.get("noteId").text();
  }

  private static String state(Json run) {
    return title(run) + ": " + outcome(run);
  }

  /** Returns for example "failed at paragraph 3 of 5: division by zero". */
  private static String outcome(Json run) {
    String text = run.get("outcome").text();
    long count = run.get("paragraphs").number();
    long done = run.get("done").number();
    boolean blamed = !run.get("failedParagraph").isAbsent();
    if (is(run, "running") ? count > 0 : blamed && is(run, "failed") && done < count) {
      text += " at paragraph " + Math.min(count, done + 1) + " of " + count;
    } else if (blamed) {
      // Some runs go on after an error.
      text += " after an error in " + run.get("failedParagraph").text();
    }
    if (run.get("continued").isTrue()) {
      text += ", continued on another server";
    }
    if (run.get("attempt").number() > 1) {
      text += ", attempt " + run.get("attempt").number();
    }
    if (!run.get("warning").isAbsent()) {
      text += " (" + run.get("warning").text() + ")";
    }
    return run.get("error").isAbsent() ? text : text + ": " + run.get("error").text();
  }

  private static String overview(Json list) {
    Table table = new Table("ID", "PATH", "SCHEDULE", "NEXT", "LAST RUNS", "DUE", "OUTCOME");
    for (Json each : list.get("notes").items()) {
      Optional<Json> run =
          Stream.concat(unfinished(each), Stream.of(each.get("failure"), each.get("last")))
              .filter(candidate -> !candidate.isAbsent())
              .findFirst();
      table.add(
          each.get("id").text(),
          each.get("path").text(),
          each.get("cron").text(),
          time(each.get("next")),
          marks(each.get("outcomes").items()),
          run.map(one -> time(one.get("due"))).orElse(""),
          run.map(RunsCommand::outcome).orElse(""));
    }
    Json counts = list.get("counts");
    return (list.get("notes").items().isEmpty() ? "" : table + System.lineSeparator())
        + String.format(
            "%s: %s failed, %s running, %s scheduled.%n",
            Words.count(counts.get("all").number(), "note"),
            counts.get("failed").text(),
            counts.get("running").text(),
            counts.get("scheduled").text());
  }

  /** A character for each run, the newest last: a dot for success, otherwise an initial. */
  private static String marks(List<Json> outcomes) {
    return outcomes.stream()
        .map(Json::text)
        .map(word -> word.equals("succeeded") ? "." : word.substring(0, 1).toUpperCase(Locale.ROOT))
        .reduce("", (newer, older) -> older + newer);
  }

  private static String history(Json note) {
    Table table =
        new Table(
            "RUN",
            "DUE",
            "START",
            "TIME",
            "TRIGGER",
            "USER",
            "SERVERS",
            "OUTCOME",
            "VERSION",
            "PARAMETERS");
    List<Json> runs =
        Stream.concat(unfinished(note), note.get("history").items().stream())
            .collect(Collectors.toList());
    for (Json run : runs) {
      Instant end = run.get("end").time().orElseGet(Instant::now);
      table.add(
          run.get("id").text(),
          time(run.get("due")),
          time(run.get("start")),
          run.get("start").time().map(from -> Words.time(Duration.between(from, end))).orElse(""),
          run.get("trigger").text(),
          run.get("user").text(),
          Stream.concat(Stream.of(run.get("server")), run.get("continuedOn").items().stream())
              .map(Json::text)
              .collect(Collectors.joining(",")),
          outcome(run),
          run.get("version").text(),
          run.get("params").names().stream()
              .map(name -> name + "=" + run.get("params").get(name).text())
              .collect(Collectors.joining(", ")));
    }
    String head =
        note.get("path").text()
            + (note.get("cron").isAbsent() ? "" : ", schedule " + note.get("cron").text())
            + (note.get("next").isAbsent() ? "" : ", next run " + time(note.get("next")));
    return Words.printable(head)
        + System.lineSeparator()
        + (runs.isEmpty() ? "The note has no runs." + System.lineSeparator() : table);
  }

  static String time(Json time) {
    return time.time().map(TIME.withZone(ZoneId.systemDefault())::format).orElse("");
  }
}
