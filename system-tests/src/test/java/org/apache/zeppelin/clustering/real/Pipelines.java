// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import kong.unirest.Unirest;
import org.apache.zeppelin.client.ClientConfig;
import org.apache.zeppelin.client.ExecuteResult;
import org.apache.zeppelin.client.Result;
import org.apache.zeppelin.client.Status;
import org.apache.zeppelin.client.ZSession;
import org.apache.zeppelin.client.ZeppelinClient;

/**
 * Calls Zeppelin's own client in loops, each time with another day, and believes each answer. Each
 * loop has its own note. The client has one address for the whole JVM.
 */
final class Pipelines {
  /** Calls that have thrown, or have returned an error. */
  final List<String> failed = new CopyOnWriteArrayList<>();

  /** Calls that have returned before their end, or with the result of another one. */
  final List<String> wrong = new CopyOnWriteArrayList<>();

  final List<String> notes = new ArrayList<>();

  /** The right results so far, by method of the client. */
  private final Map<String, Integer> right = new ConcurrentSkipListMap<>();

  private final List<FutureTask<Void>> loops = new ArrayList<>();
  private final AtomicInteger days = new AtomicInteger();
  private final RealCluster user;
  private volatile boolean over;

  private interface Call {
    List<ExecuteResult> with(String day) throws Exception;
  }

  /**
   * @param user is logged in as ann
   */
  Pipelines(RealCluster user) {
    this.user = user;
  }

  void start(String url, int servers) throws Exception {
    boolean shell = user.raw(1, "/interpreter/setting/sh").startsWith("200");
    String interpreter = shell ? "sh" : "sample";
    String code = "sleep " + (shell ? "0.7" : "700") + "\necho day ";
    String text = "%" + interpreter + "(form=simple) " + code + "${day}";

    ZSession session =
        ZSession.builder()
            .setClientConfig(new ClientConfig(url))
            .setInterpreter(interpreter)
            .build();
    Unirest.config().clearDefaultHeaders();
    session.login("ann", "spring");
    // Without this header, Zeppelin 0.12.1 rejects requests of this client version.
    Unirest.config().setDefaultHeader("Content-Type", "application/json");
    session.start();
    notes.add(session.getNoteId());
    loop("ZSession", day -> List.of(session.execute(code + day)), () -> null);

    ZeppelinClient client = session.getZeppelinClient();
    String single = note(servers, text);
    String paragraph = user.paragraphIds(1, single).get(0);
    loop(
        "executeParagraph",
        day ->
            List.of(
                new ExecuteResult(client.executeParagraph(single, paragraph, Map.of("day", day)))),
        () -> null);
    for (int server = 1; server <= servers; server++) {
      String whole = note(server, text, text, text);
      loop(
          "executeNote",
          day ->
              client.executeNote(whole, Map.of("day", day)).getParagraphResultList().stream()
                  .map(ExecuteResult::new)
                  .collect(Collectors.toList()),
          () -> client.waitUntilNoteFinished(whole));
    }
  }

  private String note(int server, String... texts) throws Exception {
    String id = user.note(server, "pipeline-" + notes.size(), texts);
    notes.add(id);
    return id;
  }

  /**
   * @param settle waits for what a failed call may have started
   */
  private void loop(String method, Call call, Callable<?> settle) {
    right.putIfAbsent(method, 0);
    FutureTask<Void> loop =
        new FutureTask<>(
            () -> {
              boolean doubt = false;
              while (!over) {
                String day = String.valueOf(days.incrementAndGet());
                try {
                  if (doubt) {
                    settle.call();
                  }
                  judge(method, day, call.with(day));
                  doubt = false;
                } catch (Exception e) {
                  failed.add(method + " of day " + day + ": " + e);
                  doubt = true;
                }
              }
            },
            null);
    loops.add(loop);
    new Thread(loop, method).start();
  }

  /** As a pipeline does, it reads up to the first paragraph that has failed. */
  private void judge(String method, String day, List<ExecuteResult> results) {
    for (ExecuteResult result : results) {
      String output =
          result.getResults().stream().map(Result::getData).collect(Collectors.joining());
      if (result.getStatus() != Status.FINISHED || !output.strip().equals("day " + day)) {
        boolean error = result.getStatus() == Status.ERROR || result.getStatus() == Status.ABORT;
        (error ? failed : wrong).add(method + " of day " + day + ": " + results);
        return;
      }
    }
    right.merge(method, 1, Integer::sum);
  }

  /** The right results of the method that has the fewest. */
  int fewest() {
    return right.values().stream().min(Integer::compare).orElse(0);
  }

  /** Waits until each method has had further right results. */
  void awaitMore(int count) throws Exception {
    Map<String, Integer> before = new TreeMap<>(right);
    user.await(
        "further results",
        () -> this,
        any ->
            before.keySet().stream()
                .allMatch(method -> right.get(method) >= before.get(method) + count));
  }

  /** Waits for the present calls. */
  void stop() throws Exception {
    over = true;
    for (FutureTask<Void> loop : loops) {
      loop.get(2, TimeUnit.MINUTES);
    }
  }

  @Override
  public String toString() {
    return days + " calls; right: " + right + "; wrong: " + wrong + "; failed: " + failed;
  }
}
