// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Users who run paragraphs and check the output, which is numbered lines. Each user has their own
 * note; all runs share the processes of one interpreter group. Only runs that end as FINISHED must
 * have the full output.
 */
final class RunClients extends Workload {

  /** The session timeout of 5 s, and time for the other servers to react. */
  private static final long NOTICED_NANOS = TimeUnit.SECONDS.toNanos(8);

  /** Longer than any fault of the network that ends no session. Delayed output is not lost. */
  private static final int STREAM_SECONDS = 20;

  /** Longer than a hanging fsync, because the owner saves a result before it sends it. */
  private static final int RESULT_SECONDS = 40;

  private static final int RUN_SECONDS = 40;
  private static final int PARAGRAPHS_PER_NOTE = 25;
  private static final int MOST_LINES = 40;
  private static final long PAUSE_MILLIS = 200;
  private static final long TICK_NANOS = 500_000_000;
  private static final int MOST_CHARS = 300;
  static final String GROUP = "sample-shared_process";

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Run> runs = new CopyOnWriteArrayList<>();

  RunClients(TestServers servers, Api api, Findings findings) {
    super(servers, api, findings);
  }

  void start(Work work, long seed) {
    for (int user = 1; user <= servers.count(); user++) {
      User each = new User("run-" + seed + "-" + user, user, new Random(seed * 131 + user));
      work.repeat("runs-" + user, PAUSE_MILLIS, each::step);
    }
  }

  List<Run> runs() {
    return runs;
  }

  /** One run and its result. */
  static final class Run {
    final String note;
    final String paragraph;
    final String name;
    final long called;
    volatile String status = "SENT";
    volatile long pid;
    volatile long ended;

    /**
     * The output that the browser received during the run, and the expected output. Both are null
     * if the browser may have missed some.
     */
    volatile String streamed;

    volatile String wanted;

    /** The output of a failed run. */
    volatile String error;

    Run(String note, String paragraph, String name, long called) {
      this.note = note;
      this.paragraph = paragraph;
      this.name = name;
      this.called = called;
    }

    /** Returns true if the run has ended, successfully or not. */
    boolean over() {
      return List.of("FINISHED", "ERROR", "ABORT").contains(status);
    }
  }

  private final class User {
    private final String name;

    /**
     * The server that creates the user's notes, and so owns them at first. Each user has another
     * one.
     */
    private final int home;

    private final Random random;
    private String note;
    private int paragraphs;
    private int count;

    User(String name, int home, Random random) {
      this.home = home;
      this.name = name;
      this.random = random;
    }

    void step() throws InterruptedException {
      int server = 1 + random.nextInt(servers.count());
      if (note == null || paragraphs > PARAGRAPHS_PER_NOTE) {
        note = api.note(home, name + "-" + ++count);
        paragraphs = 0;
        return;
      }
      String id = name + "." + ++count;
      int lines = 1 + random.nextInt(MOST_LINES);
      int millis = 20 + random.nextInt(120);
      String text =
          "%sample\necho begin "
              + id
              + "\npid\nstream "
              + lines
              + " "
              + millis
              + "\necho end "
              + id;
      Api.Answer added = api.paragraph(server, note, text);
      paragraphs++;
      if (!added.ok() || added.body() == null) {
        return;
      }
      int from = 1 + random.nextInt(servers.count());
      Browser browser = Browser.open(http, api, from, note);
      if (browser == null) {
        return;
      }
      // All users start their runs at the same time. If there is no process, several servers
      // request one at once.
      TimeUnit.NANOSECONDS.sleep(TICK_NANOS - System.nanoTime() % TICK_NANOS);
      Run run = new Run(note, added.body().getAsString(), id, System.nanoTime());
      try {
        runs.add(run);
        findings.count("runs");
        browser.say("RUN_PARAGRAPH", Browser.paragraph(run.paragraph, "", text));
        watch(run, browser, expected(id, lines));
      } finally {
        browser.close();
      }
    }

    private void watch(Run run, Browser browser, List<String> expected)
        throws InterruptedException {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(RUN_SECONDS);
      JsonObject paragraph = null;
      while (!run.over() && end - System.nanoTime() > 0) {
        browser.await(1, m -> ended(m, run.paragraph));
        paragraph = paragraph(run, 1 + random.nextInt(servers.count()));
        if (paragraph != null) {
          run.status = paragraph.get("status").getAsString();
        }
      }
      run.ended = System.nanoTime();
      findings.count("runs that ended as " + run.status);
      if (run.status.equals("FINISHED")) {
        result(run, expected, whole(run, expected, RunOutput.ofResult(paragraph)));
        streamed(run, browser, expected);
      } else if (run.over()) {
        run.error = String.join(" ", RunOutput.ofResult(paragraph));
        findings.say("run " + run.name + " ended as " + run.status + ": " + brief(run.error));
      }
    }

    /**
     * Reads the output again if it is incomplete. Zeppelin writes a response field by field while
     * the paragraph changes, so it can contain the new status and the old result.
     */
    private List<String> whole(Run run, List<String> expected, List<String> lines)
        throws InterruptedException {
      if (lines.size() == expected.size()) {
        return lines;
      }
      JsonObject again = paragraph(run, 1 + random.nextInt(servers.count()));
      if (again == null || RunOutput.ofResult(again).equals(lines)) {
        return lines;
      }
      findings.count("answers with a new status and an old result");
      return RunOutput.ofResult(again);
    }

