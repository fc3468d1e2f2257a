// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/** A user of {@link RunTrialIT}, at a page or by REST, who asks for one batch after the other. */
final class TrialUser {
  private static final int JOBS = 4;

  /** Runs wait up to two minutes for a silent machine, whose boot can wait for another test. */
  private static final int PATIENCE_SECONDS = 180;

  private enum Habit {
    QUEUE,
    /** A disconnected page gets each Shift+Enter three times. REST makes blocking calls. */
    REPEAT,
    EDIT,
    CANCEL,
    RUN_ALL,
    STOP_ALL
  }

  final List<Batch> batches = new CopyOnWriteArrayList<>();

  private final EffectCluster cluster;
  private final ZeppelinClient client;
  private final String user;
  private final String interpreter;
  private final RunPage page;
  private final Random seeds;

  /** Replaced after any failure, so an error in it always belongs to the present batch. */
  private String note = "";

  private List<String> ids;
  private int endedRuns;
  private Batch batch;
  private List<String> texts;

  /**
   * @param interpreter with a queue, for this user alone
   * @param page null for REST
   */
  TrialUser(EffectCluster cluster, String user, String interpreter, RunPage page, long seed) {
    this.cluster = cluster;
    this.client = cluster.balanced(user);
    this.user = user;
    this.interpreter = interpreter;
    this.page = page;
    this.seeds = new Random(seed);
  }

  /** Starts the processes, by a run of a note without any disturbance. */
  void prepare() throws Exception {
    play(Habit.RUN_ALL, RunPage.Loss.NONE, new Random(seeds.nextLong()));
  }

  /** Returns the number of confirmed requests that have an outcome. A whole note counts as one. */
  int play() throws Exception {
    Random random = new Random(seeds.nextLong());
    List<Habit> habits = new ArrayList<>(List.of(Habit.values()));
    habits.addAll(List.of(Habit.QUEUE, Habit.QUEUE, Habit.EDIT, Habit.RUN_ALL));
    // Each habit has its turn first, so a short trial misses none.
    int turn = batches.size() - 1;
    Habit habit = habits.get(turn < Habit.values().length ? turn : random.nextInt(habits.size()));
    RunPage.Loss loss = random.nextInt(3) == 0 ? RunPage.Loss.ANSWERS : RunPage.Loss.REQUESTS;
    boolean connected = page == null || (habit != Habit.REPEAT && random.nextBoolean());
    play(habit, connected ? RunPage.Loss.NONE : loss, random);
    int runs = count(Batch.Verdict.SUCCEEDED) + count(Batch.Verdict.FAILED);
    return batch.order == Batch.Order.STEPS ? Math.min(1, runs) : runs;
  }

  private void play(Habit habit, RunPage.Loss loss, Random random) throws Exception {
    plan(habit, random);
    if (random.nextInt(20) == 0 || note.isEmpty()) {
      client.await("a new note", this::createNote, any -> true);
    }
    if (page != null) {
      page.show(note);
      batch.story.add("earlier notices: " + page.takeNotices());
    }
    batch.story.add(
        habit
            + (page == null ? " by REST" : " by page, loss " + loss)
            + ", note "
            + note
            + " "
            + ids);
    batches.add(batch);
    cluster.record("asked " + batch.id);
    int victim = random.nextInt(JOBS);
    boolean confirmed = true;
    if (habit == Habit.EDIT || habit == Habit.CANCEL || habit == Habit.STOP_ALL) {
      cluster.closeGate(job(0).id);
    }
    try {
      if (page == null) {
        askByRest(habit, victim);
      } else {
        askByPage(habit, victim, loss);
      }
      if (habit == Habit.STOP_ALL) {
        batch.mayFail = true;
        client.await(
            "the run of " + note,
            () -> call("GET", "/cluster/runs/" + note, null).getAsJsonObject(),
            runs ->
                runs.getAsJsonArray("running").size() + runs.getAsJsonArray("history").size()
                    > endedRuns);
        call("DELETE", "/notebook/job/" + note, null);
      }
    } catch (IOException e) {
      // The request may still arrive, so the user neither repeats it nor changes the note.
      batch.story.add(e.toString());
      confirmed = false;
    } finally {
      cluster.openGate(job(0).id);
    }
    awaitVerdicts();
    if (habit == Habit.CANCEL
        && confirmed
        && batch.order == Batch.Order.QUEUE
        && job(0).verdict == Batch.Verdict.SUCCEEDED) {
      // The first job has held up the queue until the cancel was confirmed.
      job(victim).verdict =
          job(victim).verdict == Batch.Verdict.WITHDRAWN
              ? Batch.Verdict.WITHDRAWN
              : Batch.Verdict.CANCELLED;
    }
    cluster.record("settled " + batch.id);
    if (!confirmed || count(Batch.Verdict.SUCCEEDED) < JOBS) {
      note = "";
    }
  }

