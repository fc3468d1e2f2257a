// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.effects.Batch;

/** A user of {@link RunTrialIT}, at a page or by REST, who asks for one batch after the other. */
final class TrialUser {
  private static final int JOBS = 4;

  /** Runs wait up to two minutes for a silent machine, whose boot can wait for another test. */
  private static final int PATIENCE_SECONDS = 180;

  private static final int POLL_MILLIS = 150;

  private enum Habit {
    /** Only in a page: each job is the same paragraph, with the value that its button has set. */
    BUTTONS,
    /** Only beside a page: REST runs the note with other form values. */
    PARAMETERS,
    /** Only by REST: a paragraph starts the jobs with {@code z.run}. */
    CALL,
    QUEUE,
    /** A disconnected page gets each Shift+Enter three times. REST makes blocking calls. */
    REPEAT,
    EDIT,
    CANCEL,
    RUN_ALL,
    STOP_ALL
  }

  final List<Batch> batches = new CopyOnWriteArrayList<>();

  /** Until this is complete, the user starts jobs only to cancel them at that moment. */
  volatile CompletableFuture<Void> fault = CompletableFuture.completedFuture(null);

  volatile boolean awaitsFault;

  private final EffectCluster cluster;
  private final ZeppelinClient client;
  private final String user;
  private final String interpreter;
  private final RunPage page;
  private final Random seeds;
  private final List<Habit> habits = new ArrayList<>(List.of(Habit.values()));
  private int turn;

  /** Replaced after any failure, so an error in it always belongs to the present batch. */
  private String note = "";