    private void result(Run run, List<String> expected, List<String> lines) {
      if (lines.size() > 1 && lines.get(1).matches("[0-9]+")) {
        run.pid = Long.parseLong(lines.get(1));
        expected.set(1, lines.get(1));
      }
      if (!lines.equals(expected)) {
        findings.violation(
            "each line once and in order",
            "result of run " + run.name + " in note " + run.note + " is " + lines);
      }
    }

    /**
     * Checks the output in the browser. Skips browsers that received the whole note again, because
     * they may have missed some output.
     */
    private void streamed(Run run, Browser browser, List<String> expected)
        throws InterruptedException {
      String wanted = String.join("\n", expected) + "\n";
      browser.await(
          STREAM_SECONDS, m -> browser.streamed(run.paragraph).length() >= wanted.length());
      if (browser.broken() || !browser.heard("NOTE").isEmpty()) {
        findings.count("streams that were interrupted");
        return;
      }
      run.wanted = wanted;
      run.streamed = browser.streamed(run.paragraph);
      boolean shown =
          browser.await(
              RESULT_SECONDS,
              m -> ended(m, run.paragraph) && RunOutput.ofResult(shown(m)).equals(expected));
      if (!shown && !browser.broken() && browser.heard("NOTE").isEmpty()) {
        for (int server : servers.all()) {
          // The signal writes a thread dump to the server's console.log.
          servers.signal(server, "QUIT");
        }
        findings.violation(
            "a browser receives the final result",
            "run "
                + run.name
                + " in note "
                + run.note
                + " has no result in its browser; the last message was: "
                + lastOf(browser, run));
      }
    }
  }

  private static String lastOf(Browser browser, Run run) {
    return browser.heard("PARAGRAPH").stream()
        .map(RunClients::shown)
        .filter(said -> said.get("id").getAsString().equals(run.paragraph))
        .reduce((first, second) -> second)
        .map(said -> said.get("status") + " " + said.get("results"))
        .orElse("none");
  }

  private static boolean ended(JsonObject message, String paragraph) {
    if (!Browser.op(message).equals("PARAGRAPH")) {
      return false;
    }
    JsonObject said = message.getAsJsonObject("data").getAsJsonObject("paragraph");
    return said.get("id").getAsString().equals(paragraph)
        && said.get("status").getAsString().matches("FINISHED|ERROR|ABORT");
  }

  private static JsonObject shown(JsonObject message) {
    return message.getAsJsonObject("data").getAsJsonObject("paragraph");
  }

  private static List<String> expected(String id, int lines) {
    List<String> expected = new ArrayList<>(List.of("begin " + id, "the pid"));
    for (int i = 1; i <= lines; i++) {
      expected.add("line " + i);
    }
    expected.add("end " + id);
    return expected;
  }

  /** Returns null if the call fails. */
  private JsonObject paragraph(Run run, int server) throws InterruptedException {
    Api.Answer answer = api.get(server, "/notebook/" + run.note + "/paragraph/" + run.paragraph);
    return answer.ok() && answer.body() != null ? answer.body().getAsJsonObject() : null;
  }

  /** Checks all runs. To be called after the faults, when all servers are online. */
  void check(boolean recovery, ChangeLog changes) throws InterruptedException {
    for (Run run : runs) {
      if (run.streamed != null) {
        compare(run, recovery, changes);
      }
      if (run.error != null) {
        reason(run, changes);
      }
      if (run.over()) {
        continue;
      }
      JsonObject paragraph = paragraph(run, 1);
      String status = paragraph == null ? "unknown" : paragraph.get("status").getAsString();
      findings.count("runs without a result in time, at the end " + status);
      boolean left = List.of("RUNNING", "PENDING").contains(status);
      if (left && recovery) {
        findings.violation(
            "every run ends", "run " + run.name + " in note " + run.note + " is still " + status);
      }
    }
  }

  private static String brief(String error) {
    return error.substring(0, Math.min(error.length(), MOST_CHARS));
  }

  /**
   * Checks that a fault explains the failure: the run lost its process or a server, or the network
   * was disturbed.
   */
  private void reason(Run run, ChangeLog changes) {
    boolean waited = run.status.equals("ABORT");
    if (changes.reason(GROUP, run.note, waited, run.called, run.ended)) {
      findings.count("failed runs that a fault explains");
      return;
    }
    findings.violation(
        "a run fails only because of a fault",
        "run " + run.name + " in note " + run.note + ": " + run.status + " " + brief(run.error));
  }

  private void compare(Run run, boolean recovery, ChangeLog changes) {
    boolean same = run.streamed.equals(run.wanted);
    findings.count(same ? "complete output streams" : "incomplete output streams");
    if (same) {
      return;
    }
    // If a manager dies while it sends the last lines, its loss is detected after the end of the
    // run.
    long noticed = run.ended + NOTICED_NANOS;
    boolean moved = changes.moved(run.note, run.pid, run.called, noticed);
    if (moved && !recovery) {
      findings.count("incomplete output streams with a new manager or owner");
      return;
    }
    if (changes.reset(run.called, run.ended)) {
      findings.count("incomplete output streams during connection resets");
      return;
    }
    findings.violation(
        "each line once and in order",
        "stream of run "
            + run.name
            + " in note "
            + run.note
            + (moved ? ", with a new manager or owner," : "")
            + " was "
            + run.streamed.replace("\n", ", "));
  }
}