  private void plan(Habit habit, Random random) {
    String id = interpreter + "-" + batches.size();
    String inputs = "started " + user + " " + id + " staging";
    String shell = EffectCluster.SHELL;
    if (habit == Habit.RUN_ALL || habit == Habit.STOP_ALL) {
      batch =
          new Batch(id, Batch.Order.STEPS, inputs, List.of(shell, interpreter, shell, interpreter));
    } else if (random.nextInt(4) == 0) {
      batch = new Batch(id, Batch.Order.ANY, inputs, Collections.nCopies(JOBS, shell));
    } else {
      batch = new Batch(id, Batch.Order.QUEUE, inputs, Collections.nCopies(JOBS, interpreter));
    }
    texts = new ArrayList<>();
    for (Batch.Job job : batch.jobs) {
      texts.add(cluster.code(job.interpreter, job.id, "started", random.nextInt(4) == 0 ? 300 : 0));
    }
  }

  /** The last paragraph is spare. */
  private String createNote() throws IOException, InterruptedException {
    String name = "/trial/" + batch.id + "-" + System.nanoTime();
    Object blank = Map.of("title", "", "text", "%" + EffectCluster.SHELL + " ");
    note =
        call(
                "POST",
                "/notebook",
                Map.of(
                    "name",
                    name,
                    "notePath",
                    name,
                    "paragraphs",
                    Collections.nCopies(JOBS + 1, blank)))
            .getAsString();
    ids = new ArrayList<>();
    paragraphs().forEach(each -> ids.add(each.getAsJsonObject().get("id").getAsString()));
    endedRuns = 0;
    return note;
  }

  private void askByPage(Habit habit, int victim, RunPage.Loss loss) throws Exception {
    if (batch.order == Batch.Order.STEPS) {
      page.runAll(ids, texts, batch.id).send(loss);
      return;
    }
    for (int i = 0; i < JOBS; i++) {
      for (int presses = habit == Habit.REPEAT ? 3 : 1; presses > 0; presses--) {
        page.run(ids.get(i), texts.get(i), batch.id);
      }
    }
    if (habit == Habit.EDIT) {
      page.edit(ids.get(victim), halfTyped(victim), "edited");
    } else if (habit == Habit.CANCEL && loss == RunPage.Loss.REQUESTS) {
      page.cancel(ids.get(victim));
      job(victim).verdict = Batch.Verdict.WITHDRAWN;
    } else if (habit == Habit.CANCEL) {
      page.send(loss, client, ids.get(JOBS));
      page.cancel(ids.get(victim));
      job(victim).verdict = Batch.Verdict.OPEN;
    }
    page.send(loss, client, ids.get(JOBS));
  }