  private List<String> ids;
  private int endedRuns;
  private Habit habit;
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
    habits.removeAll(page == null ? List.of(Habit.BUTTONS, Habit.PARAMETERS) : List.of(Habit.CALL));
    habits.addAll(List.of(Habit.QUEUE, Habit.EDIT, Habit.CANCEL, Habit.RUN_ALL));
  }

  /** Starts the processes, by a run of a note without any disturbance. */
  void prepare() throws Exception {
    habit = Habit.RUN_ALL;
    play(RunPage.Loss.NONE, new Random(seeds.nextLong()));
  }

  /** Returns the number of confirmed requests that have an outcome. A whole note counts as one. */
  int play() throws Exception {
    Random random = new Random(seeds.nextLong());
    boolean atFault = !fault.isDone();
    if (atFault) {
      habit = random.nextInt(4) == 0 ? Habit.STOP_ALL : Habit.CANCEL;
    } else {
      // Each habit has its turn first, so a short trial misses none.
      habit = habits.get(turn < habits.size() ? turn++ : random.nextInt(habits.size()));
    }
    RunPage.Loss loss = random.nextInt(3) == 0 ? RunPage.Loss.ANSWERS : RunPage.Loss.REQUESTS;
    boolean connected = page == null || atFault || (habit != Habit.REPEAT && random.nextBoolean());
    play(connected ? RunPage.Loss.NONE : loss, random);
    int runs = count(Batch.Verdict.FAILED) + countDone();
    return batch.order == Batch.Order.STEPS ? Math.min(1, runs) : runs;
  }

  private void play(RunPage.Loss loss, Random random) throws Exception {
    plan(random);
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
    // Only a shell reliably stops at a cancel.
    int victim = habit == Habit.CANCEL && batch.order == Batch.Order.ANY ? 0 : random.nextInt(JOBS);
    boolean confirmed = true;
    if (habit == Habit.EDIT || habit == Habit.CANCEL || habit == Habit.STOP_ALL) {
      cluster.closeGate(job(0).id);
    }
    try {
      if (page == null) {
        askByRest(victim);
      } else {
        askByPage(victim, loss);
      }
      if (habit == Habit.STOP_ALL) {
        stopAll();
      } else if (habit == Habit.CANCEL && job(victim).verdict != Batch.Verdict.WITHDRAWN) {
        cancel(victim, loss);
      }
    } catch (IOException e) {
      // The request may still arrive, so the user neither repeats it nor changes the note.
      batch.story.add(e.toString());
      confirmed = false;
    } finally {
      cluster.openGate(job(0).id);
    }
    awaitVerdicts();
    if (confirmed) {
      judgeCancel(victim);
    }
    cluster.record("settled " + batch.id);
    if (!confirmed || countDone() < JOBS || habit == Habit.CALL) {
      note = "";
    } else if (habit == Habit.PARAMETERS) {
      // The page may have missed the run in an outage. It must know that before its next start.
      page.send(RunPage.Loss.NONE, client, ids.get(JOBS));
    }
  }

  /** The first job has held up the others until the cancel was confirmed. */
  private void judgeCancel(int victim) throws IOException {
    if (habit == Habit.STOP_ALL) {
      batch.jobs.subList(1, JOBS).forEach(job -> job.verdict = Batch.Verdict.CANCELLED);
    } else if (habit == Habit.CANCEL
        && job(0).verdict == Batch.Verdict.SUCCEEDED
        && job(victim).verdict != Batch.Verdict.WITHDRAWN) {
      job(victim).verdict =
          victim == 1 && EffectCluster.sendsAhead()
              ? Batch.Verdict.CANCELLED_IN_PROCESS
              : Batch.Verdict.CANCELLED;
    }
  }

  private void stopAll() throws Exception {
    batch.mayBeCancelled = true;
    client.await(
        "the run of " + note,
        () -> call("GET", "/cluster/runs/" + note, null).getAsJsonObject(),
        runs ->
            runs.getAsJsonArray("running").size() + runs.getAsJsonArray("history").size()
                > endedRuns);
    awaitFault();
    delete("/notebook/job/" + note);
  }

  private void cancel(int victim, RunPage.Loss loss) throws Exception {
    boolean stops = batch.order == Batch.Order.ANY;
    if (stops) {
      await(
          "the first job",
          this::readVerdicts,
          any -> hasStarted(job(0)) || job(0).verdict != Batch.Verdict.NONE);
    }
    awaitFault();
    cluster.record("cancels " + batch.id);
    job(victim).verdict = Batch.Verdict.OPEN;
    if (page == null) {
      delete("/notebook/job/" + note + "/" + ids.get(victim));
    } else {
      page.cancel(ids.get(victim)).send(loss, client, ids.get(JOBS));
    }
    cluster.record("cancelled " + batch.id);
    if (stops) {
      job(0).verdict = Batch.Verdict.STOPPED;
      await("the stop", () -> paragraphs().get(0).getAsJsonObject(), first -> !isBusy(first));
    }
  }

  private void awaitFault() {
    awaitsFault = true;
    fault.join();
    awaitsFault = false;
  }

  /** Repeats a cancel until it is confirmed. The note is not used again. */
  private void delete(String path) throws IOException, InterruptedException {
    client.await(
        "DELETE " + path,
        PATIENCE_SECONDS,
        POLL_MILLIS,
        () -> call("DELETE", path, null),
        any -> true);
  }

  private boolean hasStarted(Batch.Job job) {
    try {
      return cluster.effects().stream().anyMatch(effect -> effect.subject.equals(job.id));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns false if it has waited in vain, which the rules then find. */
  private <T> boolean await(String what, ZeppelinClient.Question<T> question, Predicate<T> fits)
      throws IOException, InterruptedException {
    try {
      client.await(what, PATIENCE_SECONDS, POLL_MILLIS, question, fits);
      return true;
    } catch (AssertionError e) {
      batch.story.add(e.getMessage() + " " + e.getCause());
      System.out.println("No outcome for " + batch.jobs + ": " + batch.story);
      return false;
    }
  }

  private void plan(Random random) {
    String id = interpreter + "-" + batches.size();
    String inputs = "started " + user + " " + id + " staging";
    String shell = EffectCluster.SHELL;
    if (habit == Habit.RUN_ALL || habit == Habit.STOP_ALL || habit == Habit.PARAMETERS) {
      batch =
          new Batch(id, Batch.Order.STEPS, inputs, List.of(shell, interpreter, shell, interpreter));
    } else if (habit != Habit.CALL && habit != Habit.BUTTONS && random.nextInt(3) == 0) {
      batch = new Batch(id, Batch.Order.ANY, inputs, Collections.nCopies(JOBS, shell));
    } else {
      batch = new Batch(id, Batch.Order.QUEUE, inputs, Collections.nCopies(JOBS, interpreter));
    }
    texts = new ArrayList<>();
    for (Batch.Job job : batch.jobs) {
      String name = habit == Habit.BUTTONS ? "${job}" : job.id;
      String text =
          cluster.code(job.interpreter, name, "started", random.nextInt(4) == 0 ? 300 : 0);
      // A call has no form values.
      texts.add(habit == Habit.CALL ? text.replace("${f=none}", id) : text);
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

  private void askByPage(int victim, RunPage.Loss loss) throws Exception {
    if (habit == Habit.BUTTONS) {
      click(loss);
      return;
    }
    if (habit == Habit.PARAMETERS) {
      for (int i = 0; i < JOBS; i++) {
        page.edit(ids.get(i), texts.get(i), "chosen");
      }
      page.send(loss, client, ids.get(JOBS));
      runByRest();
      return;
    }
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
    }
    page.send(loss, client, ids.get(JOBS));
  }

  private void click(RunPage.Loss loss) throws Exception {
    // Zeppelin sets the variable for the interpreter of the saved text.
    page.edit(ids.get(0), texts.get(0), batch.id);
    for (Batch.Job job : batch.jobs) {
      page.click(ids.get(0), texts.get(0), "sh", batch.id, Map.entry("job", job.id));
      job.verdict = Batch.Verdict.OVERWRITTEN;
    }
    job(JOBS - 1).verdict = Batch.Verdict.NONE;
    page.send(loss, client, ids.get(JOBS));
    String notices = page.takeNotices();
    batch.story.add("notices: " + notices);
    if (notices.contains("was not run")) {
      batch.setAll(Batch.Verdict.REFUSED);
    }
  }

  private void runByRest() throws IOException, InterruptedException {
    batch.setAll(Batch.Verdict.OPEN);
    call("POST", "/notebook/job/" + note, form());
    batch.setAll(Batch.Verdict.NONE);
  }

  private Object form() {
    return Map.of("params", Map.of("f", batch.id));
  }

  private void askByRest(int victim) throws IOException, InterruptedException {
    batch.setAll(Batch.Verdict.WITHDRAWN);
    for (int i = 0; i < JOBS; i++) {
      setText(i, texts.get(i));
    }
    if (batch.order == Batch.Order.STEPS) {
      runByRest();
      return;
    }
    if (habit == Habit.CALL) {
      setText(JOBS, cluster.call(interpreter, note, ids.subList(0, JOBS)));
      batch.setAll(Batch.Verdict.OPEN);
      JsonElement result = call("POST", "/notebook/run/" + note + "/" + ids.get(JOBS), null);
      batch.story.add("the caller answered " + result);
      batch.setAll(isSuccess(result) ? Batch.Verdict.NONE : Batch.Verdict.REFUSED);
      return;
    }
    for (int i = 0; i < JOBS; i++) {
      job(i).verdict = Batch.Verdict.OPEN;
      String route = habit == Habit.REPEAT ? "/notebook/run/" : "/notebook/job/";
      JsonElement result = call("POST", route + note + "/" + ids.get(i), form());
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
    }
  }

  private void awaitVerdicts() throws IOException, InterruptedException {
    if (!await("the outcomes", this::readVerdicts, any -> count(Batch.Verdict.NONE) == 0)) {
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
        EffectCluster.recorded(batch, history.get(0).getAsJsonObject(), 0);
      }
      return history.toString();
    }
    JsonArray paragraphs = paragraphs();
    List<String> shown = new ArrayList<>();
    for (int i = 0; i < JOBS; i++) {
      JsonObject paragraph = paragraphs.get(habit == Habit.BUTTONS ? 0 : i).getAsJsonObject();
      String status = paragraph.get("status").getAsString();
      JsonObject result = paragraph.getAsJsonObject("results");
      shown.add(job(i).id + " " + status + " " + result);
      if (job(i).verdict != Batch.Verdict.NONE || result == null || isBusy(paragraph)) {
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

  private static boolean isBusy(JsonObject paragraph) {
    return paragraph.get("status").getAsString().matches("PENDING|RUNNING");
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

  private int countDone() {
    return count(Batch.Verdict.SUCCEEDED) + count(Batch.Verdict.OVERWRITTEN);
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
