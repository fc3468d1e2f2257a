// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.client.Line;
import org.apache.zeppelin.clustering.real.AccessMatrix.Right;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;

/**
 * One user who sends the operations of {@link AccessMatrix} and {@link AccessCalls} about a note,
 * all at the same time and through all servers.
 */
final class AccessRace implements AutoCloseable {
  /** Only users with a right may receive this word. No request of the user has it. */
  static final String PASSWORD = "hunter2";

  /** The user writes this word wherever an operation takes a text. */
  static final String MARK = "intruder";

  /** They concern no existing note. A connection uses the last one to wait for its answers. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "NEW_NOTE",
          "IMPORT_NOTE",
          "POST /notebook",
          "POST /notebook/import",
          "LIST_CONFIGURATIONS");

  private final AccessStage stage;
  private final RealCluster user;
  private final Map<String, Attempt> attempts = new TreeMap<>();
  private final List<Line> lines = new ArrayList<>();
  private final Set<String> leaks = ConcurrentHashMap.newKeySet();
  private final AtomicInteger marks = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** Returns the status of a call, or the operations of the answers to a message. */
  private interface Attempt {
    String send(Secret note) throws IOException, InterruptedException;
  }

  /** What happens to the note meanwhile. */
  interface Event {
    void run() throws Exception;
  }

  /**
   * @param rights selects the operations by the right that they need
   */
  AccessRace(AccessStage stage, AccessRole role, Predicate<Right> rights) throws Exception {
    this.stage = stage;
    this.user = stage.as(role.user);
    Set<String> offered = AccessApi.calls();
    for (AccessCalls.Call call : AccessCalls.CALLS) {
      String name = call.toString();
      if (offered.contains(name) && !LEFT_OUT.contains(name) && rights.test(call.right)) {
        attempts.put(name, calling(call, nextServer()));
      }
    }
    for (String operation : AccessApi.operations()) {
      for (AccessMatrix.Row row : AccessMatrix.of(operation)) {
        if (row.right != Right.NOBODY && !LEFT_OUT.contains(operation) && rights.test(row.right)) {
          attempts.put(row.toString(), saying(row, nextServer()));
        }
      }
    }
  }

  private int nextServer() {
    return 1 + attempts.size() % stage.servers;
  }

  private Attempt calling(AccessCalls.Call call, int server) {
    return note -> {
      AccessCalls calls = new AccessCalls(stage, note);
      HttpResponse<String> answer =
          user.call(server, call.method, calls.filled(call.path), calls.filled(call.body));
      check(call, answer.body());
      return String.valueOf(answer.statusCode());
    };
  }

  private Attempt saying(AccessMatrix.Row row, int server) throws Exception {
    BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    Line line =
        new Line(
            stage.http,
            user.url(server),
            user.get(server, "/security/ticket").getAsJsonObject(),
            message -> {
              check(row, message);
              answers.add(Line.operation(message));
            });
    lines.add(line);
    return note -> {
      if (row.operation.equals("CLONE_NOTE")) {
        line.say("GET_NOTE", AccessMatrix.of("GET_NOTE").get(0).data(Map.of("note", note.id)));
      }
      line.say(row.operation, row.data(AccessTry.values(note, MARK + marks.incrementAndGet())));
      line.say("LIST_CONFIGURATIONS", new JsonObject());
      Set<String> heard = new TreeSet<>();
      while (!heard.remove("CONFIGURATIONS_INFO")) {
        String answer = answers.poll(1, TimeUnit.MINUTES);
        if (answer == null) {
          throw new IOException("No answer after " + row);
        }
        heard.add(answer);
      }
      // All pages get this when the list of notes changes.
      heard.remove("NOTES_INFO");
      return String.join(" ", heard);
    };
  }

  private void check(Object operation, String answer) {
    if (answer.contains(PASSWORD)) {
      leaks.add(operation.toString());
    }
  }

  /** Sends each operation once. */
  Map<String, String> answers(Secret note) throws IOException, InterruptedException {
    Map<String, String> answers = new TreeMap<>();
    for (Map.Entry<String, Attempt> each : attempts.entrySet()) {
      answers.put(each.getKey(), each.getValue().send(note));
    }
    return answers;
  }

  /** Repeats each operation on a thread of its own, from before the event until after it. */
  void during(Secret note, Event event) throws Exception {
    AtomicBoolean over = new AtomicBoolean();
    Phaser begun = new Phaser(attempts.size());
    List<Future<?>> running = new ArrayList<>();
    for (Attempt attempt : attempts.values()) {
      running.add(
          threads.submit(
              () -> {
                begun.arrive();
                do {
                  attempt.send(note);
                } while (!over.get());
                return null;
              }));
    }
    try {
      begun.awaitAdvanceInterruptibly(0);
      event.run();
    } finally {
      over.set(true);
      awaitAll(running);
    }
  }

  private static void awaitAll(Collection<Future<?>> running)
      throws InterruptedException, ExecutionException {
    for (Future<?> each : running) {
      each.get();
    }
  }

  /** The operations that were answered with the password, and the user's notes that have it. */
  Set<String> leaks() throws IOException, InterruptedException {
    for (Map.Entry<String, String> own : user.notePaths(1).entrySet()) {
      check("the note " + own.getValue(), user.raw(1, "/notebook/" + own.getKey()));
    }
    return new TreeSet<>(leaks);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    lines.forEach(Line::close);
  }
}
