// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.jobs;

import com.google.common.collect.MapMaker;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;

/**
 * Keeps the results of jobs whose REST call has lost its connection to the owner of the note. The
 * paragraph is no source for them: it can show an earlier or a later job. Thread-safe.
 */
@TouchesZeppelin("answer from the records of jobs")
public final class AwaitedResults {

  /** The status of an answer after which the caller must ask again. */
  public static final int NOT_YET = 202;

  /** Shorter than the wait of a drain for the requests of a note. */
  private static final long WAIT_MILLIS = 1_000;

  private static final Gson GSON = new Gson();

  private final JobServer server;

  /** By the id of the call. They stay as long as the note is in memory. */
  private final Map<JobList, Map<String, CompletableFuture<InterpreterResult>>> results =
      new MapMaker().weakKeys().makeMap();

  AwaitedResults(JobServer server) {
    this.server = server;
  }

  /** Keeps the result of the call's job, if that has not ended. */
  void expect(JobList list, String callId) {
    results
        .computeIfAbsent(list, any -> new ConcurrentHashMap<>())
        .putIfAbsent(callId, new CompletableFuture<>());
  }

  /**
   * @param result null if the paragraph has none
   */
  void ended(JobList list, String callId, InterpreterResult result) {
    find(list, callId).ifPresent(expected -> expected.complete(result));
  }

  private Optional<CompletableFuture<InterpreterResult>> find(JobList list, String callId) {
    return Optional.ofNullable(results.get(list)).map(all -> all.get(callId));
  }

  /**
   * Waits a moment for the job of a call. Returns Zeppelin's answer to that call, or {@link
   * #NOT_YET}.
   *
   * @throws IOException if the note has neither the job nor its result, or cannot be saved
   */
  public Answer answer(Note note, String callId) throws IOException {
    IOException unknown = new IOException("The note has no result for this call");
    JobList list = StoredJobs.of(note).orElseThrow(() -> unknown);
    // A job leaves the list after its result is here.
    boolean open =
        list.all().stream().anyMatch(job -> job.record().awaitedBy().equals(Optional.of(callId)));
    if (open) {
      expect(list, callId);
    }
    Future<InterpreterResult> expected =
        find(list, callId).filter(own -> open || own.isDone()).orElseThrow(() -> unknown);
    InterpreterResult result;
    try {
      result = expected.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      return new Answer(NOT_YET, "{}");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("This server is stopping");
    }
    if (note.isRemoved() || !server.keeps(note.getId())) {
      // The outcome is that of the next owner.
      return new Answer(NOT_YET, "{}");
    }
    if (!list.isSaved()) {
      server.save(note);
    }
    JsonObject body = new JsonObject();
    body.addProperty("status", "OK");
    body.add("body", GSON.toJsonTree(result));
    return new Answer(200, GSON.toJson(body));
  }
}
