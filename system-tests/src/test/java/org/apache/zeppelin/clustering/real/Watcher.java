// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.client.Line;

/**
 * A browser for benchmarks. It stores no messages, only the arrival times of expected ones.
 *
 * <p>Many browsers can share one {@link HttpClient} and its threads.
 */
final class Watcher implements AutoCloseable {

  private static final Gson GSON = new Gson();
  private static final int WAIT_SECONDS = 120;
  private static final int PING_SECONDS = 10;
  private static final List<String> ERRORS =
      List.of("\"op\":\"ERROR_INFO\"", "\"op\":\"AUTH_INFO\"");

  private final Line line;
  private final List<Expected> expected = new CopyOnWriteArrayList<>();

  /** Gets messages only if {@link #scripted}. Otherwise it has nothing to wait for. */
  private final PageProtocol script = new PageProtocol();

  private volatile boolean scripted;
  private volatile boolean failsOnErrors;

  Watcher(HttpClient http, RealCluster cluster, int server, JsonObject ticket) throws IOException {
    this.line = new Line(http, cluster.url(server), ticket, this::receive);
    line.closed().thenAccept(why -> lost(new IOException("The connection was closed: " + why)));
    pingLater();
  }

  /** From now on, speaks as the script that a cluster adds to its pages. */
  void useScript() throws IOException, InterruptedException {
    scripted = true;
    CompletableFuture<Long> greeted = next("!ready");
    line.send(PageProtocol.HELLO);
    at(greeted);
  }

  /** See {@link PageProtocol#acceptDelays}. */
  void acceptDelays() {
    script.acceptDelays();
  }

  /** Completes when the script may send the next change; without the script, at once. */
  CompletableFuture<Long> done() {
    return script.done();
  }

  /** Completes when all changes since the opening are saved; without the script, at once. */
  CompletableFuture<Long> saved() {
    return script.saved();
  }

  /** Each page sends PING every ten seconds. Without it, the server closes idle connections. */
  private void pingLater() {
    CompletableFuture.delayedExecutor(PING_SECONDS, TimeUnit.SECONDS)
        .execute(
            () -> {
              if (!line.closed().isDone()) {
                say("PING", null);
                pingLater();
              }
            });
  }

  /** From now on, an error of the server ends each wait, because it replaces the answer. */
  void failOnErrors() {
    failsOnErrors = true;
  }

  /** Requests the list of notes, as each page does when it is opened, and waits for it. */
  void listNotes() throws IOException, InterruptedException {
    CompletableFuture<Long> list = next("\"op\":\"NOTES_INFO\"");
    say("LIST_NOTES", new JsonObject());
    at(list);
  }

  /** Creates a note with an empty paragraph, as the page does, and returns it. */
  JsonObject newNote(String path) throws IOException, InterruptedException {
    AtomicReference<String> answer = new AtomicReference<>();
    CompletableFuture<Long> created = next(answer::set, "\"op\":\"NEW_NOTE\"", path);
    JsonObject note = new JsonObject();
    note.addProperty("name", path);
    say("NEW_NOTE", note);
    at(created);
    return GSON.fromJson(answer.get(), JsonObject.class)
        .getAsJsonObject("data")
        .getAsJsonObject("note");
  }

  /** Opens the note, and returns when it arrived ({@link System#nanoTime}). */
  long open(String noteId) throws IOException, InterruptedException {
    return at(opening(noteId));
  }

  /** Like {@link #open}, without waiting. */
  CompletableFuture<Long> opening(String noteId) {
    CompletableFuture<Long> open = next("\"op\":\"NOTE\"", noteId);
    JsonObject note = new JsonObject();
    note.addProperty("id", noteId);
    say("GET_NOTE", note);
    return open;
  }

  /** Sends a new text of the paragraph, as the page does shortly after the user has typed. */
  void edit(String noteId, String paragraphId, String text) {
    say("COMMIT_PARAGRAPH", paragraph(noteId, paragraphId, text));
  }

  /** Types after the first four characters, as the page does if another one shows the note. */
  void type(String noteId, String paragraphId, String text) {
    JsonObject data = new JsonObject();
    data.addProperty("id", paragraphId);
    data.addProperty("noteId", noteId);
    data.addProperty(
        "patch", "@@ -1,4 +1," + (4 + text.length()) + " @@\n %25md \n+" + text + "\n");
    say("PATCH_PARAGRAPH", data);
  }

  /** Runs the paragraph with the text, as the run button does. */
  void run(String noteId, String paragraphId, String text) {
    say("RUN_PARAGRAPH", paragraph(noteId, paragraphId, text));
  }

  /** Runs the paragraphs with the texts, as "Run all" does. */
  void runAll(String noteId, List<String> paragraphIds, List<String> texts) {
    JsonArray paragraphs = new JsonArray();
    for (int i = 0; i < texts.size(); i++) {
      paragraphs.add(paragraph(noteId, paragraphIds.get(i), texts.get(i)));
    }
    JsonObject data = new JsonObject();
    data.addProperty("noteId", noteId);
    data.addProperty("paragraphs", GSON.toJson(paragraphs));
    say("RUN_ALL_PARAGRAPHS", data);
  }

  private static JsonObject paragraph(String noteId, String paragraphId, String text) {
    JsonObject data = new JsonObject();
    data.addProperty("id", paragraphId);
    data.addProperty("noteId", noteId);
    data.addProperty("title", "");
    data.addProperty("paragraph", text);
    data.add("params", new JsonObject());
    data.add("config", new JsonObject());
    return data;
  }

  private synchronized void say(String op, JsonObject data) {
    JsonObject message = line.message(op, data);
    if (scripted) {
      script.mark(message);
    }
    line.send(message);
  }

  /** The arrival time ({@link System#nanoTime}) of the next message that contains all parts. */
  CompletableFuture<Long> next(String... parts) {
    return next(text -> {}, parts);
  }

  private CompletableFuture<Long> next(Consumer<String> reader, String... parts) {
    Expected next = new Expected(reader, parts);
    expected.add(next);
    next.came.whenComplete((at, failure) -> expected.remove(next));
    return next.came;
  }

  /** Waits for the arrival time. */
  static long at(CompletableFuture<Long> came) throws IOException, InterruptedException {
    try {
      return came.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IOException(
          "An error or a lost connection came in place of the expected message", e);
    } catch (TimeoutException e) {
      throw new IOException("The expected message did not arrive in " + WAIT_SECONDS + " s", e);
    }
  }

  @Override
  public void close() {
    line.close();
  }

  private void receive(String whole) {
    long now = System.nanoTime();
    try {
      Optional<String> message = scripted ? script.receive(whole) : Optional.of(whole);
      // Some Zeppelin releases write a space after the colon.
      message.ifPresent(present -> hear(present.replace("\": ", "\":"), now));
    } catch (IOException e) {
      lost(e);
    }
  }

  private void hear(String message, long now) {
    if (failsOnErrors && ERRORS.stream().anyMatch(message::contains)) {
      lost(new IOException(message));
    }
    for (Expected each : expected) {
      if (each.parts.stream().allMatch(message::contains)) {
        expected.remove(each);
        each.reader.accept(message);
        each.came.complete(now);
      }
    }
  }

  private void lost(Throwable why) {
    expected.forEach(each -> each.came.completeExceptionally(why));
  }

  private static final class Expected {
    final Consumer<String> reader;
    final List<String> parts;
    final CompletableFuture<Long> came = new CompletableFuture<>();

    Expected(Consumer<String> reader, String... parts) {
      this.reader = reader;
      this.parts = Arrays.asList(parts);
    }
  }
}