  private void askByRest(Habit habit, int victim) throws IOException, InterruptedException {
    Object form = Map.of("params", Map.of("f", batch.id));
    batch.jobs.forEach(job -> job.verdict = Batch.Verdict.WITHDRAWN);
    for (int i = 0; i < JOBS; i++) {
      setText(i, texts.get(i));
    }
    if (batch.order == Batch.Order.STEPS) {
      batch.jobs.forEach(job -> job.verdict = Batch.Verdict.OPEN);
      call("POST", "/notebook/job/" + note, form);
      batch.jobs.forEach(job -> job.verdict = Batch.Verdict.NONE);
      return;
    }
    for (int i = 0; i < JOBS; i++) {
      job(i).verdict = Batch.Verdict.OPEN;
      String route = habit == Habit.REPEAT ? "/notebook/run/" : "/notebook/job/";
      JsonElement result = call("POST", route + note + "/" + ids.get(i), form);
      job(i).verdict = Batch.Verdict.NONE;
      if (habit == Habit.REPEAT) {
        batch.story.add(job(i).id + " answered " + result);
        if (isSuccess(result)) {
          job(i).verdict = Batch.Verdict.SUCCEEDED;
        }
      }
    }
    if (habit == Habit.EDIT) {
      setText(victim, halfTyped(victim));
    } else if (habit == Habit.CANCEL) {
      job(victim).verdict = Batch.Verdict.OPEN;
      call("DELETE", "/notebook/job/" + note + "/" + ids.get(victim), null);
    }
  }

  private void awaitVerdicts() throws IOException, InterruptedException {
    try {
      client.await(
          "the outcomes",
          PATIENCE_SECONDS,
          300,
          this::readVerdicts,
          any -> count(Batch.Verdict.NONE) == 0);
    } catch (AssertionError e) {
      batch.story.add(e.getMessage() + " " + e.getCause());
      System.out.println("No outcome for " + batch.jobs + ": " + batch.story);
      // Only a sentence in the page can still explain these jobs.
      String notices = page == null ? "" : page.takeNotices();
      if (notices.matches("(?s).*(was not run|your request \"run).*")) {
        batch.story.add("notices: " + notices);
        batch.jobs.stream()
            .filter(job -> job.verdict == Batch.Verdict.NONE)
            .forEach(job -> job.verdict = Batch.Verdict.FAILED);
      }
    }
  }

  /** Returns what the cluster shows. */
  private String readVerdicts() throws IOException, InterruptedException {
    if (batch.order == Batch.Order.STEPS) {
      JsonArray history = EffectCluster.history(client, note);
      if (history.size() > endedRuns) {
        endedRuns++;
        batch.endedAs(history.get(0).getAsJsonObject());
      }
      return history.toString();
    }
    JsonArray paragraphs = paragraphs();
    List<String> shown = new ArrayList<>();
    for (int i = 0; i < JOBS; i++) {
      JsonObject paragraph = paragraphs.get(i).getAsJsonObject();
      String status = paragraph.get("status").getAsString();
      JsonObject result = paragraph.getAsJsonObject("results");
      shown.add(job(i).id + " " + status + " " + result);
      if (job(i).verdict != Batch.Verdict.NONE
          || result == null
          || status.matches("PENDING|RUNNING")) {
        continue;
      }
      if (!isSuccess(result) && result.getAsJsonArray("msg").size() > 0) {
        job(i).verdict = Batch.Verdict.FAILED;
        batch.story.add(shown.get(i));
      } else if (status.equals("FINISHED") && result.toString().contains("done " + job(i).id)) {
        job(i).verdict = Batch.Verdict.SUCCEEDED;
      }
    }
    return shown.toString();
  }

  private static boolean isSuccess(JsonElement result) {
    return result != null && result.getAsJsonObject().get("code").getAsString().equals("SUCCESS");
  }

  private Batch.Job job(int index) {
    return batch.jobs.get(index);
  }

  private int count(Batch.Verdict verdict) {
    return (int) batch.jobs.stream().filter(job -> job.verdict == verdict).count();
  }

  private String halfTyped(int index) {
    return cluster.code(job(index).interpreter, job(index).id, "half-typed", 0);
  }

  private void setText(int index, String text) throws IOException, InterruptedException {
    call("PUT", "/notebook/" + note + "/paragraph/" + ids.get(index), Map.of("text", text));
  }

  private JsonArray paragraphs() throws IOException, InterruptedException {
    return call("GET", "/notebook/" + note, null).getAsJsonObject().getAsJsonArray("paragraphs");
  }

  private JsonElement call(String method, String path, Object body)
      throws IOException, InterruptedException {
    return EffectCluster.confirmed(client, method, path, body);
  }
}
